using Daytwo.Agent.Procedures.Protocol;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Keys;
using Daytwo.AgentApi.Protocol;
using Daytwo.Bootstrap.Spec;

namespace Daytwo.Bootstrap.Building;

/// <summary>
/// Copies the keys of a cluster for a place outside. A controller seals them, so that neither this process nor that place can read them.
/// All controllers remember the recovery key, and seal later keys for it by themselves.
/// </summary>
/// <param name="open">Connects to a machine.</param>
public sealed class KeyCopy(ClusterSpec spec, Func<MachineSpec, CancellationToken, Task<HostSession>> open, TimeProvider time)
{
    /// <param name="recoveryKey">The key that will open them, or its public part; PEM.</param>
    /// <exception cref="BootstrapException">No controller answers and has the keys.</exception>
    /// <exception cref="FormatException">It is no recovery key.</exception>
    public async Task<KeyBackup> Take(string recoveryKey, CancellationToken ct) => (await TakeWithIdentity(recoveryKey, ct)).Backup;

    /// <returns>Also the <see cref="KeyIdentity"/> by which the owner recognizes them, which must not lie beside them.</returns>
    /// <inheritdoc cref="Take"/>
    public async Task<(KeyBackup Backup, string Identity)> TakeWithIdentity(string recoveryKey, CancellationToken ct)
    {
        var (copy, _) = await Seal(recoveryKey, ct);
        return (KeyBackup.Parse(copy.Text), copy.Identity);
    }

    /// <inheritdoc cref="Take"/>
    public async Task<TakenCopy> Seal(string recoveryKey, CancellationToken ct)
    {
        if (spec.Adopted)
        {
            throw new BootstrapException($"the cluster '{spec.Name}' was adopted: 'daytwo backup setup' stores its keys, with the files of its machines");
        }

        var choice = new RecoveryKeyChoice(spec.Name, RecoveryKey.PublicPart(recoveryKey), time.GetUtcNow());
        var copies = new List<SealedCopy>();
        var hasReplaced = false;
        var faults = await OnEach(spec.Controllers, async session =>
        {
            hasReplaced |= await session.Ask(Verbs.SetRecoveryKey, choice, ct);
            copies.Add((await session.Ask(Verbs.CopyKeys, Nothing.Value, ct)).Copy!);
        }, ct);
        if (copies.Count == 0)
        {
            throw new BootstrapException(string.Join('\n', faults.Values));
        }

        return new TakenCopy(copies[0], faults) { HasReplacedRecoveryKey = hasReplaced };
    }

    /// <summary>Tells the controllers that the copy is stored, so that they can report when it is out of date.</summary>
    /// <returns>What went wrong on each machine that has not taken part in all steps.</returns>
    public async Task<IReadOnlyList<string>> Confirm(TakenCopy taken, CancellationToken ct)
    {
        var receipt = new CopyReceipt(taken.Copy.Contents, taken.Copy.Identity);
        var answered = spec.Controllers.Where(controller => !taken.Faults.ContainsKey(controller.Name));
        var faults = await OnEach(answered, session => session.Ask(Verbs.NoteStoredKeys, receipt, ct), ct);
        return [.. taken.Faults.Values, .. faults.Values];
    }

    /// <returns>What went wrong, by the name of the machine.</returns>
    private async Task<Dictionary<string, string>> OnEach(
        IEnumerable<MachineSpec> machines, Func<HostSession, Task> work, CancellationToken ct)
    {
        var faults = new Dictionary<string, string>(StringComparer.Ordinal);
        foreach (var machine in machines)
        {
            try
            {
                await using var session = await open(machine, ct);
                await work(session);
            }
            catch (HostException e)
            {
                faults[machine.Name] = e.Message;
            }
        }

        return faults;
    }
}

/// <param name="Faults">Why a controller has not sealed its keys, by its name.</param>
public sealed record TakenCopy(SealedCopy Copy, IReadOnlyDictionary<string, string> Faults)
{
    public bool HasReplacedRecoveryKey { get; init; }
}
