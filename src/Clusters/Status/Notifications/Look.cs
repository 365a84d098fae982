using Daytwo.Kubernetes;

namespace Daytwo.Status.Notifications;

/// <summary>The concerns of <c>daytwo status</c> at one moment, as the leading operator sees them.</summary>
/// <param name="IsComplete">Whether everything could be read. Otherwise a concern that is absent may still be there.</param>
public sealed record Look(IReadOnlyList<Concern> Concerns, bool IsComplete)
{
    private const string Name = "notifications";

    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(30);

    public static async Task<Look> At(KubernetesClient client, TimeProvider time, CancellationToken ct)
    {
        using var timeout = new CancellationTokenSource(Limit, time);
        using var limited = CancellationTokenSource.CreateLinkedTokenSource(ct, timeout.Token);
        try
        {
            var now = time.GetUtcNow();
            return Of(await StatusReader.Read(client, time, limited.Token), now);
        }
        catch (Exception e) when (!ct.IsCancellationRequested)
        {
            var cause = timeout.IsCancellationRequested ? $"the API did not answer within {Limit.TotalSeconds:0} s" : e.Message;
            var unread = new Concern(Concern.Cluster, Name, $"The operator cannot tell how the cluster is: {cause}", "daytwo status");
            return new Look([unread with { Reason = "ClusterUnreadable" }], IsComplete: false);
        }
    }

    public static Look Of(ClusterObjects seen, DateTimeOffset now)
    {
        // The operator that looks runs, whatever a Lease says: it may have been started with --leader-elect=false.
        var others = seen.Leases.Items.Where(lease => lease.Metadata.Name != OperatorState.Name);
        seen = seen with { Leases = seen.Leases with { Items = [.. others] }, Deployments = new([]) };
        // That messages do not arrive could only be told once they do.
        var report = StatusReport.Of(seen with { Ledgers = new([]) }, now);
        if (report.Missing is not { } missing)
        {
            return new Look(report.Concerns, IsComplete: true);
        }

        var kinds = string.Join(", ", missing.Keys.Order(StringComparer.Ordinal));
        var problem = $"The operator may not read {kinds}, so it misses their concerns and reports no concern's end; install it again";
        var forbidden = new Concern(Concern.Cluster, Name, problem, "daytwo install") { Reason = "RightsMissing" };
        return new Look([forbidden, .. report.Concerns], IsComplete: false);
    }
}
