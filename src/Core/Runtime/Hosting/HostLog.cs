using Microsoft.Extensions.Logging;

namespace Daytwo.Runtime.Hosting;

internal static partial class HostLog
{
    [LoggerMessage(1401, LogLevel.Information, "All reconciles have finished; writing the last events, then releasing the lease")]
    public static partial void Draining(this ILogger logger);

    [LoggerMessage(1402, LogLevel.Information, "Ended: {Exit}")]
    public static partial void Ended(this ILogger logger, HostExit exit);

    [LoggerMessage(1403, LogLevel.Error, "Background work failed; starting it again")]
    public static partial void WorkFailed(this ILogger logger, Exception exception);
}
