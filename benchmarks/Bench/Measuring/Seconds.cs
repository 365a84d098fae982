namespace Daytwo.Bench.Measuring;

/// <summary>How long something takes.</summary>
internal static class Seconds
{
    public static async Task<double> Of(Func<Task> work)
    {
        var begun = TimeProvider.System.GetTimestamp();
        await work();
        return TimeProvider.System.GetElapsedTime(begun).TotalSeconds;
    }
}
