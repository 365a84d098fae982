using Daytwo.Bootstrap.Upkeep;
using Daytwo.Cli.Clusters;

namespace Daytwo.Cli.Etcd;

/// <summary>Members of etcd that take no further change once the control plane's Lease is lost.</summary>
/// <param name="members">Their owner disposes them.</param>
internal sealed class MembersInTurn(IEtcdMembers members, ControlPlaneTurn turn) : IEtcdMembers
{
    public Task<IReadOnlyList<SeenMember>> Read(CancellationToken ct) => members.Read(ct);

    public Task Forget(SeenMember member, long revision, CancellationToken ct) => InTurn().Forget(member, revision, ct);

    public Task Defragment(SeenMember member, CancellationToken ct) => InTurn().Defragment(member, ct);

    public Task MakeRoom(SeenMember member, CancellationToken ct) => InTurn().MakeRoom(member, ct);

    public Task AllowWrites(SeenMember member, CancellationToken ct) => InTurn().AllowWrites(member, ct);

    public ValueTask DisposeAsync() => ValueTask.CompletedTask;

    private IEtcdMembers InTurn()
    {
        turn.StopIfLost();
        return members;
    }
}
