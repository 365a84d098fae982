namespace Daytwo.Soak.Verdicts;

/// <summary>Something that the checker saw not working.</summary>
/// <param name="Machine">Empty when it concerns the cluster.</param>
internal sealed record Fault(string Machine, string Part, string Problem)
{
    public string Subject => Machine == "" ? Part : $"{Part} on {Machine}";

    public override string ToString() => $"{Subject}: {Problem}";
}

/// <summary>One round of the checker over all parts.</summary>
internal sealed record Look(DateTimeOffset Begun, DateTimeOffset Ended, IReadOnlyList<Fault> Faults);

/// <summary>One run of <c>daytwo status -o json</c>.</summary>
/// <param name="Good">Null when it printed no such field.</param>
internal sealed record Answer(DateTimeOffset Begun, DateTimeOffset Ended, int Code, bool? Good, string Says = "")
{
    /// <summary>Either would mislead a script.</summary>
    public bool SaysWell => Code == 0 || Good == true;
}

/// <summary><c>status</c> never says "well" for more than a minute while the checker sees otherwise.</summary>
internal static class StatusVerdict
{
    private static readonly TimeSpan Allowed = TimeSpan.FromSeconds(60);

    /// <remarks>
    /// It must be one fault that lasts: planned restarts of one part after the other are none, even if the checker sees each.
    /// </remarks>
    public static IEnumerable<string> Of(IReadOnlyList<Look> looks, IReadOnlyList<Answer> answers)
    {
        if (HasGap([.. looks.Select(look => look.Begun)]) || HasGap([.. answers.Select(answer => answer.Begun)]))
        {
            yield return "the checker did not look, or did not ask status, for more than a minute, so the run cannot tell";
        }

        if (answers.FirstOrDefault(answer => (answer.Code == 0) != (answer.Good == true)) is { } odd)
        {
            yield return $"at {odd.Begun:HH:mm:ss} status exited with {odd.Code}, and 'good' was {odd.Good?.ToString() ?? "absent"}";
        }

        // From the end of the first observation to the start of the last, so that slow ones never count against Daytwo.
        var well = Runs(answers, answer => answer.SaysWell).Select(run => (From: run[0].Ended, To: run[^1].Begun)).ToList();
        foreach (var subject in looks.SelectMany(look => look.Faults).Select(fault => fault.Subject).Distinct())
        {
            foreach (var run in Runs(looks, look => look.Faults.Any(fault => fault.Subject == subject)))
            {
                foreach (var said in well)
                {
                    var (from, to) = (new[] { said.From, run[0].Ended }.Max(), new[] { said.To, run[^1].Begun }.Min());
                    if (to - from > Allowed)
                    {
                        var fault = run[^1].Faults.First(fault => fault.Subject == subject);
                        yield return $"from {from:HH:mm:ss} status said \"well\" for {(to - from).TotalSeconds:0} s, despite {fault}";
                    }
                }
            }
        }
    }

    private static bool HasGap(DateTimeOffset[] times) =>
        times.Length == 0 || times.Zip(times.Skip(1)).Any(pair => pair.Second - pair.First > Allowed);

    /// <summary>The stretches of neighbours of which something holds.</summary>
    private static IEnumerable<List<T>> Runs<T>(IEnumerable<T> items, Func<T, bool> holds)
    {
        var run = new List<T>();
        foreach (var item in items)
        {
            if (holds(item))
            {
                run.Add(item);
            }
            else if (run.Count > 0)
            {
                yield return run;
                run = [];
            }
        }

        if (run.Count > 0)
        {
            yield return run;
        }
    }
}
