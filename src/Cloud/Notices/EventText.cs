using System.Text.Json;
using Daytwo.Cloud.Ec2;

namespace Daytwo.Cloud.Notices;

/// <summary>Events as EventBridge writes them.</summary>
internal static class EventText
{
    /// <returns>
    /// The event's id and what it says, which is null when it is about something else. Null as a whole for what is no event.
    /// </returns>
    public static (string Id, SpotNotice? Notice)? Read(string text)
    {
        try
        {
            using var document = JsonDocument.Parse(text);
            var root = document.RootElement;
            if (root.TryGetProperty("Type", out var type) && type.ValueEquals("Notification"))
            {
                // SNS puts what it passes on into an envelope, as text.
                return Read(root.GetProperty("Message").GetString()!);
            }

            var detail = root.GetProperty("detail");
            var time = root.GetProperty("time").GetDateTimeOffset();
            SpotNotice? notice = root.GetProperty("detail-type").GetString() switch
            {
                "EC2 Spot Instance Interruption Warning" => new SpotNotice.Interruption(Instance(), time),
                "EC2 Instance Rebalance Recommendation" => new SpotNotice.Rebalance(Instance(), time),
                "EC2 Instance State-change Notification" => new SpotNotice.StateChange(
                    Instance(), time, Instances.State(detail.GetProperty("state").GetString())),
                _ => null,
            };
            return (root.GetProperty("id").GetString()!, notice);

            string Instance() => detail.GetProperty("instance-id").GetString()!;
        }
        catch (Exception e) when (e is JsonException or KeyNotFoundException or InvalidOperationException or FormatException)
        {
            return null;
        }
    }
}
