using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Crds.Rotations;
using Daytwo.Kubernetes.Objects;
using Daytwo.Operator.Health;
using Daytwo.Operator.Hosts;

namespace Daytwo.Operator.CertRotations;

/// <summary>What still needs the old key, once all apiservers use the new one.</summary>
/// <param name="Orders">What machines can do about it.</param>
/// <param name="Waiting">Why the old key cannot go yet; null when it can.</param>
internal sealed record KeyUse(KeyProgress Progress, MachineEffect.Order[] Orders, string? Waiting = null, DateTimeOffset? WakeAt = null)
{
    private const int MostUsers = 50;

    /// <summary>Clients reload their token once a minute, and lists and watches need a moment to pass a revision.</summary>
    private static readonly TimeSpan Grace = TimeSpan.FromSeconds(90);

    /// <summary>How long a client that does not reload its token counts as present after its last request.</summary>
    /// <remarks>Far below the hour after which the new token of a restarted pod counts as stale, too, and the wait begins again.</remarks>
    private static readonly TimeSpan StaleMemory = TimeSpan.FromMinutes(15);

    public static KeyUse None { get; } = new(new KeyProgress(), []);

    public static HostKey? On(Host host, KeyName name) => host.Status.Keys?.FirstOrDefault(key => key.Name == name);

    /// <param name="server">The control plane machine that does what one of them has to.</param>
    public static KeyUse Of(RotationSeen seen, Host server, string old, DateTimeOffset wall)
    {
        var progress = Record(seen.Rotation.Status.Key ?? new KeyProgress(), seen.Task, wall);
        var isDropping = seen.Rotation.Status.Authority?.Phase == AuthorityPhase.Distrusting;
        var use = seen.Rotation.Spec.Key == KeyName.Encryption ? Objects(progress, server)
            : isDropping ? new KeyUse(progress, [])
            : Tokens(seen, progress, server, old, wall);
        if (isDropping)
        {
            return use;
        }

        if (use is not { Orders: [], Waiting: null })
        {
            return use with { Progress = use.Progress with { DropAt = null } };
        }

        var dropAt = progress.DropAt ?? ApiTime.Of(wall + Grace);
        progress = use.Progress with { DropAt = dropAt };
        var losers = progress.Users is { } users ? $". These stop working then: {Names(users)}" : "";
        return dropAt > wall ? new KeyUse(progress, [], $"The old key goes at {dropAt:HH:mm:ss} UTC{losers}", dropAt) : new KeyUse(progress, []);
    }

    private static KeyProgress Record(KeyProgress progress, HostTask? task, DateTimeOffset wall)
    {
        progress = progress with { SwitchedAt = progress.SwitchedAt ?? ApiTime.Of(wall) };
        return (task?.Status.State, task?.Spec) switch
        {
            (HostTaskState.Succeeded, { Key.Step: KeyStep.Rewrite }) => progress with { Rewrite = task!.Status.Rewrite },
            // The machine may have found an object that still needs the key.
            (HostTaskState.Failed, { Key.Step: KeyStep.Drop }) => progress with { Rewrite = null },
            (HostTaskState.Succeeded, { Key.Tokens: { } tokens }) => Renewed(tokens),
            (HostTaskState.Succeeded or HostTaskState.Failed, { Restart: not null }) => Renewed([task!.Metadata.Name]),
            _ => progress,
        };

        KeyProgress Renewed(IReadOnlyList<string> names) => progress with { Renewed = [.. (progress.Renewed ?? []).Union(names)] };
    }

    private static KeyUse Objects(KeyProgress progress, Host server) => new(
        progress, progress.Rewrite?.Left == 0 ? [] : [Order(server, new KeyOrder { Name = KeyName.Encryption, Step = KeyStep.Rewrite })]);

    private static KeyUse Tokens(RotationSeen seen, KeyProgress progress, Host server, string old, DateTimeOffset wall)
    {
        var spec = seen.Rotation.Spec;
        // A machine of etcd may run pods, too.
        var hosts = seen.Hosts.Where(host => host.Status.Role != HostRole.Balancer).ToArray();
        var stale = hosts.Where(HostOrders.NeedsTurn).Sum(host => On(host, KeyName.ServiceAccounts)?.StaleTokens ?? 0);
        var staleAt = stale > (progress.StaleTokens ?? 0) ? ApiTime.Of(wall) : progress.StaleTokenSeenAt;
        var staleUntil = staleAt + StaleMemory > wall ? staleAt + StaleMemory : null;
        string[] users =
        [
            .. hosts.SelectMany(Users).Distinct().Order(StringComparer.Ordinal).Take(MostUsers - 1),
            .. staleUntil is null ? Array.Empty<string>() : ["pods that do not reload their token (authentication.k8s.io/stale-token in the audit log)"],
        ];
        string[] tokens = [.. (spec.RenewLegacyTokens ?? []).Except(progress.Renewed ?? [])];
        var renewal = new KeyOrder { Name = KeyName.ServiceAccounts, Step = KeyStep.RenewTokens, Tokens = tokens };
        // A kubelet that starts asks for new tokens for all its pods, the operator among them.
        var kubelets =
            from host in hosts
            where spec.DistrustOld && host.Health(wall).WasHeardLately
            where progress.Renewed?.Contains(host.Metadata.Name) != true
            from program in host.Status.Programs ?? []
            where program is { Name: "kubelet", Unit: not null }
            select new MachineEffect.Order(host, new HostTaskSpec { Restart = new RestartOrder { Unit = program.Unit! } });
        return new KeyUse(
            progress with { Users = users.Length > 0 ? users : null, StaleTokens = stale, StaleTokenSeenAt = staleAt },
            tokens.Length > 0 ? [Order(server, renewal)] : [.. kubelets],
            users.Length == 0 || spec.DistrustOld
                ? null
                : $"The old key is still used by {Names(users)}. {Remedy(users, staleUntil is not null)}",
            staleUntil);

        IEnumerable<string> Users(Host host) =>
            On(host, KeyName.ServiceAccounts) is { Obstacle: null } key && host.Status.ReportedAt >= progress.SwitchedAt
                ? (key.Holders ?? []).Where(holder => (holder.Key ?? old) == old).Select(holder => NameOf(holder, host))
                : [$"possibly clients on {host.Metadata.Name} (no report yet)"];
    }

    private static bool IsFile(string user) => user.StartsWith("file ", StringComparison.Ordinal);

    private static string NameOf(HostTokenHolder holder, Host host) =>
        IsFile(holder.Name) ? $"{holder.Name} on {host.Metadata.Name}" : holder.Name;

    private static string Remedy(string[] users, bool hasStaleTokens)
    {
        var remedy = "Pods get new tokens by themselves; name legacy tokens in spec.renewLegacyTokens, or delete their Secrets";
        if (users.Any(IsFile))
        {
            remedy += "; for a file, restart the pod that writes it, such as calico-node";
        }

        return hasStaleTokens ? remedy + "; restart the pods that do not reload their token" : remedy;
    }

    private static MachineEffect.Order Order(Host host, KeyOrder order) => new(host, new HostTaskSpec { Key = order });

    private static string Names(IReadOnlyList<string> users) =>
        string.Join(", ", users.Take(3)) + (users.Count > 3 ? " and more (status.key.users)" : "");
}
