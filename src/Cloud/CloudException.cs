namespace Daytwo.Cloud;

/// <summary>The cloud refused a request, or did not answer.</summary>
/// <param name="code">As EC2 names it, such as <c>UnauthorizedOperation</c>; null when there was no answer.</param>
/// <param name="isTransient">Whether the same request may succeed later.</param>
public sealed class CloudException(string message, string? code, bool isTransient, Exception? cause = null) : Exception(message, cause)
{
    public string? Code => code;

    public bool IsTransient => isTransient;
}
