namespace Daytwo.Rules;

/// <summary>Logs, statuses and reports have more readers than Secrets, and a rule's message or an error can quote one.</summary>
public static class KeptMessage
{
    /// <param name="group">That of the request's resource.</param>
    public static string Of(string group, string resource, string message) =>
        (group, resource) is ("", "secrets") ? "a message about a Secret is not shown" : message;
}
