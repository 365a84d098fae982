using System.Text.Json;
using Daytwo.Status;
using Daytwo.Status.Notifications;

namespace Daytwo.Unit.Tests.Cli.Notifications;

public sealed class NotifierTests
{
    private static readonly StoryFiles Files = new("Cli/Notifications/testdata");

    public static TheoryData<string> Stories() => Files.Names();

    [Theory]
    [MemberData(nameof(Stories))]
    public void Notifications_follow_the_story(string name) => Files.Check(name, NotifierStory.Play);

    [Fact]
    public void Full_queue_keeps_its_order_and_what_did_not_fit_follows_when_there_is_room()
    {
        var look = new Look([.. Enumerable.Range(0, 130).Select(number => Silent($"w{number}"))], IsComplete: true);

        var full = Decide(Ledger.Empty, look, times: 3);
        var later = NotificationDecisions.Decide(full.Ledger with { Queue = [] }, full.Changes, look, DateTimeOffset.UnixEpoch);

        Assert.Equal(NotificationDecisions.MaxQueued, full.Ledger.Queue.Count);
        Assert.False(full.NeedsAnotherLook);
        Assert.Equal(look.Concerns.Select(c => c.Name), full.Ledger.Queue.Concat(later.Ledger.Queue).Select(queued => queued.Key.Name));
    }

    [Fact]
    public void Largest_ledger_fits_into_a_ConfigMap()
    {
        var text = new string('<', 100_000);
        var concerns = Enumerable.Range(0, 1200).Select(number =>
            new Concern("AdmissionRule", $"{number:0000}".PadRight(253, 'a'), text, text) { Reason = new string('R', 32), Cause = text });
        var look = new Look([.. concerns], IsComplete: true);
        var ledger = Ledger.Empty;
        for (var round = 0; round < 12; round++)
        {
            var next = Decide(ledger with { Queue = [] }, look, times: 2).Ledger;
            ledger = next.Queue.Count > 0 ? next : ledger;
        }

        Assert.Equal((NotificationDecisions.MaxOpen, NotificationDecisions.MaxQueued), (ledger.Open.Count, ledger.Queue.Count));
        Assert.InRange(JsonSerializer.SerializeToUtf8Bytes(ledger, LedgerJson.Default.Ledger).Length, 0, 1024 * 1024);
    }

    private static Concern Silent(string name) => new("Host", name, "is silent", "daytwo status") { Reason = "Silent" };

    private static NotificationDecision Decide(Ledger ledger, Look look, int times)
    {
        var decision = new NotificationDecision(ledger, new Dictionary<ConcernKey, int>(), NeedsAnotherLook: false);
        for (var time = 0; time < times; time++)
        {
            decision = NotificationDecisions.Decide(decision.Ledger, decision.Changes, look, DateTimeOffset.UnixEpoch);
        }

        return decision;
    }
}
