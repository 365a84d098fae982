using System.Text.Json;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Protocol;
using Daytwo.Bootstrap.Adopting;
using Daytwo.Bootstrap.Spec;
using Daytwo.Cli.CommandLine;
using Daytwo.Display;

namespace Daytwo.Cli.Clusters;

/// <summary><c>daytwo cluster adopt</c>: reads a cluster that someone else built, and changes nothing.</summary>
internal sealed class AdoptRun(Surroundings around)
{
    /// <summary>Gets the address of each machine that does not answer at all, which is then left out; null when all must answer.</summary>
    public Action<string, HostException>? Skip { get; init; }

    /// <param name="hosts">As ssh takes them: USER@HOST, with :PORT where it is not 22.</param>
    /// <param name="configuration">An ssh configuration file; null for the user's.</param>
    public async Task<int> Run(IReadOnlyList<string> hosts, string? configuration, CancellationToken ct)
    {
        var adopted = await Describe(hosts, configuration, ct);
        var spec = JsonSerializer.SerializeToNode(adopted.Spec, SpecJson.Default.ClusterSpec)!.AsObject();
        // They only matter where Daytwo sets up machines.
        spec.Remove("images");
        spec.Remove("flags");
        around.Output.Write(SpecSchema.EditorComment);
        YamlText.Write(around.Output, spec);
        var gaps = adopted.Gaps;
        var check = new CheckRun(around, adopted.Spec)
        {
            Surveyed = async survey => gaps = Adoption.GapsWith(await survey.AnswersWithEtcd(ct), adopted, around.Time.GetUtcNow()),
        };
        var table = await check.Summary(ct);
        foreach (var gap in gaps)
        {
            around.Error.WriteLine($"{gap.Severity.ToString().ToLowerInvariant(),-8}  {gap.Machine}{(gap.Machine.Length == 0 ? "" : ": ")}{gap.Text}");
        }

        around.Error.Write(gaps.Count == 0 ? table : "\n" + table);
        return ExitCode.Success;
    }

    /// <inheritdoc cref="Run"/>
    public async Task<AdoptedCluster> Describe(IReadOnlyList<string> hosts, string? configuration, CancellationToken ct)
    {
        var targets = hosts.Select(host => SshAddress.Parse(host)
            ?? throw new CliException($"--ssh: '{host}' is not a machine; write USER@ADDRESS:PORT, of which the address is enough", ExitCode.Usage)).ToArray();
        // User and port of the first are those of all that name none.
        var file = configuration is null ? null : Path.GetFullPath(configuration);
        var ssh = new SshSpec { User = targets[0].User, Port = targets[0].Port, Config = file };
        var machines = around.Machines(ssh);
        var found = await Task.WhenAll(targets.Select(target => Read(machines, Machine(target, ssh), ct)));
        var adopted = Adoption.Decide([.. found.OfType<AdoptedMachine>()], around.Time.GetUtcNow());
        return adopted with { Spec = adopted.Spec with { Ssh = ssh } };
    }

    private static MachineSpec Machine(SshAddress target, SshSpec ssh) => new()
    {
        Name = target.Host,
        Address = target.Host,
        Ssh = (target.User ?? ssh.User, target.Port ?? ssh.Port) == (ssh.User, ssh.Port) ? null : target.ToString(),
    };

    private async Task<AdoptedMachine?> Read(IMachines machines, MachineSpec machine, CancellationToken ct)
    {
        try
        {
            await using var session = await machines.Open(machine, ct);
            var facts = await session.Ask(Verbs.Facts, Nothing.Value, ct);
            var description = await session.Ask(Verbs.Describe, Nothing.Value, ct);
            return new AdoptedMachine(machine with { Name = facts.HostName }, facts, description);
        }
        catch (HostException e) when (Skip is not null && e.Reason == HostFailure.NoAnswer)
        {
            Skip(machine.Address, e);
            return null;
        }
    }
}
