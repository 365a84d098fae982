using Daytwo.Agent.Procedures.Protocol;
using Daytwo.AgentApi.KeyRotation;
using Daytwo.AgentApi.Keys;
using Daytwo.AgentApi.Protocol;
using Daytwo.Bootstrap.Spec;

namespace Daytwo.Bootstrap.Building;

/// <summary>Lets all controllers have the keys of the cluster. They pass through this process sealed.</summary>
/// <param name="recovered">Keys that were stored outside, for machines that have none; null to make new ones.</param>
internal sealed class SharedKeys(ClusterSpec spec, ClusterMachines machines, RecoveredKeys? recovered)
{
    /// <summary>One of the controllers that have the keys of the cluster; null when all are new.</summary>
    /// <exception cref="BootstrapException">They belong to different ones, or not to that of the recovered keys.</exception>
    public async Task<KeyHolder?> Read(CancellationToken ct)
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

        var areEqual = known.DistinctBy(controller => controller.Identity.Digest).Count() < 2;
        if (!areEqual && !known.All(one => known.All(other => one.Stage.Accepts(other.Stage))))
        {
            throw new BootstrapException(
                $"{string.Join(", ", known.Select(controller => controller.Host))} belong to different clusters, or one of them has missed "
                + "a rotation of the service account key: 'daytwo certs' shows the keys of each");
        }

        return known.FirstOrDefault();
    }

    /// <summary>Makes the keys when no controller has them, and gives them to those that lack them.</summary>
    public async Task<ClusterIdentity> Share(Action<string, string> progress, CancellationToken ct)
    {
        var known = await Known(ct);
        // In a rotation any controller's keys work with the others. But what was sealed for a lost machine does not open on its successor,
        // so that gets the new key right here.
        var first = known.MaxBy(controller => controller.Stage.Successors);
        var (owner, identity) = (first?.Host ?? spec.Controllers[0].Name, first?.Identity);
        if (identity is null)
        {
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

    private async Task<KeyHolder[]> Known(CancellationToken ct)
    {
        var controllers = spec.Controllers.Where(controller => controller.Name != machines.Wiped);
        return [.. (await Task.WhenAll(controllers.Select(controller => Ask(machines[controller.Name], ct)))).OfType<KeyHolder>()];
    }

    /// <returns>Null when the machine has no keys.</returns>
    private static async Task<KeyHolder?> Ask(HostSession machine, CancellationToken ct) =>
        (await machine.Ask(Verbs.Identity, Nothing.Value, ct)).Identity is { } identity
            ? new KeyHolder(machine.Host, identity, await machine.Ask(Verbs.DescribeRotations, Nothing.Value, ct))
            : null;
}

/// <summary>A controller that has the keys of its cluster.</summary>
internal sealed record KeyHolder(string Host, ClusterIdentity Identity, RotationStage Stage);
