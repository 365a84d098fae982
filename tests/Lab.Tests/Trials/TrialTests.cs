using Daytwo.HandBuilt.Labs;
using Daytwo.Lab.Tests.Generated;

namespace Daytwo.Lab.Tests.Trials;

[Collection(TestLab.OfTheirOwn), Trait("tier", "long")]
public sealed class TrialTests
{
    [Fact]
    public async Task Three_apiservers_go_back_and_forth_and_no_request_fails()
    {
        await using var lab = new TestLab("tri", "--workers", "1", "--kubernetes", "v1.36.3");
        await lab.RequireUp();

        var failures = await new TrialScene(lab.Name, "v1.36.3", "v1.37.1", "c0", "c1", "c2").GoThereAndBackAndThere();

        Assert.True(failures.Length == 0, string.Join('\n', failures));
    }

    [Fact]
    public async Task Generated_cluster_does_the_same_and_keeps_its_units()
    {
        TestLab.Require();
        var assets = Environment.GetEnvironmentVariable("DAYTWO_ASSETS");
        Assert.SkipWhen(assets is null, "DAYTWO_ASSETS does not name the folder with real programs");
        var lab = new BuiltLab("ansible", DaytwoProgram.Executable, assets) { Name = TestLab.SelfBuilt };
        await TestLab.Down(lab.Name);
        await new Installer(lab, TrialScene.Say).Run();
        var (jobs, remedies) = (new MachineJobs(lab, new Owner(lab)), new Remedies(lab, new Owner(lab), TrialScene.Say));
        await jobs.Adopt();
        await remedies.ClearTheWayFor("agents");
        await jobs.Install();
        await remedies.ClearTheWayFor("upgrade");
        var scene = new TrialScene(lab.Name, "v1.35.4", "v1.36.3", [.. lab.Cluster.Controllers.Select(server => server.SshAddress)]);

        var failures = await scene.GoThereAndBackAndThere();

        await TestLab.Down(lab.Name);
        Assert.True(failures.Length == 0, string.Join('\n', failures));
    }

    /// <summary>v1.36 does not start as v1.35 with this beta API, unless it also serves the stable one.</summary>
    [Fact]
    public async Task Only_apiserver_comes_back_without_the_API()
    {
        await using var lab = new TestLab("one", "--controllers", "1", "--workers", "1", "--kubernetes", "v1.35.4");
        var store = await LabStore.Start(lab, "{}");
        var (scene, spec) = (new TrialScene(lab.Name, "v1.35.4", "v1.36.3", "c0"), lab.File("cluster.yaml"));
        var written = await File.ReadAllTextAsync(spec);
        await ApplyFlags("v: '0'");
        await scene.Begin();

        await ApplyFlags("v: '1'");
        Assert.Contains("--v=1", await lab.Ssh("c0", "pgrep -a kube-apiserver"), StringComparison.Ordinal);
        (await lab.Daytwo("backup", "now", "--backup", "lab")).Good();
        (await store.Daytwo("restore", "apply", "--spec", spec, "--yes")).Good();
        await TestLab.Until(() => lab.Daytwo("resume", "--yes"), _ => true, TimeSpan.FromMinutes(2));
        await scene.Await("Trial");

        await lab.Ssh("c0", "systemctl stop kube-apiserver");
        (await lab.Daytwo("upgrade", "undo", "--spec", spec)).Good();
        await scene.Await("Undone");
        (await store.Daytwo("restore", "plan", "--spec", spec)).Good();

        await scene.Begin();
        await lab.Ssh("c0", "timeout 100 sh -c 'while pkill -9 -f \"^[^ ]*kube-apiserver --emulated\"; do sleep 6; done'");
        await scene.Await("Undone");
        Assert.Contains("kube-apiserver kept crashing", (await lab.Daytwo("status")).Output, StringComparison.Ordinal);

        async Task ApplyFlags(string more)
        {
            const string Beta = "feature-gates: MutatingAdmissionPolicy=true, runtime-config: admissionregistration.k8s.io/v1beta1=true";
            await File.WriteAllTextAsync(spec, written.Replace("\nflags:\n", $"\nflags:\n  kube-apiserver: {{{Beta}, {more}}}\n", StringComparison.Ordinal));
            (await lab.Daytwo("cluster", "apply", "-f", spec, "--kubeconfig", scene.Kubeconfig)).Good();
        }
    }

    [Fact]
    public async Task Power_cut_in_each_phase_is_survived()
    {
        await using var lab = new TestLab("cut", "--controllers", "1", "--workers", "1", "--kubernetes", "v1.36.3");
        await lab.RequireUp();
        var scene = new TrialScene(lab.Name, "v1.36.3", "v1.37.1", "c0");
        const string DropIn = "/etc/systemd/system/kube-apiserver.service.d/z~daytwo-trial.conf";

        await Task.WhenAll(scene.Apply(), CutWhen($"-e {DropIn}"));
        await scene.Await("Trial");
        await CutWhen($"-e {DropIn}");
        await scene.Await("Trial");
        await Task.WhenAll(scene.Daytwo("upgrade", "undo"), CutWhen($"! -e {DropIn}"));
        await scene.Await("Undone");
        await scene.Begin();
        await Task.WhenAll(scene.Daytwo("upgrade", "commit"), CutWhen($"! -e {DropIn}"));
        await scene.Await("Complete");

        async Task CutWhen(string condition)
        {
            await lab.Ssh("c0", $"timeout 400 sh -c 'until [ {condition} ]; do sleep 0.2; done'");
            (await lab.Lab("cut-power", "c0")).Good();
            (await lab.Lab("up", "--bare")).Good();
        }
    }
}
