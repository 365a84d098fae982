using System.Runtime.InteropServices;
using Daytwo.Cli.CommandLine;

namespace Daytwo.Unit.Tests.Cli.CommandLine;

public sealed class InterruptionTests
{
    [Theory]
    [InlineData(PosixSignal.SIGINT, 0, true)]
    [InlineData(PosixSignal.SIGTERM, 0, false)]
    [InlineData(PosixSignal.SIGHUP, 3, false)]
    [InlineData(PosixSignal.SIGTERM, 3, true)]
    public void Second_signal_stops_the_cleanup_only_if_somebody_insists(PosixSignal signal, int secondsLater, bool stops)
    {
        var time = new FakeTimeProvider();
        using var interruption = new Interruption(time);

        interruption.Stop(new PosixSignalContext(signal));
        time.Advance(TimeSpan.FromSeconds(secondsLater));
        interruption.Stop(new PosixSignalContext(signal));

        Assert.Equal((true, stops), (interruption.Asked.IsCancellationRequested, interruption.PatienceOver.IsCompleted));
    }
}
