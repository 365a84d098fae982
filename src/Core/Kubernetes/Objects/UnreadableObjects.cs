using Daytwo.Kubernetes.Transport;

namespace Daytwo.Kubernetes.Objects;

/// <summary>For decisions that must wait for an object that has <see cref="ObjectMeta.Unreadable"/>.</summary>
public static class UnreadableObjects
{
    public const string Remedy = "Correct that value, or use the release of Daytwo that wrote it";

    /// <exception cref="ApiProtocolException">It cannot be read; the message names it.</exception>
    public static void RequireReadable(this IObject one)
    {
        if (one.Metadata.Unreadable is { } fault)
        {
            throw new ApiProtocolException(fault);
        }
    }

    /// <exception cref="ApiProtocolException">One cannot be read; the message names it.</exception>
    public static void RequireReadable(this IEnumerable<IObject> objects)
    {
        foreach (var one in objects)
        {
            one.RequireReadable();
        }
    }
}
