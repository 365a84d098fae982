using Microsoft.Extensions.Logging;

namespace Daytwo.Status.Notifications;

internal static partial class NotificationLog
{
    [LoggerMessage(LogLevel.Information, "Sent a notification about {Kind} {Name}: {Reason}")]
    public static partial void Sent(this ILogger logger, string kind, string name, string reason);

    [LoggerMessage(LogLevel.Warning, "A notification was not sent and will be repeated; {Queued} wait. {Reason}: {Problem}")]
    public static partial void NotSent(this ILogger logger, int queued, string reason, string problem);

    [LoggerMessage(LogLevel.Warning, "No notification is sent until the ConfigMap daytwo-notifications can be read: {Problem}")]
    public static partial void LedgerUnread(this ILogger logger, string problem);

    [LoggerMessage(LogLevel.Warning, "The ConfigMap daytwo-notifications is damaged, so open concerns are sent again: {Problem}")]
    public static partial void LedgerDamaged(this ILogger logger, string problem);

    [LoggerMessage(LogLevel.Warning, "The ConfigMap daytwo-notifications was not written, so a new leader may repeat some: {Problem}")]
    public static partial void LedgerUnwritten(this ILogger logger, string problem);
}
