namespace Daytwo.Lab.Tests.Trials;

/// <summary>The trial of a release in a lab, judged by the processes that run on its machines.</summary>
/// <param name="name">Of the lab.</param>
internal sealed class TrialScene(string name, string from, string to, params string[] controllers)
{
    private int _hours;

    public string Kubeconfig => $"/var/lib/daytwo-lab/{name}/kubeconfig";

    public static void Say(string text) => TestContext.Current.TestOutputHelper!.WriteLine($"{DateTime.UtcNow:T} {text}");

    public Task<ProcessResult> Daytwo(params string[] words) => Run(DaytwoProgram.Executable, null, words);

    public Task<string> Kubectl(params string[] words) => TestLab.Until(() => RunKubectl(null, words), _ => true, TimeSpan.FromMinutes(1));

    /// <summary>Each time with another spec, which begins a new trial.</summary>
    public Task Apply(string more = "")
    {
        // Hand-built clusters have no EtcdBackup.
        var spec = $"version: {to}, trial: {++_hours}h, acknowledge: [Backup]{more}";
        var yaml = $"apiVersion: daytwo.dev/v1alpha1\nkind: NodeUpgrade\nmetadata: {{name: next}}\nspec: {{{spec}}}";
        return TestLab.Until(() => RunKubectl(yaml, "apply", "-f", "-"), _ => true, TimeSpan.FromMinutes(2));
    }

    public async Task Begin(string more = "")
    {
        // Until the operator has made the Hosts of a new lab, an upgrade is stalled.
        await TestLab.Until(() => RunKubectl(null, "get", "hosts", "-o", "name"), names => names != "", TimeSpan.FromMinutes(3));
        await Apply(more);
        await Await("Trial");
    }

    /// <summary>Waits for a phase, and compares the processes of the control plane with it.</summary>
    public async Task Await(string phase)
    {
        const string Fields = "jsonpath={.metadata.generation}|{.status.observedGeneration}|{.status.phase}|"
            + "{.status.conditions[?(@.type=='Stalled')].status}|{.status.conditions[*].message}";
        var status = await TestLab.Until(
            () => RunKubectl(null, "get", "nodeupgrade/next", "-o", Fields),
            text => text.Split('|') is [var spec, var seen, var now, var stalled, ..] && spec == seen && (now == phase || stalled != ""),
            TimeSpan.FromMinutes(15));
        Say(status);
        Assert.True(status.Split('|')[2] == phase, status);
        await AssertRunning(phase switch { "Trial" => $"{to} --emulated-version={from[1..5]}", "Undone" => from, _ => to });
        var kubelets = await Kubectl("get", "nodes", "-o", "jsonpath={.items[*].status.nodeInfo.kubeletVersion}");
        Assert.Equal([phase == "Complete" ? to : from], kubelets.Split(' ').Distinct());
    }

    public async Task AssertRunning(string expected)
    {
        const string Script = """
            for name in kube-apiserver kube-controller-manager kube-scheduler; do
              id=$(pgrep --oldest --full "^[^ ]*/$name ")
              echo $( (exec -a $name /proc/$id/exe --version) | cut -d' ' -f2) $(tr '\0' '\n' < /proc/$id/cmdline | grep emulated-version)
            done | sort -u
            """;
        foreach (var machine in controllers)
        {
            await TestLab.Until(() => Ssh(machine, Script), running => running.Trim() == expected, TimeSpan.FromSeconds(40));
        }
    }

    /// <summary>Trial, undo, trial, commit.</summary>
    /// <returns>The writes that have failed.</returns>
    public async Task<string[]> GoThereAndBackAndThere()
    {
        const string Units = "find /etc/systemd/system /etc/default -type f -exec sha256sum {} + -o -print | sort";
        var units = (await Ssh(controllers[0], Units)).Good();
        await using var writer = new KindWriter(Kubeconfig);
        await writer.Start(Kubectl);

        await Begin();
        Assert.Contains($"{to} is on trial until", (await Daytwo("status")).Output, StringComparison.Ordinal);
        var begun = TimeProvider.System.GetTimestamp();
        (await Daytwo("upgrade", "undo")).Good();
        Say($"the undo took {TimeProvider.System.GetElapsedTime(begun).TotalSeconds:0} s");
        await Await("Undone");
        await writer.AssertAllIsReadable();
        Assert.Equal(units, (await Ssh(controllers[0], Units)).Good());

        await Begin();
        (await Daytwo("upgrade", "commit")).Good();
        await Await("Complete");
        await writer.AssertAllIsReadable();
        Assert.Equal(units, (await Ssh(controllers[0], Units)).Good());
        Assert.Contains("--with-versions", (await Daytwo("upgrade", "undo")).Error, StringComparison.Ordinal);
        return [.. writer.Failures];
    }

    public Task<ProcessResult> Ssh(string machine, string script) =>
        Run("ssh", script, "-F", $"/var/lib/daytwo-lab/{name}/ssh_config", machine, "bash");

    private Task<ProcessResult> RunKubectl(string? input, params string[] words) =>
        Run(Programs.Require("kubectl").Path, input, words);

    private Task<ProcessResult> Run(string program, string? input, params string[] words) =>
        DaytwoProgram.Run(program, new Dictionary<string, string> { ["KUBECONFIG"] = Kubeconfig }, input, words);
}
