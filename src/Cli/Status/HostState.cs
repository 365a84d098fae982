using System.Text.Json.Serialization;
using Daytwo.Crds;
using Daytwo.Crds.Hosts;

namespace Daytwo.Cli.Status;

/// <summary>What <c>daytwo status</c> reports about one machine.</summary>
/// <param name="Problem">What needs a person; null when nothing does.</param>
internal sealed record HostState(string Name, HostRole? Role, string? Problem)
{
    /// <summary>Whether it runs and can be reached. One whose certificates expire soon still does.</summary>
    [JsonIgnore]
    public bool Works { get; init; } = true;

    /// <summary>Time enough to renew certificates in working hours.</summary>
    public static readonly TimeSpan ExpiryNotice = TimeSpan.FromDays(14);

    /// <summary>Agents report every minute. The operator says so after three, if it runs.</summary>
    private static readonly TimeSpan Silence = TimeSpan.FromMinutes(5);

    public static HostState Of(Host host, DateTimeOffset now)
    {
        var fault = host.Status.Conditions?.FirstOrDefault(condition => condition is { Type: ConditionTypes.Reporting, Status: "False" })
            ?? host.Status.Conditions?.FirstOrDefault(condition => condition is { Type: ConditionTypes.Ready, Status: "False" })
            ?? host.Status.Conditions?.FirstOrDefault(condition => condition is { Type: ConditionTypes.PodNetwork, Status: "False" })
            ?? host.Status.Conditions?.FirstOrDefault(condition => condition is { Type: ConditionTypes.EtcdHealthy, Status: "False" });
        var failure = fault?.Message
            ?? (host.Status.ReportedAt is { } reported && reported + Silence < now
                ? $"its agent has not reported since {reported:u}; 'systemctl status daytwo-agent' on the machine shows why"
                : null);
        var expiry = host.Status.CertificatesExpireAt is { } end && end < now + ExpiryNotice
            ? $"its first certificate expires at {end:u}; 'kubectl get host {host.Metadata.Name} -o yaml' shows which"
            : null;
        return new HostState(host.Metadata.Name, host.Status.Role, failure ?? expiry) { Works = failure is null };
    }
}
