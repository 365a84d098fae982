using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Crds.Rotations;
using Daytwo.Operator.CertRotations;
using Daytwo.Operator.Hosts;
using Daytwo.Runtime.Rules;

namespace Daytwo.Unit.Tests.Operator.CertRotations;

/// <summary>Single moments of a rotation.</summary>
internal static class RotationScenes
{
    public static readonly DateTimeOffset Now = new(2026, 3, 9, 0, 0, 0, TimeSpan.Zero);

    /// <summary>The first letter of its name is its role. Its silence is in seconds.</summary>
    public static Host Machine(string name, HostStatus status, int silence = 0)
    {
        var role = name[0] switch { 'c' => HostRole.Controller, 'e' => HostRole.Etcd, 'b' => HostRole.Balancer, _ => HostRole.Worker };
        return new() { Metadata = new() { Name = name }, Status = status with { Role = role, ReportedAt = Now.AddSeconds(-silence) } };
    }

    /// <summary>Valid for 100 days, and so due after 66.</summary>
    public static HostCertificate Aged(int days) =>
        new() { Path = "/a.pem", ValidFrom = Now.AddDays(-days), ExpiresAt = Now.AddDays(100 - days), Renewable = true };

    public static HostTask TaskOf(string host, HostTaskState state, HostTaskSpec? spec = null) =>
        new() { Metadata = new() { Name = host }, Spec = spec ?? new(), Status = new() { State = state, CompletedAt = Now } };

    public static RotationSeen Seen(CertRotationSpec spec, CertRotationStatus status, params Host[] hosts) =>
        new(new CertRotation { Metadata = new() { Name = "r" }, Spec = spec, Status = status }, hosts, null, true);

    public static Decision<CertRotationStatus, MachineEffect> Decide(this RotationSeen seen) => RotationDecisions.Decide(seen, Now);

    /// <summary>The reason of Ready, the other conditions, and the machine that gets a task.</summary>
    public static string Outcome(this Decision<CertRotationStatus, MachineEffect> decision) => Words(
    [
        .. decision.Status.Conditions!.OrderBy(one => one.Type != "Ready").Select(one => one.Type == "Ready" ? one.Reason : one.Type),
        (decision.Effect as MachineEffect.Order)?.Host.Metadata.Name,
    ]);

    public static string Message(this Decision<CertRotationStatus, MachineEffect> decision) =>
        decision.Status.Conditions!.Single(one => one.Type == "Ready").Message!;

    public static string Words(params object?[] parts) => string.Join(' ', parts.Select(part => $"{part}").Where(word => word.Length > 0));

    /// <summary>The values of one word in a text such as <c>uses:old trusts:old,new</c>.</summary>
    public static string[] Values(this string state, string word) =>
        [.. state.Split(' ').Select(pair => pair.Split(':')).Where(pair => pair[0] == word).SelectMany(pair => pair[1].Split(','))];

    public static string? Value(this string state, string word) => state.Values(word).SingleOrDefault();
}
