using Daytwo.AgentApi;
using Daytwo.AgentApi.Joining;
using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Results;
using Daytwo.Kubernetes.Transport;
using Daytwo.Runtime.Informers;

namespace Daytwo.Operator.Hosts;

/// <summary>Reads the Hosts and the cluster's description, and passes them through <see cref="HostFilter"/>.</summary>
internal sealed class HostReader(KubernetesClient client, Informer<Host> hosts, TimeProvider time)
{
    /// <summary>How old the description may be. The operator may not watch it, so work that waits for it looks again after this.</summary>
    public static readonly TimeSpan MaxAge = TimeSpan.FromSeconds(5);

    /// <summary>Backups continue after this, but are not pruned.</summary>
    private static readonly TimeSpan MaxSyncWait = TimeSpan.FromSeconds(3);

    private volatile Description? _last;

    public bool IsSynced => hosts.Synced;

    public async Task<FilteredHosts> Read(CancellationToken ct)
    {
        await hosts.WaitForSync(ct);
        var reported = hosts.Store.List();
        if (reported.Count == 0)
        {
            // Also an operator that looks after no machines, and may not read the description.
            return new FilteredHosts([], null);
        }

        // The description changes before a Host comes or goes, so one that was read after the Hosts is never behind them.
        var names = reported.Select(host => host.Metadata.Name).ToHashSet(StringComparer.Ordinal);
        var description = _last;
        if (description is null || time.GetElapsedTime(description.ReadAt) >= MaxAge || !description.Hosts.SetEquals(names))
        {
            _last = description = await Fetch(names, ct);
        }

        var filtered = HostFilter.Apply(reported, description.Cluster);
        return description.Damage is null ? filtered : filtered with { ClusterUnknown = description.Damage };
    }

    /// <summary>For work that needs nothing else of the machines, and goes on when the description cannot be read.</summary>
    /// <returns>Why nothing may be changed after a restore; null when it may.</returns>
    public async ValueTask<string?> Hold(CancellationToken ct)
    {
        await hosts.WaitForSync(ct).WaitAsync(MaxSyncWait, time, ct).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        ct.ThrowIfCancellationRequested();
        if (!hosts.Synced)
        {
            return $"it is unknown whether the cluster was restored, because the Hosts cannot be listed: {hosts.Failure ?? "no answer"}";
        }

        if (RestoreHold.Of(hosts.Store.List()) is not { } reported)
        {
            return null;
        }

        try
        {
            return RestoreHold.Of((await Read(ct)).All);
        }
        catch (Exception e) when (e is ApiErrorException or ApiUnreachableException)
        {
            // The machine that reports it may belong to the control plane.
            return reported;
        }
    }

    /// <returns>The control plane machines; none, and without a request, in a cluster that was never restored.</returns>
    public async ValueTask<Host[]> RestoredControllers(CancellationToken ct) => hosts.Store.List().Any(host => host.Status.RestoreEpoch > 0)
        ? [.. (await Read(ct)).All.Where(host => host.Status.Role == HostRole.Controller)]
        : [];

    private async Task<Description> Fetch(HashSet<string> names, CancellationToken ct)
    {
        var readAt = time.GetTimestamp();
        try
        {
            return new Description(await RecordedCluster.Read(client, ct), null, names, readAt);
        }
        catch (HostException e)
        {
            return new Description(null, e.Message, names, readAt);
        }
    }

    /// <param name="Damage">Why it cannot be understood; null when it can, or there is none.</param>
    /// <param name="Hosts">The names of the Hosts that existed before it was read.</param>
    private sealed record Description(RecordedCluster? Cluster, string? Damage, HashSet<string> Hosts, long ReadAt);
}
