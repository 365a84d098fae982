using System.Text.Json.Serialization;
using Daytwo.Crds;
using Daytwo.Crds.Hosts;

namespace Daytwo.Status;

/// <summary>What <c>daytwo status</c> reports about one CertRotation.</summary>
/// <param name="Authority">The CA that it replaces; null when it renews certificates.</param>
public sealed record RotationState(string Name, AuthorityName? Authority, int Certificates, int Due, DateTimeOffset? Next)
{
    /// <summary>The reason of the condition Ready while a window, a pause or another machine has to end first.</summary>
    private const string Waiting = "Waiting";

    /// <summary>What needs a person; null when nothing does.</summary>
    public string? Problem => Concern?.Problem;

    public bool Good => Problem is null;

    [JsonIgnore]
    public Concern? Concern { get; private init; }

    /// <summary>Whether it renews the certificates of this machine. One that replaces a CA or a key does not.</summary>
    public static bool Renews(CertRotation rotation, string host) =>
        rotation.Spec is { Authority: null, Key: null } spec && spec.Hosts?.Contains(host) != false;

    public static RotationState Of(CertRotation rotation)
    {
        var fault = rotation.Status.Conditions?.FirstOrDefault(
            condition => condition is { Type: ConditionTypes.Ready, Status: "False", Reason: not Waiting });
        var status = rotation.Status;
        var name = rotation.Metadata.Name;
        string[] machines = fault?.Reason == "MachineFailed" && status.LastFailure is { } failure ? [failure.Host] : [];
        return new RotationState(name, rotation.Spec.Authority, status.Certificates ?? 0, status.Due ?? 0, status.NextRenewalAt)
        {
            Concern = fault is null ? null : Concern.Quoting(nameof(CertRotation), name, fault) with { Machines = machines },
        };
    }
}
