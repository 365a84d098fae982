namespace Daytwo.Simulation.Stories;

/// <summary>Cuts a story down to the steps without which its judge is content.</summary>
/// <param name="play">Plays a shorter story.</param>
internal sealed class Shrinker(Story story, Outcome outcome, Func<Story, Task<Outcome>> play)
{
    private const int MostRuns = 80;

    private int _runs;

    public Story Story { get; private set; } = story;

    public Outcome Outcome { get; private set; } = outcome;

    public async Task Run()
    {
        var taken = Outcome.Outline.Count(line => line.Contains(" step: ", StringComparison.Ordinal));
        await Try(Story with { Steps = [.. Story.Steps.Take(taken)] });
        for (var length = Math.Max(1, Story.Steps.Count / 2); length > 0; length /= 2)
        {
            for (var end = Story.Steps.Count; end > 0; end = Math.Min(end - length, Story.Steps.Count))
            {
                await Try(Without(Math.Max(0, end - length), end));
            }
        }

        foreach (var index in Enumerable.Range(0, Story.Steps.Count).Where(index => Story.Steps[index].Pause > 300))
        {
            await Try(Story with { Steps = [.. Story.Steps.Select((step, at) => at == index ? step with { Pause = 60 } : step)] });
        }
    }

    /// <summary>The other steps keep their times, since the order of events often depends on them.</summary>
    private Story Without(int start, int end)
    {
        var pause = start == 0 ? 0 : Story.Steps.Take(start..end).Sum(step => step.Pause);
        var later = Story.Steps.Skip(end).Select((step, index) => index == 0 ? step with { Pause = step.Pause + pause } : step);
        return Story with { Steps = [.. Story.Steps.Take(start), .. later] };
    }

    private async Task Try(Story shorter)
    {
        if (_runs++ < MostRuns && await play(shorter) is var tried && tried.Finding?.Rule == Outcome.Finding!.Rule)
        {
            (Story, Outcome) = (shorter, tried);
        }
    }
}
