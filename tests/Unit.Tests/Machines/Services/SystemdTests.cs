using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Machines.Services;
using Daytwo.Agent.Machines.Units;

namespace Daytwo.Unit.Tests.Machines.Services;

public sealed class SystemdTests
{
    [Theory]
    [InlineData("MainPID=812\nUser=etcd\nActiveState=active\nUnitFileState=enabled", 812, false)]
    [InlineData("MainPID=0\nUser=\nActiveState=active\nUnitFileState=enabled", 0, true)]
    [InlineData("ActiveState=active\nUnitFileState=enabled", null, true)]
    public void State_of_a_service_has_its_main_process_and_user(string shown, int? main, bool isRoots) =>
        Assert.Equal(new ServiceState(Enabled: true, Active: true) { MainProcess = main, IsRoots = isRoots }, UnitProperties.Parse(shown));

    [Theory]
    [InlineData("not-found", true), InlineData("loaded", false), InlineData("masked", false), InlineData("bad-setting", false)]
    public void Unit_is_missing_only_if_systemd_finds_no_file(string state, bool isMissing) =>
        Assert.Equal(isMissing, UnitProperties.Parse($"LoadState={state}\nActiveState=inactive").IsMissing);

    [Theory]
    [InlineData("User=etcd\nGroup=pki\nSupplementaryGroups=a b", "User=etcd|Group=pki|SupplementaryGroups=a b")]
    [InlineData("User=root\nGroup=\nSupplementaryGroups=", "")]
    public void Program_beside_a_service_gets_its_user_and_groups(string shown, string expected)
    {
        var start = UnitProperties.ParseStart(
            $"ExecStart={{ path=/bin/etcd ; argv[]=/bin/etcd --name=a ; }}\n{shown}\n", new MachineFiles("/nowhere"));

        var arguments = Systemd.BesideArguments("drill.service", start, "/work");

        var identity = arguments.SkipWhile(word => word != "--property=WorkingDirectory=/work")
            .Skip(1).TakeWhile(word => word != "--nice=10");
        Assert.Equal(expected, string.Join('|', identity).Replace("--property=", "", StringComparison.Ordinal));
        Assert.Equal(["--", "/bin/etcd", "--name=a"], arguments[^3..]);
    }
}
