using System.Text.Json.Nodes;
using Daytwo.Display;

namespace Daytwo.Status.Notifications;

/// <summary>
/// A notification as the JSON of an incoming webhook. Slack shows <c>blocks</c>, which are plain text. Mattermost shows <c>text</c>,
/// where all that comes from the cluster is in a code block. Both ignore <c>daytwo</c>, which is for programs.
/// </summary>
internal static class ChatMessage
{
    private const int MaxName = 300;

    /// <summary>With this, all lines fit the 3,000 characters of a block in Slack.</summary>
    private const int MaxText = 750;

    public static string Of(Notification notification)
    {
        var (headline, details) = (Headline(notification), string.Join('\n', Details(notification)));
        return new JsonObject
        {
            ["text"] = $"{headline}\n```\n{details}\n```",
            ["blocks"] = new JsonArray(new JsonObject
            {
                ["type"] = "section",
                ["text"] = new JsonObject { ["type"] = "plain_text", ["text"] = $"{headline}\n{details}", ["emoji"] = false },
            }),
            ["unfurl_links"] = false,
            ["unfurl_media"] = false,
            ["daytwo"] = new JsonObject
            {
                ["event"] = notification.Until is null ? "begin" : "end",
                ["kind"] = ChatText.Plain(notification.Key.Kind, MaxName),
                ["name"] = ChatText.Plain(notification.Key.Name, MaxName),
                ["reason"] = ChatText.Plain(notification.Key.Reason, MaxName),
                ["since"] = LocalTime.Word(notification.Since),
                ["until"] = notification.Until is { } until ? LocalTime.Word(until) : null,
                ["open"] = notification.Open,
            },
        }.ToJsonString();
    }

    private static string Headline(Notification notification)
    {
        if (notification.Until is not { } until)
        {
            return $"Daytwo: a concern began at {LocalTime.Word(notification.Since)}";
        }

        var left = notification.Open == 0 ? "No concern is left" : $"Concerns left: {notification.Open}";
        return $"Daytwo: a concern that began at {LocalTime.Word(notification.Since)} ended at {LocalTime.Word(until)}. {left}";
    }

    private static IEnumerable<string> Details(Notification notification)
    {
        var (kind, name, reason) = notification.Key;
        yield return ChatText.Plain($"{kind} {name}: {reason}", MaxName);
        if (notification.Problem is { } problem)
        {
            yield return ChatText.Plain(problem, MaxText);
        }

        if (notification.Cause is { } cause)
        {
            yield return "Follows from: " + ChatText.Plain(cause, MaxName);
        }

        if (notification.Command is { Length: > 0 } command)
        {
            yield return "$ " + ChatText.Plain(command, MaxText);
        }
    }
}
