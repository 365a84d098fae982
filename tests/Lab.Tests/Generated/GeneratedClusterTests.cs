using Daytwo.HandBuilt.Labs;

namespace Daytwo.Lab.Tests.Generated;

/// <summary>The named clusters of <c>tests/HandBuilt</c>, each from adoption to the removal of Daytwo.</summary>
/// <remarks><c>DAYTWO_TEST_JOBS=restore,upgrade</c> runs only these jobs, in a lab that was kept.</remarks>
[Trait("tier", "long")]
public sealed class GeneratedClusterTests
{
    [Fact]
    public Task Every_job_works_on_ansible() => Run("ansible");

    [Fact]
    public Task Every_job_works_on_tiered() => Run("tiered");

    [Fact]
    public Task Every_job_works_on_packaged() => Run("packaged");

    private static async Task Run(string name)
    {
        TestLab.Require();
        var assets = Environment.GetEnvironmentVariable("DAYTWO_ASSETS");
        Assert.SkipWhen(assets is null, "DAYTWO_ASSETS does not name the folder with real programs");
        var lab = new BuiltLab(name, DaytwoProgram.Executable, assets) { Name = TestLab.SelfBuilt };
        var only = Environment.GetEnvironmentVariable("DAYTWO_TEST_JOBS")?.Split(',');
        if (only is null)
        {
            await TestLab.Down(lab.Name);
            await new Installer(lab, Say).Run();
        }

        var owner = new Owner(lab);
        foreach (var (job, work) in Jobs(lab, owner).Where(one => only is null || only.Contains(one.Job)))
        {
            Say(job);
            if (job is "adopt" or "uninstall" || await new Remedies(lab, owner, Say).ClearTheWayFor(job))
            {
                await work();
                await owner.AwaitControllers("after-" + job);
            }
        }

        if (only is null)
        {
            await TestLab.Down(lab.Name);
        }

        void Say(string text) => TestContext.Current.SendDiagnosticMessage($"{DateTime.UtcNow:T} {name}: {text}");
    }

    /// <summary>By their names in <c>cluster check</c>. Pools are missing, because a bare lab has no EC2.</summary>
    private static (string Job, Func<Task> Work)[] Jobs(BuiltLab lab, Owner owner)
    {
        var (machines, data, keys) = (new MachineJobs(lab, owner), new DataJobs(lab, owner), new KeyJobs(lab, owner));
        return
        [
            ("adopt", machines.Adopt),
            ("agents", machines.Install),
            ("restart", machines.Restart),
            ("backup", data.Backup),
            ("defragmentation", data.Defragment),
            ("restore", data.Restore),
            ("drill", data.Drill),
            ("renewal", keys.Renew),
            ("rescue", keys.Rescue),
            ("upgrade", machines.Upgrade),
            ("encryption-key", keys.RotateEncryptionKey),
            ("service-account-key", keys.RotateServiceAccountKey),
            ("etcd-ca", keys.ReplaceEtcdAuthority),
            ("front-proxy-ca", keys.ReplaceFrontProxyAuthority),
            ("cluster-ca", keys.ReplaceClusterAuthority),
            ("webhooks", machines.ServeWebhooks),
            ("uninstall", machines.Uninstall),
        ];
    }
}
