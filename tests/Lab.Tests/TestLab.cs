using Daytwo.Agent.Machines.Commands;
using Daytwo.Agent.Procedures.Protocol;
using Daytwo.Agent.Procedures.Ssh;
using Daytwo.Downloads;
using Daytwo.Waiting;

// Two labs at a time are what a machine with two processors can run.
[assembly: Xunit.v3.Parallelization(MaxThreads = 2)]
[assembly: AssemblyFixture(typeof(Daytwo.Lab.Tests.TestLab))]

namespace Daytwo.Lab.Tests;

/// <summary>A lab with six machines, which the tests share. Where there cannot be one, they are skipped and say why.</summary>
public class TestLab : IAsyncDisposable
{
    /// <summary>The tests that share the lab with six machines.</summary>
    internal const string ForAll = "one lab for all";

    /// <summary>The tests that use that lab after all others have ended.</summary>
    internal const string Quiet = "that lab alone";

    /// <summary>The tests that make small labs for themselves.</summary>
    internal const string OfTheirOwn = "labs of their own";

    /// <summary>Another name lets two runs go beside each other.</summary>
    private static readonly string Shared = Environment.GetEnvironmentVariable("DAYTWO_TEST_LAB") ?? "test";

    /// <summary>The name for a lab that a test builds by itself. A run has one of them at a time.</summary>
    internal static readonly string SelfBuilt = Shared + "self";

    /// <summary>The tests hold for every release that Daytwo works with.</summary>
    internal static readonly string Release = Environment.GetEnvironmentVariable("DAYTWO_TEST_KUBERNETES") ?? ProgramCatalog.Kubernetes;

    /// <summary>Between two runs of kubectl in a loop, which would otherwise take a processor from the machines.</summary>
    internal static readonly TimeSpan Breath = TimeSpan.FromMilliseconds(500);

    private static readonly TimeSpan LongestPause = TimeSpan.FromSeconds(3);

    private static readonly string[] Needed =
        ["etcd", "kube-apiserver", "kubelet", "kube-proxy", "kubectl", "containerd", "coredns", "versitygw"];

    private readonly Lazy<Task<ProcessResult>> _up;

    public TestLab()
        : this("")
    {
    }

    /// <param name="purpose">Ends the name of a lab that is not for all tests.</param>
    /// <param name="options">Of <c>daytwo lab up</c>.</param>
    protected internal TestLab(string purpose, params string[] options)
    {
        Name = Shared + purpose;
        _up = new Lazy<Task<ProcessResult>>(() => Up(options));
    }

    internal string Name { get; }

    /// <summary>The binary that builds the lab, and that its machines then run.</summary>
    internal string Builder { get; init; } = DaytwoProgram.Executable;

    /// <summary>Why there is no lab; null when there is one.</summary>
    private static string? Obstacle { get; } = Find();

    public async ValueTask DisposeAsync()
    {
        GC.SuppressFinalize(this);
        if (_up.IsValueCreated && Environment.GetEnvironmentVariable("DAYTWO_KEEP_LAB") != "1")
        {
            await Down(Name);
        }
    }

    /// <summary>Skips a test where a lab cannot run.</summary>
    public static void Require() => Assert.SkipWhen(Obstacle is not null, $"a lab cannot run here: {Obstacle}");

    /// <summary>
    /// Starts the lab for the first test that needs it. Skips the test where a lab cannot run, and fails it when it did not come up.
    /// </summary>
    internal async Task RequireUp()
    {
        Require();
        (await _up.Value).Good();
    }

    /// <summary>Runs <c>daytwo lab</c> for this lab.</summary>
    internal Task<ProcessResult> Lab(string command, params string[] words) => DaytwoProgram.Run(["lab", command, "--name", Name, .. words]);

    /// <summary>Runs the program as the lab's administrator.</summary>
    internal Task<ProcessResult> Daytwo(params string[] words) =>
        DaytwoProgram.Run(new Dictionary<string, string> { ["KUBECONFIG"] = File("kubeconfig") }, words);

    /// <summary>Runs the program inside the lab's network, where its EC2 is.</summary>
    internal Task<ProcessResult> Inside(params string[] words) => RunInside(DaytwoProgram.Executable, words);

    /// <summary>Runs kubectl inside the lab's network, where other clusters than the lab's are.</summary>
    internal Task<ProcessResult> KubectlInside(params string[] words) =>
        RunInside(Programs.Require("kubectl").Path, words);

    /// <summary>A file that the lab keeps for its user.</summary>
    internal string File(string name) => $"/var/lib/daytwo-lab/{Name}/{name}";

    internal Task<ProcessResult> Kubectl(params string[] words) => DaytwoProgram.Run(
        Programs.Require("kubectl").Path,
        new Dictionary<string, string> { ["KUBECONFIG"] = File("kubeconfig") },
        null,
        words);

    internal async Task Apply(string yaml)
    {
        await System.IO.File.WriteAllTextAsync(File("applied.yaml"), yaml);
        (await Kubectl("apply", "-f", File("applied.yaml"))).Good();
    }

    /// <summary>Waits until fields of an object, as a JSONPath template prints them, are right.</summary>
    internal Task<string> Until(string what, string template, Func<string, bool> right, int minutes = 4) =>
        Until(() => Kubectl("get", what, "-o", "jsonpath=" + template), right, TimeSpan.FromMinutes(minutes));

    /// <summary>Waits until all six machines have reported.</summary>
    internal Task AwaitAgents() => Until("hosts", "{.items[*].status.reportedAt}", reports => reports.Split(' ').Length == 6, minutes: 6);

    internal async Task<string> Ssh(string machine, string command, string? input = null) => (await DaytwoProgram.Run(
        "ssh", new Dictionary<string, string>(), input, "-F", File("ssh_config"), machine, command)).Good();

    /// <summary>The processes of a program on all machines, as the host sees them.</summary>
    internal IEnumerable<(int Id, string[] Words)> Processes(string program) => ProcessTable.Read()
        .Where(process => process.Words is [var binary, ..] && Path.GetFileName(binary) == program)
        .Where(process => ProcessTable.Text($"/proc/{process.Id}/cgroup").Contains($"/daytwo-{Name}-", StringComparison.Ordinal));

    /// <summary>A machine dies with its disk, and <c>cluster replace</c> sets up a new one.</summary>
    internal async Task LoseAndReplace(string machine)
    {
        (await Lab("cut-power", machine)).Good();
        (await DaytwoProgram.Run("umount", new Dictionary<string, string>(), null, File($"machines/{machine}/root"))).Good();
        Directory.Delete(File("machines/" + machine), recursive: true);
        (await Lab("up", "--bare")).Good();

        var replaced = await Daytwo("cluster", "replace", machine, "-f", File("cluster.yaml"));
        TestContext.Current.SendDiagnosticMessage(replaced.Error);
        replaced.Good();
    }

    /// <summary>A connection to a machine's agent, as other commands make it.</summary>
    internal Task<HostSession> Connect(string machine) => new SshConnection(DaytwoProgram.Executable).Open(
        new SshTarget(machine, machine) { User = "root", Configuration = File("ssh_config") }, CancellationToken.None);

    /// <summary>Asks until the answer is right.</summary>
    internal static async Task<string> Until(Func<Task<ProcessResult>> ask, Func<string, bool> right, TimeSpan limit)
    {
        var poll = new Poll(TimeProvider.System, Breath, limit) { LongestInterval = LongestPause };
        var answer = await poll.Until(ask, IsRight, CancellationToken.None);
        Assert.True(IsRight(answer), $"not within {limit.TotalSeconds:0} s: {answer.Output}{answer.Error}");
        return answer.Output;

        bool IsRight(ProcessResult result) => result.Code == 0 && right(result.Output);
    }

    /// <summary>A program that takes the flags of any other, and then does something else.</summary>
    internal static byte[] BrokenProgram(string script) =>
        System.Text.Encoding.ASCII.GetBytes($"#!/bin/sh\nfor word; do [ \"$word\" = --version ] && exit; done\n{script}\n");

    /// <summary>Removes a lab if it exists.</summary>
    internal static async Task Down(string name)
    {
        if (Directory.Exists("/var/lib/daytwo-lab/" + name))
        {
            (await DaytwoProgram.Run("lab", "down", "--name", name)).Good();
        }
    }

    private Task<ProcessResult> RunInside(string program, string[] words) => DaytwoProgram.Run(
        "nsenter",
        new Dictionary<string, string> { ["AWS_ACCESS_KEY_ID"] = "lab", ["AWS_SECRET_ACCESS_KEY"] = "lab" },
        null,
        [$"--net=/run/netns/daytwo-{Name}", program, .. words]);

    private async Task<ProcessResult> Up(string[] options)
    {
        await Down(Name);
        string[] release = options.Contains("--kubernetes") ? [] : ["--kubernetes", Release];
        string[] words = ["lab", "up", "--name", Name, .. release, .. options];
        var up = await DaytwoProgram.Run(Builder, new Dictionary<string, string>(), null, words);
        if (up.Code == 0 && options.Length == 0)
        {
            // The operator creates the Hosts once its pod runs, and any test may be the first.
            await AwaitAgents();
        }

        return up;
    }

    private static string? Find()
    {
        if (!Environment.IsPrivilegedProcess)
        {
            return "it needs root";
        }

        if (Environment.GetEnvironmentVariable("DAYTWO_PROGRAM") is null)
        {
            return "DAYTWO_PROGRAM does not name the published binary, as './test lab' does";
        }

        if (!System.IO.File.Exists("/usr/bin/systemd-nspawn") || !System.IO.File.Exists("/usr/sbin/debootstrap"))
        {
            return "systemd-nspawn and debootstrap are not installed";
        }

        var missing = Needed.Where(program => Programs.Catalog.FindVersion(program, null) is null).ToArray();
        return missing.Length == 0 ? null : $"{string.Join(", ", missing)} not found";
    }
}

/// <summary>
/// An apiserver that waits for a processor looks like one that has failed, so tests that tell the two apart have the machine to themselves.
/// </summary>
[CollectionDefinition(TestLab.Quiet, DisableParallelization = true)]
public sealed class QuietLab;
