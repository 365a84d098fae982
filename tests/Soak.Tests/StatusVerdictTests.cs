using Daytwo.Soak.Verdicts;

namespace Daytwo.Soak.Tests;

/// <summary>A character is ten seconds: the machine in which the checker sees a fault, or whether status says well (w).</summary>
public sealed class StatusVerdictTests
{
    [Theory]
    [InlineData("..........", "wwwwwwwwww")]
    [InlineData(".000000000", "wwww------")]
    [InlineData(".0000000..", "wwwwwwwwww")]
    [InlineData("0000111122", "wwwwwwwwww")]
    [InlineData("00000.0000", "wwwwwwwwww")]
    [InlineData("..........", "----------")]
    public void Status_that_is_late_by_a_minute_at_most_passes(string checker, string status) =>
        Assert.Empty(StatusVerdict.Of(Looks(checker), Answers(status)));

    [Theory]
    [InlineData(".00000000.", "wwwwwwwwww", "00:00:10")]
    [InlineData("0000000000", "wwwwwwww--", "00:00:00")]
    [InlineData("0000000000", "--wwwwwwww", "00:00:20")]
    public void Well_for_longer_fails(string checker, string status, string since) => Assert.Equal(
        [$"from {since} status said \"well\" for 70 s, despite etcd on c0: it is frozen"],
        StatusVerdict.Of(Looks(checker), Answers(status)));

    [Fact]
    public void Time_that_a_slow_look_took_does_not_count()
    {
        var looks = Looks("00000000");
        looks[0] = looks[0] with { Ended = At(1) };

        Assert.Empty(StatusVerdict.Of(looks, Answers("wwwwwwww")));
    }

    [Theory]
    [InlineData(0, false)]
    [InlineData(0, null)]
    [InlineData(1, true)]
    public void Exit_code_that_contradicts_the_report_fails(int code, bool? good) =>
        Assert.Contains($"exited with {code}", Assert.Single(StatusVerdict.Of(Looks("."), [new Answer(At(0), At(0), code, good)])));

    [Fact]
    public void Status_that_fails_without_a_report_has_not_said_well() =>
        Assert.Empty(StatusVerdict.Of(Looks("0000000000"), [.. Answers("----------").Select(answer => answer with { Good = null })]));

    [Fact]
    public void Checker_that_was_blind_for_a_while_fails()
    {
        var (looks, answers) = (Looks(".........."), Answers("wwwwwwwwww"));

        Assert.Contains("cannot tell", Assert.Single(StatusVerdict.Of([looks[0], looks[^1]], answers)));
        Assert.Contains("cannot tell", Assert.Single(StatusVerdict.Of(looks, [])));
    }

    private static DateTimeOffset At(int index) => DateTimeOffset.UnixEpoch.AddSeconds(index * 10);

    private static Fault[] Faults(char seen) => seen == '.' ? [] : [new Fault($"c{seen}", "etcd", "it is frozen")];

    private static Look[] Looks(string story) => [.. story.Select((seen, index) => new Look(At(index), At(index), Faults(seen)))];

    private static Answer[] Answers(string story) =>
        [.. story.Select((said, index) => new Answer(At(index), At(index), said == 'w' ? 0 : 1, said == 'w'))];
}
