using Daytwo.Bootstrap.Spec;
using Daytwo.Hosts.Keys;
using Daytwo.Hosts.Protocol;

namespace Daytwo.Bootstrap.Building;

/// <summary>Lets all controllers have the keys of the cluster. They pass through this process sealed.</summary>
/// <param name="recovered">Keys that were stored outside, for machines that have none; null to make new ones.</param>
internal sealed class SharedKeys(ClusterSpec spec, ClusterMachines machines, RecoveredKeys? recovered)
{
    /// <summary>The cluster that the controllers belong to; null when they are new.</summary>
    /// <exception cref="BootstrapException">They belong to different ones, or not to that of the recovered keys.</exception>
    public async Task<ClusterIdentity?> Read(CancellationToken ct)
    {
        var known = await Known(ct);
        var others = known.Where(controller => recovered is not null && recovered.Backup.Identity != controller.Identity.Digest).ToArray();
        if (others.Length > 0)
        {
            throw new BootstrapException(
                $"{string.Join(", ", others.Select(controller => controller.Host))} have other keys than those of --keys, and keys are never replaced: "
                + "if these machines are to become the lost cluster, take them out of their own with 'daytwo cluster destroy' first");
        }

        if (recovered is { Backup.Cluster: var name } && name != spec.Name)
        {
            throw new BootstrapException($"--keys has the keys of the cluster '{name}', but the spec is that of '{spec.Name}'");
        }

        return known.Select(controller => controller.Identity.Digest).Distinct().Count() < 2
            ? known.FirstOrDefault().Identity
            : throw new BootstrapException(
                $"{string.Join(", ", known.Select(controller => controller.Host))} belong to different clusters, or a CertRotation is "
                + "replacing their service account key right now");
    }

    /// <summary>Makes the keys when no controller has them, and gives them to those that lack them.</summary>
    public async Task<ClusterIdentity> Share(Action<string, string> progress, CancellationToken ct)
    {
        var known = await Known(ct);
        var (owner, identity) = known.FirstOrDefault();
        if (identity is null)
        {
            owner = spec.Controllers[0].Name;
            progress(owner, recovered is null ? "create the cluster's keys" : "receive the cluster's keys from their backup");
            identity = recovered is null
                ? await machines[owner].Ask(Verbs.CreateKeys, spec.Name, ct)
                : await Install(machines[owner], recovered, ct);
        }

        string[] owners = [owner, .. known.Select(controller => controller.Host)];
        foreach (var name in spec.Controllers.Select(controller => controller.Name).Except(owners))
        {
            progress(name, $"receive the cluster's keys from {owner}");
            var box = await machines[name].Ask(Verbs.OpenBox, Nothing.Value, ct);
            var keys = await machines[owner].Ask(Verbs.SealKeys, box, ct);
            await machines[name].Ask(Verbs.InstallKeys, keys, ct);
        }

        return identity;
    }

    private static async Task<ClusterIdentity> Install(HostSession machine, RecoveredKeys keys, CancellationToken ct)
    {
        var box = await machine.Ask(Verbs.OpenBox, Nothing.Value, ct);
        var resealed = RecoveryKey.Reseal(keys.RecoveryKey, keys.Backup.Keys, box);
        return await machine.Ask(Verbs.RecoverKeys, new KeyRecovery(resealed, keys.Identity), ct);
    }

    private async Task<(string Host, ClusterIdentity Identity)[]> Known(CancellationToken ct)
    {
        var controllers = spec.Controllers.Where(controller => controller.Name != machines.Wiped);
        var answers = await Task.WhenAll(controllers.Select(async controller =>
            (controller.Name, (await machines[controller.Name].Ask(Verbs.Identity, Nothing.Value, ct)).Identity)));
        return [.. answers.Where(answer => answer.Identity is not null).Select(answer => (answer.Name, answer.Identity!))];
    }
}
