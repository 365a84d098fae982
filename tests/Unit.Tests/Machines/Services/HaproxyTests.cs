using System.Net.Sockets;
using Daytwo.Agent.Machines.Processes;
using Daytwo.Agent.Procedures.Services;
using Daytwo.Unit.Tests.Machines.Support;

namespace Daytwo.Unit.Tests.Machines.Services;

public sealed class HaproxyTests : IDisposable
{
    private readonly HandBuiltMachine _machine = new();

    public void Dispose() => _machine.Dispose();

    [Theory]
    [InlineData("-Ws -f /a.cfg -p /pid -f /gone.cfg", 0, "haproxy -c -f /a.cfg -f /gone.cfg")]
    [InlineData("-f /a.cfg", 99, ""), InlineData("-Ws", 0, ""), InlineData("-f /a.cfg -f b.cfg", 0, "")]
    [InlineData("-f /opt", 0, ""), InlineData("-f /variables.cfg", 0, "")]
    public async Task Configuration_is_tried_only_if_root_reads_it_as_the_unit_does(string flags, int user, string ran)
    {
        _machine.SetUp("haproxy");
        _machine.Test.Run(10, "/system.slice/haproxy.service", user, ["/opt/bin/haproxy", .. flags.Split(' ')]);
        _machine.Write("/a.cfg", "global");
        _machine.Write("/variables.cfg", "bind $ADDRESS");
        _machine.Programs.Answer = _ => (1, "", "refused");

        var obstacle = await HaproxyTrial.Obstacle(ClusterProcesses.ServiceOf("haproxy", _machine.Files)!, _machine.Files, default);

        Assert.Equal((ran, ran != ""), (string.Concat(_machine.Programs.Ran), obstacle is not null));
    }

    [Fact]
    public void Unreached_are_the_apiservers_that_are_down_outside_of_the_closed_backend()
    {
        string[] lines =
        [
            "1", "a line of five words", "3 short 1 c5 10.0.0.5 2", Line("api", "c0", 2, 6443), Line("api", "c1", 0, 6443),
            Line("other", "c1", 0, 6443), Line("closed", "c2", 0, 6443), Line("web", "w0", 0, 443),
        ];

        Assert.Equal(["c1"], HaproxyMaster.Unreached(string.Join('\n', lines)));
        Assert.Equal(
            [new("short", "c5", false, null), new("api", "c0", false, "6443")], HaproxyMaster.Servers(string.Join('\n', lines[..4])));

        static string Line(string backend, string name, int state, int port) =>
            $"3 {backend} 1 {name} 10.0.0.1 {state} 0 1 1 9 6 3 4 6 0 0 0 - {port} -";
    }

    [Fact]
    public async Task Master_gets_one_line_at_its_socket()
    {
        _machine.Programs.Socket = (path, request, _) => Task.FromResult($"{path} {request}");

        Assert.Equal(
            _machine.Files.Locate("/run/haproxy-master.sock") + " show\n", await HaproxyMaster.Ask(_machine.Machine, "show", default));
    }

    [Fact]
    public async Task Master_that_fails_or_hangs_says_nothing_but_a_cancelled_caller_is_told()
    {
        foreach (var failure in new Exception[] { new SocketException(), new IOException() })
        {
            _machine.Programs.Socket = (_, _, _) => throw failure;
            Assert.Empty(await HaproxyMaster.Ask(_machine.Machine, "show", default));
        }

        _machine.Programs.Socket = (_, _, ct) => new TaskCompletionSource<string>().Task.WaitAsync(ct);

        Assert.Empty(await HaproxyMaster.Ask(_machine.Machine, "show", default));
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => HaproxyMaster.Ask(_machine.Machine, "show", new(canceled: true)));
    }
}
