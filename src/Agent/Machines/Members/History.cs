using Daytwo.Etcd;

namespace Daytwo.Agent.Machines.Members;

/// <summary>What keys were before. etcd keeps it until somebody compacts; in a cluster kube-apiserver does, every five minutes.</summary>
public static class History
{
    /// <summary>Forgets it up to a revision, and returns when it is gone from the database of the member that is asked.</summary>
    /// <remarks>
    /// Each member compacts for itself, and only the one that is asked first waits until it has. So ask each with a higher revision.
    /// </remarks>
    /// <exception cref="EtcdException">The member refuses, or does not answer.</exception>
    public static async Task Forget(EtcdClient member, long revision, CancellationToken ct)
    {
        try
        {
            await member.Compact(revision, physical: true, ct);
        }
        catch (EtcdException e) when (e.Failure == EtcdFailure.Compacted)
        {
            // Somebody else was faster.
        }
    }
}
