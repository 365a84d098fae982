namespace Daytwo.Simulation.Stories;

/// <summary>Draws the steps of a cluster with a kit: machines are lost, and the commands that rebuild them crash at any step.</summary>
internal sealed class Losses(Random random, Shape shape)
{
    private static readonly int[] Pauses = [1, 3, 10, 20, 20, 40, 60];

    /// <summary>The steps of the present loss that are still to come.</summary>
    private readonly Queue<Step> _planned = [];

    /// <param name="usual">Draws a step as for any cluster.</param>
    public Step Next(Func<Step> usual)
    {
        if (random.OneIn(4))
        {
            return usual() with { Pause = random.Pick(Pauses) };
        }

        if (_planned.Count == 0)
        {
            Plan();
        }

        return _planned.Dequeue();
    }

    private void Plan()
    {
        var machine = random.OneIn(4) ? shape.Balancer : random.Pick(shape.Controllers);
        var isTotal = random.OneIn(3) || (shape.Controllers.Length == 1 && machine != shape.Balancer);
        var command = isTotal ? "daytwo restore apply --kit --yes" : $"daytwo cluster replace {machine} --kit --yes";
        // More than either takes, so that the last steps are hit, too.
        var (orders, changes) = isTotal ? (shape.Controllers.Length * 50, 50) : (60, 30);
        Add(60, isTotal ? "lose-control-plane" : $"lose-disk {machine}");
        if (random.OneIn(4))
        {
            // 'status' advises it for a machine without an agent.
            Add(random.Pick(Pauses), "daytwo install");
        }

        for (var crashes = random.Next(2, 6); crashes > 0; crashes--)
        {
            if (random.OneIn(2))
            {
                Add(random.Pick(Pauses), $"{random.Pick("interrupt", "kill")} {random.Next(orders)} {command}");
                continue;
            }

            Add(random.Pick(Pauses), $"{random.Pick("crash-agent", "power-cut")} {machine} {random.Next(changes)}");
            Add(0, command);
        }

        Add(40, command);
        if (isTotal)
        {
            Add(90, "daytwo resume --yes");
        }
    }

    private void Add(int pause, string text) => _planned.Enqueue(new Step(pause, text));
}
