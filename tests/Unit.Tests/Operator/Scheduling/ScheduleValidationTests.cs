using System.Text.Json.Nodes;
using Daytwo.Crds;
using Daytwo.Operator.Scheduling;
using Daytwo.Tests.Support.Sweeping;

namespace Daytwo.Unit.Tests.Operator.Scheduling;

public sealed class ScheduleValidationTests
{
    private static readonly string[] Slips =
        ["", "0", "7", "9", "-", "/", ",", "*", "?", " ", "\t", "\n", "L", "#", "sun", "dec", "-1", "@"];

    [Fact]
    public void Operator_reads_exactly_what_the_API_takes()
    {
        using var cluster = new SweptCluster(TimeProvider.System);
        cluster.Install(Kinds.CertRotations.Type);
        var random = new Random(3);
        var texts = new CronTexts(random);
        var generated = Enumerable.Range(0, 1000).Select(_ => Mistype(texts.Any())).Where(text => text.Length <= 100);
        var taken = 0;
        foreach (var text in generated.Concat(["0\t22-2 * * *", "0 0 * * 5-1\n", " @daily\n", "@DAILY", "007 * * * *", "*/100 * * * *"]))
        {
            var spec = $"spec: {{window: {{duration: 1h, schedule: {JsonValue.Create(text).ToJsonString()}}}}}";
            var isTaken = Record.Exception(() => cluster.Apply("CertRotation", "all", spec)) is null;
            taken += isTaken ? 1 : 0;

            Assert.Equal((text, isTaken), (text, CronSchedule.TryRead("spec", text, null, out _, out _)));
        }

        Assert.InRange(taken, 100, 900);

        string Mistype(string text)
        {
            var at = random.Next(text.Length);
            return text.Remove(at, random.Next(2)).Insert(at, Slips[random.Next(Slips.Length)]);
        }
    }
}
