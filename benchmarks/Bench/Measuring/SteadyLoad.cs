namespace Daytwo.Bench.Measuring;

/// <summary>Requests that start on time, however long earlier ones take.</summary>
internal static class SteadyLoad
{
    public static async Task Run(int perSecond, Func<Task> request, Task until, CancellationToken ct)
    {
        using var timer = new PeriodicTimer(TimeSpan.FromSeconds(1d / perSecond), TimeProvider.System);
        var requests = new List<Task> { until };
        while (!until.IsCompleted && await timer.WaitForNextTickAsync(ct))
        {
            requests.Add(request());
        }

        await Task.WhenAll(requests);
    }
}
