using Daytwo.Bootstrap.Spec;
using Daytwo.Install;

namespace Daytwo.Unit.Tests.Cli.Install;

public sealed class AgentInstallerTests
{
    [Fact]
    public async Task Check_names_the_machine_whose_SELinux_would_not_start_the_agent()
    {
        using TestMachine lb = new("lb"), c0 = new("c0"), w0 = new("w0");
        var machines = new Dictionary<string, TestMachine> { ["lb"] = lb, ["c0"] = c0, ["w0"] = w0 };
        var spec = SpecReader.Read(
            "{name: lab, balancer: {name: lb, address: 10.0.0.5}, controllers: [{name: c0, address: 10.0.0.10}], workers: [{name: w0, address: 10.0.0.20}]}",
            "the spec");
        var installer = new AgentInstaller(spec, (machine, _) => machines[machine.Name].Connect(), TimeProvider.System, (_, _) => { });
        await installer.Check(TestContext.Current.CancellationToken);
        w0.Write("/etc/selinux/config", "");
        w0.Write("/sys/fs/selinux/enforce", "1");

        var refusal = await Assert.ThrowsAsync<InstallException>(() => installer.Check(TestContext.Current.CancellationToken));

        Assert.Matches("^w0: SELinux is enforcing.* semanage fcontext -a -t bin_t [^\n]*$", refusal.Message);
    }
}
