using Daytwo.Simulation.Accidents;
using Daytwo.Simulation.Cloud;
using Daytwo.Simulation.Judges;
using Daytwo.Simulation.Machines;
using Daytwo.Simulation.People;
using Daytwo.Simulation.Scheduling;

namespace Daytwo.Simulation.Stories;

/// <summary>What an <see cref="Outcome"/> keeps of a <see cref="TakenStep"/>, which would hold on to the whole world.</summary>
internal sealed record NotedStep(string Text, bool IsOnMachine);

/// <param name="Finding">Null if all judges were content.</param>
/// <param name="Passed">The virtual time, without jumps.</param>
internal sealed record Outcome(Finding? Finding, TimeSpan Passed, IReadOnlyList<string> Outline)
{
    public Tally Tally { get; init; } = new();

    /// <summary>The steps of all processes since 'at-step', until the accidents end.</summary>
    public IReadOnlyList<NotedStep> Steps { get; init; } = [];

    public bool IsAsIn(Story story) => Finding?.Rule == story.Broken;
}

/// <summary>Plays one story: builds the cluster, takes the steps, ends the accidents, and sees whether all comes right.</summary>
internal sealed class Run(World world, Story story)
{
    private readonly Process _narrator = new(world, null, "story");
    private readonly Person _person = new(world);
    private readonly Mishaps _mishaps = new(world);
    private readonly List<NotedStep> _taken = [];

    public static async Task<Outcome> Play(Story story, TextWriter log)
    {
        using var world = new World(story.Shape, log);
        var ended = new TaskCompletionSource();
        var run = new Run(world, story);
        run._narrator.Start(async () =>
        {
            await run.Tell();
            ended.SetResult();
        });
        await world.Scheduler.Drive(Task.WhenAny(ended.Task, world.Failed));
        var finding = world.Failed.IsCompleted ? await world.Failed : null;
        return new Outcome(finding, world.Scheduler.Now, [.. world.Journal.Outline]) { Tally = world.Tally, Steps = run._taken };
    }

    private async Task Tell()
    {
        if (world.HasPool)
        {
            world.Ec2.Process.Start(new Instances(world).Follow);
        }

        await new Installation(world, _person).Build();
        var truth = new Truth(world);
        var deadlines = new Deadlines(world, truth);
        var status = new StatusJudge(world, _person, truth, deadlines);
        var (results, fulfilment) = (new ResultJudge(world, _person), new Fulfilment(world));
        _person.Judge = results.ExpectationOf;
        _ = new OrderJudge(world, truth);
        _ = new CourseJudge(world);
        _ = new PodJudge(world, truth);
        _ = new LocalDataJudge(world, _person);
        world.Safety.Begin(_person);
        var standIn = new StandIn(world, _person);
        _narrator.Start(truth.Watch);
        _narrator.Start(status.Watch);
        _narrator.Start(new ReadyJudge(world, truth, deadlines).Watch);
        foreach (var step in story.Steps)
        {
            await _narrator.Sleep(step.Pause);
            world.Journal.Tell("step", step.Text);
            if (step.Text.StartsWith("at-step ", StringComparison.Ordinal))
            {
                world.Crashes.Stepping += NoteStep;
            }

            var text = step.Text == Step.End ? null : Resolved(step.Text);
            if (text?.Split(' ', 2) is [StandIn.Word, var offence])
            {
                standIn.Commit(offence);
            }
            else if (text is not null && !_mishaps.TryCause(text.Split(' ')))
            {
                _narrator.Start(() => _person.Do(text));
            }
        }

        // What the last step does to 'status' takes minutes to show.
        await _narrator.Sleep(TimeSpan.FromMinutes(story.Steps is [] or [.., { Text: Step.End }] ? 0 : 5));
        world.Crashes.Stepping -= NoteStep;
        await _mishaps.End();
        await new Recovery(world, _person, truth, fulfilment).Follow();

        void NoteStep(TakenStep step) => _taken.Add(new NotedStep($"{step.Process} {step.What}", step.Machine is not null));
    }

    /// <returns>Null if the step is about a worker of the pool, and there is none.</returns>
    private string? Resolved(string step)
    {
        if (world.Computers.FirstOrDefault(one => one is { Instance: not null, Service: not Service.Retired }) is { } oldest)
        {
            return step.Replace(Step.Pooled, oldest.Name, StringComparison.Ordinal);
        }

        return step.Contains(Step.Pooled, StringComparison.Ordinal) ? null : step;
    }
}
