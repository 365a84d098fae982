using System.Collections.Concurrent;
using System.Text.Json;
using System.Text.Json.Nodes;
using Daytwo.Soak.Verdicts;

namespace Daytwo.Soak.Checker;

/// <summary>Records what the checker sees and what <c>status</c> says, and logs when either changes.</summary>
internal sealed class Watch(Lab lab, Inspector inspector)
{
    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(4);

    private readonly ConcurrentQueue<Look> _looks = [];
    private readonly ConcurrentQueue<Answer> _answers = [];

    public IReadOnlyList<Look> Looks => [.. _looks];

    public IReadOnlyList<Answer> Answers => [.. _answers];

    public Task Run(CancellationToken ct) => Task.WhenAll(KeepLooking(ct), KeepAsking(ct));

    /// <summary>The first look that begins after now.</summary>
    public async Task<Look> NextLook(CancellationToken ct)
    {
        var asked = Clock.Now;
        while (true)
        {
            if (_looks.LastOrDefault() is { } look && look.Begun >= asked)
            {
                return look;
            }

            await Clock.Wait(TimeSpan.FromSeconds(1), ct);
        }
    }

    /// <summary>Waits until the checker sees no fault that matters.</summary>
    public Task Until(Func<Fault, bool> matters, TimeSpan limit, CancellationToken ct) => Clock.Retry(
        async () => (await NextLook(ct)).Faults.FirstOrDefault(matters) is { } fault ? throw new SoakException($"{fault}") : true,
        limit,
        _ => { },
        ct);

    public async Task<Answer> Ask(CancellationToken ct)
    {
        var begun = Clock.Now;
        var ran = await lab.Status(ct);
        try
        {
            var report = JsonNode.Parse(ran.Output);
            var first = report?["concerns"]?.AsArray().FirstOrDefault();
            var says = first is null ? "well" : $"{first["kind"]} {first["name"]}: {first["problem"]}";
            return new Answer(begun, Clock.Now, ran.Code, (bool?)report?["good"], says);
        }
        catch (JsonException)
        {
            return new Answer(begun, Clock.Now, ran.Code, null, ran.LastWords);
        }
    }

    private async Task KeepLooking(CancellationToken ct)
    {
        string? before = null;
        while (true)
        {
            var look = await inspector.Look(ct);
            _looks.Enqueue(look);
            var subjects = string.Join(", ", look.Faults.Select(fault => fault.Subject));
            if (subjects != before)
            {
                Clock.Say("checker: " + (look.Faults.Count == 0 ? "well" : Shortened(string.Join("; ", look.Faults))));
            }

            before = subjects;
            await Clock.Wait(Pause, ct);
        }
    }

    private async Task KeepAsking(CancellationToken ct)
    {
        string? before = null;
        while (true)
        {
            var answer = await Ask(ct);
            _answers.Enqueue(answer);
            // Ages in the text grow with every answer.
            var words = string.Concat(answer.Says.Where(char.IsLetter));
            if (words != before)
            {
                Clock.Say($"status:  {Shortened(answer.Says)}");
            }

            before = words;
            await Clock.Wait(Pause, ct);
        }
    }

    private static string Shortened(string text) => text.Length > 400 ? text[..400] + " …" : text;
}
