using System.Diagnostics;
using Daytwo.Hosts.Services;
using Daytwo.Hosts.Tests.Support;

namespace Daytwo.Hosts.Tests.Services;

public sealed class ApiShutdownTests : IDisposable
{
    private readonly HurriedClock _time = new();
    private readonly Process _server = Process.Start("sleep", "600");

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    public void Dispose()
    {
        _server.Kill();
        _server.Dispose();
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
}
