using System.Diagnostics;
using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Machines.Services;

namespace Daytwo.Unit.Tests.Machines.Services;

public sealed class ApiShutdownTests : IDisposable
{
    private readonly HurriedClock _time = new();
    private readonly Process _server = Process.Start("sleep", "600");
    private readonly TestMachine _machine = new();

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    public void Dispose()
    {
        _server.Kill();
        _server.Dispose();
        _machine.Dispose();
    }

    [Fact]
    public async Task Server_that_waits_for_its_watches_is_killed()
    {
        await ApiShutdown.Hurry(() => _server.WaitForExitAsync(Ct), () => Task.FromResult<int?>(_server.Id), _time, Ct);

        Assert.Equal(128 + 9, _server.ExitCode);
    }

    [Fact]
    public async Task Successor_that_starts_slowly_is_left_alone()
    {
        var (started, asked) = (new TaskCompletionSource(), 0);

        await ApiShutdown.Hurry(() => started.Task, MainProcess, _time, Ct);

        Assert.False(_server.WaitForExit(TimeSpan.FromMilliseconds(50)));

        Task<int?> MainProcess()
        {
            if (++asked == 1)
            {
                return Task.FromResult<int?>(int.MaxValue);
            }

            started.SetResult();
            return Task.FromResult<int?>(_server.Id);
        }
    }

    [Fact]
    public async Task Server_is_killed_ten_seconds_after_it_has_closed_its_port_although_a_relay_has_taken_it()
    {
        Listen(inode: 1);
        // A proxy on 127.0.0.1 keeps the same port.
        _machine.Write("/proc/net/tcp", "heading\n 0: 0100007F:192B 0000:0000 0A 00000000:00000000 00:00000000 00000000 0 0 9 1\n");
        var draining = Drain(() => _server.WaitForExitAsync(Ct));
        while (_time.GetElapsedTime(0) < TimeSpan.FromSeconds(30))
        {
            await Task.Yield();
        }

        Assert.False(_server.HasExited);
        var open = _time.GetTimestamp();
        Listen(inode: 2);
        await draining;

        Assert.Equal(128 + 9, _server.ExitCode);
        Assert.InRange(_time.GetElapsedTime(open), TimeSpan.FromSeconds(10), TimeSpan.MaxValue);
    }

    [Theory]
    [InlineData("shutdown-watch-termination-grace-period", "2m")]
    [InlineData("secure-port", "8443")]
    public void Server_that_ends_its_watches_or_whose_port_is_not_seen_gets_all_its_time(string flag, string value)
    {
        Listen(inode: 1);
        var stopping = new TaskCompletionSource().Task;

        Assert.Same(stopping, Drain(() => stopping, new() { [flag] = value }));
    }

    private Task Drain(Func<Task> stop, Dictionary<string, string>? flags = null) =>
        ApiShutdown.Drain(stop, () => Task.FromResult<int?>(_server.Id), flags, _machine.Files, _time, Ct);

    private void Listen(int inode) => _machine.Files.Write(
        "/proc/net/tcp6",
        $"heading\n 0: 0000:192B 0000:0000 0A 00000000:00000000 00:00000000 00000000 0 0 {inode} 1\n",
        MachineFiles.Public);
}
