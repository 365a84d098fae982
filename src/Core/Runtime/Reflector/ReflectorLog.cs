using Microsoft.Extensions.Logging;

namespace Daytwo.Runtime.Reflector;

internal static partial class ReflectorLog
{
    [LoggerMessage(1001, LogLevel.Warning, "{Resource}: the API refused the list or watch: {Error}. Retrying.")]
    public static partial void Refused(this ILogger logger, string resource, string error);

    [LoggerMessage(1002, LogLevel.Warning, "{Resource}: list or watch failed: {Error}. Retrying.")]
    public static partial void Broken(this ILogger logger, string resource, string error);

    [LoggerMessage(1003, LogLevel.Warning, "{Resource}: the watch went silent; replacing it.")]
    public static partial void Silent(this ILogger logger, string resource);

    [LoggerMessage(1004, LogLevel.Information, "{Resource}: the version watched from has expired; listing again.")]
    public static partial void Expired(this ILogger logger, string resource);

    [LoggerMessage(1005, LogLevel.Warning, "{Resource}: the API's data is older than before, as after an etcd restore; listing again.")]
    public static partial void Older(this ILogger logger, string resource);

    [LoggerMessage(1006, LogLevel.Error, "{Resource}: a bug stopped the list or watch. Retrying.")]
    public static partial void Faulty(this ILogger logger, Exception exception, string resource);
}
