using Daytwo.Agent.Machines;
using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Machines.Keys;
using Daytwo.Agent.Machines.Programs;
using Daytwo.Agent.Procedures.Changing;
using Daytwo.Agent.Procedures.Description;
using Daytwo.Agent.Procedures.Services;
using Daytwo.AgentApi.Description;
using Daytwo.AgentApi.Protocol;
using Daytwo.AgentApi.Renewal;
using Daytwo.Waiting;

namespace Daytwo.Agent.Procedures.Renewal;

/// <summary>Another certificate and key in the same files. It works when its programs do, and their servers show it.</summary>
internal sealed class CertificateChange(Machine machine, RenewalIntent intent, Action<string> progress) : ReversibleChange
{
    private static readonly ChangeJournal<RenewalIntent> Journal = new("renewal.json", HostsJson.Default.RenewalIntent);

    /// <summary>kube-apiserver looks at its files every minute, where it does not see their change at once.</summary>
    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(90);

    /// <summary>Earlier kubelets show a new certificate only to clients that name the server, not to those that use its address.</summary>
    private static readonly Version FirstKubeletThatReloads = new(1, 36);

    /// <summary>After this, such a kubelet is restarted. Pods do not notice.</summary>
    private static readonly TimeSpan EarlierKubeletLimit = TimeSpan.FromSeconds(10);

    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(500);

    /// <summary>The new contents of the files. The journal has no new key, so an interrupted change is judged as it is.</summary>
    public IReadOnlyDictionary<string, string> Wanted { get; init; } = new Dictionary<string, string>();

    public override Setup Before => new() { Credentials = intent.Before };

    public static async Task FinishInterrupted(Machine machine, Action<string> progress, CancellationToken ct)
    {
        if (Journal.Read(machine.Files) is { } intent)
        {
            await new ChangeProcedure(machine).Finish(new CertificateChange(machine, intent, progress), ct);
        }
    }

    /// <summary>Gives up the way back, if an interrupted change is of this certificate.</summary>
    public static void Abandon(MachineFiles files, string path)
    {
        if (Journal.Read(files)?.Path == path)
        {
            Journal.Delete(files);
        }
    }

    /// <summary>The units of the running programs that use a certificate.</summary>
    public static IEnumerable<string> Units(HostDescription found, string path)
    {
        var programs = found.Certificates.FirstOrDefault(certificate => certificate.Path == path)?.Programs ?? [];
        return found.Programs.Where(program => programs.Contains(program.Name) && program.Unit.Length > 0).Select(program => program.Unit);
    }

    /// <summary>Whether the servers that use a certificate show it; null when there are none, or they do not answer.</summary>
    public static async Task<bool?> IsServed(MachineFiles files, HostDescription found, string path, CancellationToken ct)
    {
        var only = found with { Certificates = [.. found.Certificates.Where(certificate => certificate.Path == path)] };
        return (await new ServedCertificates(files).Compare(only, ct)).SingleOrDefault()?.Served;
    }

    public override Task Open(CancellationToken ct)
    {
        Journal.Write(machine.Files, intent);
        return Task.CompletedTask;
    }

    public override async Task<string?> Install(CancellationToken ct)
    {
        await new Setup { Credentials = Wanted }.Install(machine, ct);
        new MachineKeys(machine.Files).Forget(intent.Path);
        return null;
    }

    public override async Task<string?> Prove(CancellationToken ct)
    {
        var found = await Find();
        if (intent.NeedsRestart)
        {
            await Restart(found, ct);
        }

        var isKubelets = found.Certificates.Any(known => known.Path == intent.Path && known.Programs is ["kubelet"]);
        if (intent.IsServed && !intent.NeedsRestart && isKubelets && !await IsShown(await KubeletLimit(ct)))
        {
            await Restart(found, ct);
        }

        if (intent.IsServed && !await IsShown(Limit))
        {
            return $"its server does not show the new one within {Limit.TotalSeconds:0} s";
        }

        foreach (var unit in Units(found, intent.Path))
        {
            if (await new ServiceHealth(machine).Await(unit, ct) is { } fault)
            {
                return $"{unit} does not work: {fault}";
            }
        }

        return null;

        Task<bool> IsShown(TimeSpan limit) => new Poll(machine.Time, PollInterval, limit)
            .Until(async () => await IsServed(machine.Files, found, intent.Path, ct) == true, ct);
    }

    public override Task<string?> BeginRollback(string? fault, CancellationToken ct)
    {
        progress($"restored the previous {intent.Path}: {fault}");
        return Task.FromResult<string?>(null);
    }

    public override async Task<string[]> Revive(CancellationToken ct)
    {
        if (intent.NeedsRestart)
        {
            foreach (var unit in Units(await Find(), intent.Path))
            {
                await new ServiceHealth(machine).RestartRolledBack(unit, ct);
            }
        }

        return [];
    }

    public override void Close(ChangeOutcome outcome) => Journal.Delete(machine.Files);

    /// <summary>How long a kubelet gets before it is restarted. One that reloads its certificate may only be busy.</summary>
    private async Task<TimeSpan> KubeletLimit(CancellationToken ct)
    {
        var running = await machine.ReadProcesses(ct);
        if (running.Services.FirstOrDefault(process => process.Name == "kubelet") is not { } kubelet)
        {
            return EarlierKubeletLimit;
        }

        var version = await ProgramVersion.Of(kubelet.Program, machine.Files, ct);
        return Version.TryParse(version, out var release) && release >= FirstKubeletThatReloads ? Limit : EarlierKubeletLimit;
    }

    private Task<HostDescription> Find() => DescriptionReader.Files(machine, CancellationToken.None);

    private async Task Restart(HostDescription found, CancellationToken ct)
    {
        foreach (var unit in Units(found, intent.Path))
        {
            await new ServiceHealth(machine).Restart(unit, ct);
        }
    }
}
