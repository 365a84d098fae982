using Daytwo.Crds;
using Daytwo.Kubernetes;
using Daytwo.Runtime;
using Daytwo.Runtime.Election;

namespace Daytwo.Operator.Hosts;

/// <summary>
/// The operator's right to stop parts of the control plane, which it has while something of its own may do so. It belongs to whichever
/// process leads: the next leader goes on with the tasks of the last one.
/// </summary>
/// <param name="identity">Of one controller: another one has to wait. It is also in the tasks that depend on the right.</param>
public sealed class ControlPlaneLock(KubernetesClient client, string identity, RuntimeServices services) : IAsyncDisposable
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(5);

    private readonly LeaseReference _lease = new(Kinds.SecretsNamespace, Kinds.ControlPlaneLease, identity);
    private Turn? _turn;
    private string? _owner;

    public string Identity => identity;

    /// <param name="owner">What the right is for.</param>
    public bool IsHeldFor(string owner) => _owner == owner && _turn is { Lost.IsCancellationRequested: false };

    /// <returns>Why it cannot be had now; null when it is held.</returns>
    public async Task<string?> Take(string owner, CancellationToken ct)
    {
        if (IsHeldFor(owner))
        {
            return null;
        }

        if (_turn is { Lost.IsCancellationRequested: false })
        {
            return $"{_owner} is changing the control plane";
        }

        await DisposeAsync();
        _turn = await Turn.Take(client, _lease, services, Timeout, ct);
        _owner = _turn is null ? null : owner;
        if (_turn is not null)
        {
            return null;
        }

        return await Turn.Holder(client, _lease, ct) is { } holder
            ? $"'{holder}' is changing the control plane"
            : $"the Lease {_lease.Name} is free but could not be taken; the operator's log has the API's answer";
    }

    /// <summary>Gives the right back, if it was taken for this.</summary>
    public async Task Release(string owner)
    {
        if (_owner == owner)
        {
            await DisposeAsync();
        }
    }

    public async ValueTask DisposeAsync()
    {
        (var turn, _turn, _owner) = (_turn, null, null);
        if (turn is not null)
        {
            await turn.DisposeAsync();
        }
    }
}
