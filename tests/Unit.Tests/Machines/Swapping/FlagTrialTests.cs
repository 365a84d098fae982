using System.Text;
using Daytwo.Agent.Machines.Components;
using Daytwo.Agent.Machines.Programs;
using Daytwo.AgentApi.State;

namespace Daytwo.Unit.Tests.Machines.Swapping;

public sealed class FlagTrialTests : IDisposable
{
    private readonly TestMachine _machine = new();

    [Theory]
    [InlineData("--a 1 --b --feature-gates=A=true", "--a 1 --b --feature-gates=A=true")]
    [InlineData("--b --feature-gates=B=true", "--b=true --feature-gates=B=true")]
    [InlineData("--b $(cat /etc/flags)", "--a 1 --b --feature-gates=A=true")]
    public void Flags_that_were_taken_out_of_the_unit_do_not_count(string unit, string expected) =>
        Assert.Equal(expected.Split(' '), FlagTrial.StillIn(unit.Split(' '), ["--a", "1", "--b", "--feature-gates=A=true"]));

    [Theory]
    [InlineData("--a", "--a")]
    [InlineData("--a --emulated-version=1.35", "--emulated-version=1.35 --a")]
    public void Emulation_counts_only_where_the_owner_wrote_it(string unit, string expected) => Assert.Equal(
        expected.Split(' '),
        FlagTrial.WithoutEmulation(unit.Split(' '), ["--emulated-version=1.35", "--emulation-forward-compatible=true", "--a"]));

    [Theory]
    [InlineData("/system.slice/etcd.service", 0, "etcd failed (1): unknown flag: --old; etcd failed (1): unknown flag: --older=true")]
    // Their flags may name files that only root reads, and the program would say what is in them.
    [InlineData("/system.slice/etcd.service", 998, null)]
    [InlineData("/kubepods.slice/cri-containerd-1.scope", 0, null)]
    [InlineData("/user.slice/user-1000.slice/session-1.scope", 0, null)]
    public async Task Only_flags_that_root_gave_are_tried(string group, int user, string? objection)
    {
        using var program = new MemoryStream(Encoding.ASCII.GetBytes("#!/bin/sh\n[ $1 = --version ] && exit\necho \"unknown flag: $1\" >&2\nexit 1\n"));
        var digest = await new ProgramStore(_machine.Files).Add(null, program, CancellationToken.None);
        _machine.Run(7, group, user, "/usr/bin/etcd", "--old", "--older");

        Assert.Equal(objection, await FlagTrial.Run(_machine.Files, _machine.Services, new WantedProgram("etcd", digest), CancellationToken.None));
    }

    public void Dispose() => _machine.Dispose();
}
