using Daytwo.Agent.Machines;
using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Machines.Keys;
using Daytwo.Agent.Machines.Processes;
using Daytwo.Agent.Machines.Programs;
using Daytwo.Agent.Machines.State;
using Daytwo.Agent.Procedures.Changing;
using Daytwo.Agent.Procedures.Services;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Protocol;
using Daytwo.AgentApi.State;

namespace Daytwo.Agent.Procedures.State;

/// <summary>Brings a machine into a wanted state: sees what it has, decides, and does what it lacks.</summary>
/// <remarks>Guarantee: interrupted anywhere, it ends in the same state when it is called again.</remarks>
internal sealed class HostKeeper(Machine machine, ProgramStore programs, MachineKeys keys)
{
    private const string ApiServer = "kube-apiserver.service";
    private const string Kubelet = "kubelet.service";

    private readonly RestartJournal _restarts = new(machine.Files);
    private readonly PartRemoval _removal = new(machine);

    /// <summary>What would be done; changes nothing.</summary>
    public async Task<HostPlan> Plan(HostState wanted, CancellationToken ct)
    {
        AllowList.Check(wanted);
        return HostDecisions.Decide(wanted, await Observe(wanted, ct));
    }

    /// <param name="issued">The certificates that were issued for the requests of <see cref="MachineKeys.Request(HostState)"/>, by
    /// path.</param>
    /// <param name="progress">Gets each change as it begins.</param>
    /// <returns>What was done.</returns>
    public async Task<HostPlan> Apply(
        HostState wanted, IReadOnlyDictionary<string, string> issued, Action<string> progress, CancellationToken ct)
    {
        var plan = await Plan(wanted, ct);
        _removal.CheckNetwork(plan);
        await CarryOut(plan, change => Make(change, wanted, issued, ct), progress, ct);
        return plan;
    }

    /// <summary>As <see cref="Apply"/>, as a <see cref="SettingsChange"/>.</summary>
    public async Task<HostPlan> ApplyOrRollBack(ApplyOrder order, Action<string> progress, CancellationToken ct)
    {
        var plan = await Plan(order.State, ct);
        _removal.CheckNetwork(plan);
        if (await SettingsChange.Of(machine, plan, CarryOutChecked, progress, ct) is not { } settings)
        {
            await CarryOut(plan, change => Make(change, order.State, order.Issued, ct), progress, ct);
            return plan;
        }

        var touchesPods = plan.Changes.Any(change => change is { Kind: ChangeKind.RestartService, Subject: Kubelet or "containerd.service" });
        var load = touchesPods ? await NodeLoad.Read(machine, ct) : null;
        if (load is not null && LackOfRoom(plan, load) is { } lack)
        {
            throw new HostException($"{lack}. Nothing was changed on this machine");
        }

        var outcome = await new ChangeProcedure(machine).Make(settings, ct);
        if (!outcome.Stays)
        {
            var result = outcome.Lasting is [var fault, ..] ? $"but {fault}" : "and works with them";
            var loss = load?.LossUntil(await NodeLoad.Read(machine, ct)) is { } sentence ? $". {sentence}" : "";
            throw new HostException($"{outcome.Fault}\n{order.State.Host} has rolled back to its old files, {result}{loss}");
        }

        return plan;

        Task CarryOutChecked(SettingsChange judge) => CarryOut(plan, change => MakeAndCheck(judge, change), progress, ct);

        Task MakeAndCheck(SettingsChange judge, HostChange change) => change.Kind >= ChangeKind.ReloadService
            ? judge.Try(change, limited => Make(change, order.State, order.Issued, limited), ct)
            : Make(change, order.State, order.Issued, ct);
    }

    private string? LackOfRoom(HostPlan plan, NodeLoad load)
    {
        var edit = plan.Changes.FirstOrDefault(one => one.Kind == ChangeKind.WriteFile && Path.GetFileName(one.Subject) == Kubelet);
        if (edit is null || ClusterProcesses.FlagsOf("kubelet", machine.Files) is not { } flags)
        {
            return null;
        }

        return new KubeletRoom(edit, name => ProgramConfiguration.Field(name, flags, machine.Files.Read)).Objection(load);
    }

    private async Task CarryOut(HostPlan plan, Func<HostChange, Task> make, Action<string> progress, CancellationToken ct)
    {
        foreach (var service in plan.Changes.Where(change => change.Kind >= ChangeKind.ReloadService))
        {
            _restarts.Need(service.Subject);
        }

        var hasReloaded = false;
        foreach (var change in plan.Changes)
        {
            progress(change.ToString());
            if (!hasReloaded && change.Kind >= ChangeKind.EnableService)
            {
                await machine.Services.ReadUnits(ct);
                hasReloaded = true;
            }

            await make(change);
            // kube-controller-manager exits if it starts before a new apiserver has created its roles.
            if (change is { Kind: ChangeKind.StartService, Subject: ApiServer }
                && await new ServiceHealth(machine).Await(ApiServer, ct) is { } fault)
            {
                progress($"continue although {ApiServer} is not ready: {fault}");
            }
        }

        if (!hasReloaded && plan.Changes.Any(change => change.Kind == ChangeKind.RemoveFile))
        {
            await machine.Services.ReadUnits(ct);
        }
    }

    private async Task Make(HostChange change, HostState wanted, IReadOnlyDictionary<string, string> issued, CancellationToken ct)
    {
        switch (change.Kind)
        {
            case ChangeKind.StopService:
                await _removal.End(wanted.Replaced.Single(part => part.Service == change.Subject), ct);
                _restarts.Done(change.Subject);
                break;
            case ChangeKind.RemoveFile:
                machine.Files.Delete(change.Subject);
                break;
            case ChangeKind.RemoveProgram:
                programs.Uninstall(change.Subject);
                break;
            case ChangeKind.InstallProgram:
                programs.Install(wanted.Programs.Single(program => program.Name == change.Subject));
                break;
            case ChangeKind.IssueCertificate:
                keys.Install(change.Subject, issued.GetValueOrDefault(change.Subject));
                break;
            case ChangeKind.WriteFile:
                var content = change.After ?? throw new HostException($"nothing says what {change.Subject} should hold");
                machine.Files.Write(change.Subject, content, MachineFiles.Public);
                break;
            case ChangeKind.EnableService:
                await machine.Services.Enable([change.Subject], ct);
                break;
            case ChangeKind.ReloadService:
                await machine.Services.Reload(change.Subject, ct);
                _restarts.Done(change.Subject);
                break;
            case ChangeKind.RestartService:
                await new ServiceHealth(machine).Restart(change.Subject, ct);
                _restarts.Done(change.Subject);
                break;
            default:
                // The services of a new cluster wait for each other, on other machines too.
                await machine.Components[change.Subject].Restart(ct);
                _restarts.Done(change.Subject);
                break;
        }
    }

    private async Task<HostSeen> Observe(HostState wanted, CancellationToken ct) => new(
        wanted.Programs.Select(program => program.Name).Where(programs.IsInstalled).ToHashSet(StringComparer.Ordinal),
        wanted.Certificates.Select(certificate => certificate.Path).Where(keys.Has).ToHashSet(StringComparer.Ordinal),
        wanted.Files
            .Select(file => (file.Path, Text: machine.Files.Read(file.Path)))
            .Where(file => file.Text is not null)
            .ToDictionary(file => file.Path, file => file.Text!, StringComparer.Ordinal),
        await machine.Components.Read(
            [.. wanted.Services.Select(service => service.Name), .. wanted.Replaced.Select(part => part.Service)], ct),
        _restarts.Read(),
        wanted.Replaced.SelectMany(part => part.Files).Where(machine.Files.Exists)
            .Concat(wanted.Replaced.Select(part => part.Program).OfType<string>().Where(programs.IsOurs))
            .ToHashSet(StringComparer.Ordinal));
}
