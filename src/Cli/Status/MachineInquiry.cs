using System.Globalization;
using System.Runtime.Versioning;
using System.Text.RegularExpressions;
using Daytwo.Agent.Procedures.Ssh;
using Daytwo.Agent.Reporting;
using Daytwo.AgentApi;
using Daytwo.Bootstrap.Spec;
using Daytwo.Cli.Clusters;
using Daytwo.Cli.CommandLine;
using Daytwo.Cli.Platforms;
using Daytwo.Crds.Hosts;
using Daytwo.Operator.Health;

namespace Daytwo.Cli.Status;

/// <summary>Asks machines over ssh how their services and disks are. It needs neither the API nor their agents.</summary>
internal sealed partial class MachineInquiry(ClusterSpec spec, Surroundings around)
{
    /// <summary>For the connection and the checkup. A machine that is off often refuses nothing, and just stays silent.</summary>
    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(25);

    /// <param name="names">Those that the spec does not have, such as machines of pools, are not asked.</param>
    public async Task<IReadOnlyList<AskedMachine>> Ask(HashSet<string> names, CancellationToken ct)
    {
        var wanted = spec.Machines.Where(machine => names.Contains(machine.Name)).ToArray();
        if (wanted.Length == 0)
        {
            return [];
        }

        return OperatingSystem.IsLinux() ? await AskAll(wanted, ct) : throw LinuxOnly.Refusal(SpecOption.Name);
    }

    [SupportedOSPlatform("linux")]
    private Task<AskedMachine[]> AskAll(MachineSpec[] wanted, CancellationToken ct)
    {
        var machines = around.Machines(spec.Ssh);
        return Task.WhenAll(wanted.Select(machine => Ask(machines, machine, ct)));
    }

    [SupportedOSPlatform("linux")]
    private async Task<AskedMachine> Ask(IMachines machines, MachineSpec machine, CancellationToken ct)
    {
        var asked = new AskedMachine(machine.Name, RoleOf(machine), Login(machine), null, null) { User = Target(machine).User };
        using var timeout = new CancellationTokenSource(Limit, around.Time);
        using var limited = CancellationTokenSource.CreateLinkedTokenSource(ct, timeout.Token);
        try
        {
            await using var session = await machines.Open(machine, limited.Token);
            asked = asked with { IsReached = true };
            var health = await RemoteHealth.Ask(session, around.Time, limited.Token);
            return asked with { Health = health, ClockOffset = health.ChangedAt - around.Time.GetUtcNow() ?? TimeSpan.Zero };
        }
        catch (Exception e) when (e is HostException or OperationCanceledException && !ct.IsCancellationRequested)
        {
            // The concern names the machine already.
            var failure = (e as HostException)?.Blocker.Message ?? e.Message;
            return asked with { Failure = timeout.IsCancellationRequested ? $"no answer within {Limit.TotalSeconds:0} s" : failure };
        }
    }

    private HostRole RoleOf(MachineSpec machine) => machine.Name switch
    {
        var name when spec.Controllers.Any(one => one.Name == name) => HostRole.Controller,
        var name when spec.Etcd?.Any(one => one.Name == name) == true => HostRole.Etcd,
        var name when spec.Workers.Any(one => one.Name == name) => HostRole.Worker,
        _ => HostRole.Balancer,
    };

    private SshTarget Target(MachineSpec machine) => SshMachines.Target(spec.Ssh, machine);

    private string Login(MachineSpec machine)
    {
        var target = Target(machine);
        string[] words =
        [
            "ssh",
            .. target.Configuration is { } file ? ["-F", file] : Array.Empty<string>(),
            .. target.Port is { } port ? ["-p", port.ToString(CultureInfo.InvariantCulture)] : Array.Empty<string>(),
            target.User is { } user ? $"{user}@{target.Address}" : target.Address,
        ];
        return string.Join(' ', words.Select(word => PlainWord().IsMatch(word) ? word : ThisProgram.Quoted(word)));
    }

    [GeneratedRegex(@"^[A-Za-z0-9_./@:-]+\z")]
    private static partial Regex PlainWord();
}
