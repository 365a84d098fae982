using System.Text.Json;
using Daytwo.Hosts.Facts;
using Daytwo.Hosts.Files;
using Daytwo.Hosts.Programs;
using Daytwo.Hosts.Protocol;
using Daytwo.Hosts.Services;
using Daytwo.Hosts.State;

namespace Daytwo.Hosts.Swapping;

/// <summary>Gives a service another version of its programs, and the old one back when it does not work with it.</summary>
/// <remarks>
/// Guarantee: what decides is whether the service works on this machine, never whether someone still listens. If the swap crashes on
/// the way, the next one to change the machine finishes: it keeps a version that works and takes back one that does not.
/// </remarks>
internal sealed class ProgramSwapper(Machine machine, ProgramStore programs)
{
    private const string Intent = MachineFiles.Own + "swap.json";

    /// <returns>Whether the new version stays, and why not.</returns>
    /// <exception cref="HostException">A program has not been sent, or would not start; nothing was changed.</exception>
    public async Task<SwapResult> Swap(SwapOrder order, Action<string> progress, CancellationToken ct)
    {
        var interrupted = Interrupted();
        var finished = await Finish(progress, ct);
        if (finished is not null && interrupted!.Wanted.IsSame(order))
        {
            return finished;
        }

        AllowList.Check(new HostState("") { Programs = order.Programs });
        AllowList.CheckService(order.Service, HostProfile.Read(machine.Files));
        if (programs.Missing(order.Programs.Select(program => program.Digest)) is [var missing, ..])
        {
            throw new HostException($"the program with the SHA-256 {missing} has not been sent to this machine");
        }

        var places = order.Programs.ToDictionary(program => program.Name, program => programs.PlaceOf(program.Name));
        if (places.Values.Select(place => ProgramPlace.Objection(place, machine.Files)).OfType<string>().FirstOrDefault() is { } objected)
        {
            throw new HostException($"{order.Service} keeps its version: {objected}");
        }

        var before = order with
        {
            Programs = [.. order.Programs.Select(program => new WantedProgram(program.Name, programs.InstalledDigest(program.Name)))],
        };
        if (before.IsSame(order) && await machine.Services.Fault(order.Service, ct) is null)
        {
            return new SwapResult(true, null);
        }

        foreach (var program in order.Programs)
        {
            if (await machine.Services.ObjectionToFlags(program, ct) is { } objection)
            {
                throw new HostException($"{order.Service} was not stopped, because the other version does not take its flags: {objection}");
            }
        }

        await new ServiceHealth(machine).CheckStop(order.Service, ct);
        machine.Files.Write(
            Intent,
            JsonSerializer.Serialize(new SwapIntent(before, order) { Places = places }, HostsJson.Default.SwapIntent),
            MachineFiles.Private);
        progress($"start {order.Service} with other programs");
        Install(order.Programs, places);
        return await Judge(before, places, progress, ct);
    }

    /// <summary>Ends a swap that was interrupted.</summary>
    /// <returns>Its result; null when there was none.</returns>
    public async Task<SwapResult?> Finish(Action<string> progress, CancellationToken ct) =>
        Interrupted() is { } intent ? await Judge(intent.Before, intent.Places, progress, ct) : null;

    private SwapIntent? Interrupted() =>
        machine.Files.Read(Intent) is { } intent ? JsonSerializer.Deserialize(intent, HostsJson.Default.SwapIntent) : null;

    /// <param name="before">What the service ran before.</param>
    /// <param name="places">The files of the programs. One that does not start no longer shows where it is.</param>
    private async Task<SwapResult> Judge(
        SwapOrder before, IReadOnlyDictionary<string, string> places, Action<string> progress, CancellationToken ct)
    {
        var fault = await Restart(before.Service, ct);
        if (fault is not null)
        {
            progress($"{before.Service} does not work with them: {fault}");
            Install(before.Programs, places);
            if (await Restart(before.Service, ct) is { } still)
            {
                throw new HostException($"{before.Service} has its old programs back and does not work with them either: {still}");
            }
        }

        machine.Files.Delete(Intent);
        return new SwapResult(fault is null, fault);
    }

    private void Install(IEnumerable<WantedProgram> wanted, IReadOnlyDictionary<string, string> places)
    {
        foreach (var program in wanted)
        {
            programs.Install(program, places.GetValueOrDefault(program.Name) ?? programs.PlaceOf(program.Name));
        }
    }

    private async Task<string?> Restart(string service, CancellationToken ct)
    {
        try
        {
            return await new ServiceHealth(machine).Cycle(service, ct);
        }
        catch (HostException e)
        {
            return e.Message;
        }
    }
}

/// <summary>Asks for other versions of the programs that a service runs.</summary>
public sealed record SwapOrder(string Service, IReadOnlyList<WantedProgram> Programs)
{
    internal bool IsSame(SwapOrder other) => Service == other.Service && Programs.SequenceEqual(other.Programs);
}

/// <summary>A swap that has begun.</summary>
/// <param name="Before">What the service ran until then.</param>
internal sealed record SwapIntent(SwapOrder Before, SwapOrder Wanted)
{
    /// <summary>The file of each program, by its name.</summary>
    public IReadOnlyDictionary<string, string> Places { get => field ?? new Dictionary<string, string>(); init; }
}

/// <summary>The result of a swap.</summary>
/// <param name="Stays">Whether the service works with the new programs; if not, it has the old ones back.</param>
/// <param name="Fault">What did not work.</param>
public sealed record SwapResult(bool Stays, string? Fault);
