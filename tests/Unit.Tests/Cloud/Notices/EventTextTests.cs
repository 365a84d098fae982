using System.Text.Json.Nodes;
using Daytwo.Cloud;
using Daytwo.Cloud.Notices;

namespace Daytwo.Unit.Tests.Cloud.Notices;

public sealed class EventTextTests
{
    private static readonly DateTimeOffset Time = new(2026, 1, 2, 3, 4, 5, TimeSpan.Zero);

    [Fact]
    public void Events_about_instances_are_notices()
    {
        Assert.Equal(
            new SpotNotice.Interruption("i-1", Time), Read("EC2 Spot Instance Interruption Warning", "instance-action", "terminate"));
        Assert.Equal(new SpotNotice.Rebalance("i-1", Time), Read("EC2 Instance Rebalance Recommendation", "reason", ""));
        Assert.Equal(
            new SpotNotice.StateChange("i-1", Time, InstanceState.ShuttingDown),
            Read("EC2 Instance State-change Notification", "state", "shutting-down"));
    }

    [Theory]
    [InlineData("")]
    [InlineData("[]")]
    [InlineData("{}")]
    [InlineData("""{"id":"e-1","detail-type":"AWS Health Event","time":"2026-01-02T03:04:05Z","detail":{"instance-id":"i-1"}}""")]
    [InlineData("""{"id":"e-1","detail-type":"EC2 Instance Rebalance Recommendation","time":"yesterday","detail":{"instance-id":"i-1"}}""")]
    public void Anything_else_is_none(string text) => Assert.Null(EventText.Read(text)?.Notice);

    [Fact]
    public void Event_that_SNS_passes_on_is_read()
    {
        const string Rebalance =
            """{"id":"e-1","detail-type":"EC2 Instance Rebalance Recommendation","time":"2026-01-02T03:04:05Z","detail":{"instance-id":"i-1"}}""";
        var envelope = new JsonObject { ["Type"] = "Notification", ["MessageId"] = "m-1", ["Message"] = Rebalance };
        Assert.Equal(("e-1", new SpotNotice.Rebalance("i-1", Time)), EventText.Read(envelope.ToJsonString()));
    }

    private static SpotNotice? Read(string type, string key, string value) => EventText.Read(
        $$"""
        {
          "version": "0",
          "id": "e-1",
          "detail-type": "{{type}}",
          "source": "aws.ec2",
          "time": "2026-01-02T03:04:05Z",
          "resources": ["arn:aws:ec2:us-east-1:123456789012:instance/i-1"],
          "detail": { "instance-id": "i-1", "{{key}}": "{{value}}" }
        }
        """)?.Notice;
}
