using Daytwo.Operator.MachineCopies;

namespace Daytwo.Status;

/// <summary>Says when an adopted cluster would not survive the loss of its control plane. It is a notice, so exit codes stay.</summary>
internal static class KitNotice
{
    private const string Command = "daytwo backup setup --spec cluster.yaml --store s3://BUCKET/PREFIX --kit DIR";

    /// <returns>Null when the current files of every such machine are in a store, or the cluster was not adopted.</returns>
    public static Concern? Of(ClusterObjects seen)
    {
        if (seen.Description is not { IsAdopted: true } cluster || seen.Hosts.Items.Count == 0)
        {
            return null;
        }

        var hosts = seen.Hosts.Items.ToDictionary(host => host.Metadata.Name);
        var copies = cluster.Sealing.Select(one => (one.Name, Copy: hosts.GetValueOrDefault(one.Name)?.Status.SealedFiles)).ToArray();
        if (copies.FirstOrDefault(one => one.Copy?.Problem is not null) is { Copy: { } failed, Name: var machine })
        {
            return About($"{machine} cannot seal its files: {failed.Problem}. Once that is corrected, this shows that it works:");
        }

        if (copies.Where(one => one.Copy is null).Select(one => one.Name).ToArray() is [_, ..] unsealed)
        {
            return About($"no backup has the keys and units of {string.Join(", ", unsealed)}. This stores them:");
        }

        var stores = seen.EtcdBackups.Items.Where(backup => backup.Spec is { Schedule: not null, Suspend: false })
            .Select(backup => backup.Status.Machines).ToArray();
        var current = copies.Select(one => ReportedFiles.Of(hosts[one.Name])?.Name).ToArray();
        if (stores.Any(store => store is { Problem: null, KitProblem: null } && !current.Except(store.Files ?? []).Any()))
        {
            return null;
        }

        if (stores.Length > 0 && stores.All(store => store?.KitProblem is not null))
        {
            return About($"{stores[0]!.KitProblem}. This makes a kit that fits, in a new folder:") with { Command = Command + " --new-kit" };
        }

        var cause = stores.Select(store => store?.Problem).FirstOrDefault(problem => problem is not null);
        return About($"no EtcdBackup has the current files of its machines{(cause is null ? "" : $" ({cause})")}. This stores them:");
    }

    private static Concern About(string cause) =>
        new(Concern.Cluster, "kit", $"The cluster would not survive the loss of its control plane, because {cause}", Command);
}
