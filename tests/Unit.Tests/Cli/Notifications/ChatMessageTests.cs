using System.Text.Json.Nodes;
using Daytwo.Status.Notifications;

namespace Daytwo.Unit.Tests.Cli.Notifications;

public sealed class ChatMessageTests
{
    private static readonly DateTimeOffset Noon = new(2026, 5, 1, 12, 0, 0, TimeSpan.Zero);
    private static readonly Notification Stopped = new(new ConcernKey("Host", "c1", "ServiceStopped"), Noon);

    [Fact]
    public void Begin_says_what_is_wrong_and_what_to_run()
    {
        var message = Json(Stopped with { Problem = "etcd is not running", Command = "ssh root@c1 journalctl -u etcd", Open = 1 });

        const string headline = "Daytwo: a concern began at 2026-05-01T12:00:00Z";
        const string details = "Host c1: ServiceStopped\netcd is not running\n$ ssh root@c1 journalctl -u etcd";
        Assert.Equal($"{headline}\n```\n{details}\n```", (string?)message["text"]);
        var block = Assert.Single(message["blocks"]!.AsArray())!["text"]!;
        Assert.Equal(("plain_text", $"{headline}\n{details}"), ((string?)block["type"], (string?)block["text"]));
        Assert.Equal(
            """{"event":"begin","kind":"Host","name":"c1","reason":"ServiceStopped","since":"2026-05-01T12:00:00Z","until":null,"open":1}""",
            message["daytwo"]!.ToJsonString());
    }

    [Theory]
    [InlineData(0, "No concern is left")]
    [InlineData(2, "Concerns left: 2")]
    public void End_says_how_many_are_left(int open, string left) => Assert.Equal(
        $"Daytwo: a concern that began at 2026-05-01T12:00:00Z ended at 2026-05-01T12:05:00Z. {left}\n```\nHost c1: ServiceStopped\n```",
        (string?)Json(Stopped with { Until = Noon.AddMinutes(5), Open = open })["text"]);

    [Theory]
    [InlineData("<!channel> <@U123> <#C1>", "‹!channel› ‹(at)U123› ‹#C1›")]
    [InlineData("@all, _@here, .@channel", "(at)all, _(at)here, .(at)channel")]
    [InlineData("<https://a.example|click>", "‹https[:]//a.example|click›")]
    [InlineData("a\n```\n[b](c) *d*", "a ''' [b](c) *d*")]
    [InlineData("a\u202eb\u2028c\u001b[0m\rd", "a b c [0m d")]
    public void Text_of_the_cluster_stays_inside_the_code_block_and_mentions_no_one(string text, string shown)
    {
        var message = Json(new Notification(new ConcernKey(text, text, text), Noon) { Problem = text, Cause = text, Command = text });

        Assert.Equal(
            ["```", $"{shown} {shown}: {shown}", shown, $"Follows from: {shown}", $"$ {shown}", "```"],
            ((string)message["text"]!).Split('\n')[1..]);
        Assert.Equal(shown, (string?)message["daytwo"]!["name"]);
    }

    [Fact]
    public void Longest_message_fits_into_a_block_of_Slack_and_splits_no_character()
    {
        var text = "a" + string.Concat(Enumerable.Repeat("😀", 5000));

        var message = Json(new Notification(new ConcernKey(text, text, text), Noon) { Problem = text, Cause = text, Command = text });

        var shown = (string)message["blocks"]![0]!["text"]!["text"]!;
        Assert.InRange(shown.Length, 1000, 3000);
        Assert.EndsWith("😀…", shown, StringComparison.Ordinal);
    }

    private static JsonNode Json(Notification notification) => JsonNode.Parse(ChatMessage.Of(notification))!;
}
