using Daytwo.AgentApi.Restoring;

namespace Daytwo.Bootstrap.Restoring;

/// <summary>How far the members of etcd had got with their last restore when a plan was made.</summary>
/// <remarks>A plan is made without the machines' locks, and its command may then wait for the user, or for another restore.</remarks>
internal sealed class RestoreProgress(IReadOnlyDictionary<string, RestorableMember> members)
{
    /// <exception cref="BootstrapException">Another command has worked on a restore since.</exception>
    public void RequireSame(IReadOnlyDictionary<string, RestorableMember> present)
    {
        if (present.Keys.FirstOrDefault(name => Of(present[name]) != Of(members.GetValueOrDefault(name))) is { } changed)
        {
            throw new BootstrapException(
                $"{changed}: another 'daytwo restore' has run since this plan was made. Nothing was changed by this command: "
                + "look at 'daytwo status --spec cluster.yaml', and repeat it if it is still needed");
        }
    }

    private static (string Id, RestorePhase Phase, bool Undo)? Of(RestorableMember? member) =>
        member?.Restore is { } journal ? (journal.Order.Id, journal.Phase, journal.Undo) : null;
}
