using Daytwo.Runtime.Machines;

namespace Daytwo.Unit.Tests.Runtime.Support;

internal static class Ticks
{
    public static Tick Seconds(double seconds) => new(TimeSpan.FromSeconds(seconds));
}
