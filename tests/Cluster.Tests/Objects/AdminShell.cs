using Daytwo.Agent.Procedures.Protocol;
using Daytwo.Bootstrap.Building;
using Daytwo.Bootstrap.Spec;
using Daytwo.Cli.Clusters;
using Daytwo.Cli.CommandLine;
using Daytwo.Cli.Programs;
using ClusterConnection = Daytwo.Kubernetes.Configuration.ClusterConnection;

namespace Daytwo.Cluster.Tests.Objects;

/// <summary>Runs command lines as documents print them, in this process. Agents of test machines answer in place of ssh.</summary>
internal sealed class AdminShell : IMachines
{
    private readonly string _folder;

    /// <param name="folder">Has the files that commands name, and gets <c>cluster.yaml</c>.</param>
    /// <param name="controllers">How many the spec has, from c0 on.</param>
    public AdminShell(string folder, int controllers)
    {
        _folder = folder;
        var machines = Enumerable.Range(0, controllers).Select(index => $"{{name: c{index}, address: 127.0.0.{index + 1}}}");
        File.WriteAllText(
            Path.Combine(folder, "cluster.yaml"),
            $$"""
            name: prod
            balancer: {name: lb, address: 127.0.0.5}
            controllers: [{{string.Join(", ", machines)}}]
            workers: [{name: w0, address: 127.0.0.20}]
            """);
    }

    /// <summary>By their names. The other machines are off.</summary>
    public Dictionary<string, Func<Task<HostSession>>> Answering { get; } = [];

    public IProgramSource? ProgramSource { get; init; }

    /// <summary>A question is answered with yes.</summary>
    public async Task<ProcessResult> Run(string line)
    {
        var words = line.Split(' ').Skip(1).Select(word => Path.Combine(_folder, word) is var file && File.Exists(file) ? file : word);
        using var output = new StringWriter();
        using var error = new StringWriter();
        using var input = new MemoryStream("yes\n"u8.ToArray());
        var around = new Surroundings(output, TextWriter.Synchronized(error), TimeProvider.System, false, false, _ => null)
        {
            Input = input,
            Machines = _ => this,
        };
        var code = await CommandRun.Invoke([.. words], around);
        return new ProcessResult(code, output.ToString(), error.ToString());
    }

    public Task<HostSession> Open(MachineSpec machine, CancellationToken ct) => Answering.TryGetValue(machine.Name, out var connect)
        ? connect()
        : throw SshErrors.ConnectionLost(machine.Name, $"ssh: connect to host {machine.Address} port 22: Connection refused");

    public ApiLink Link(ClusterSpec spec, ClusterConnection connection, TimeProvider time, string? except = null) =>
        throw new NotSupportedException("these machines run no kube-apiserver");

    public IProgramSource Programs(ProgramFinder finder) => ProgramSource!;
}
