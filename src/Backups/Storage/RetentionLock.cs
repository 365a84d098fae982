using System.Globalization;

namespace Daytwo.Storage;

/// <summary>S3 Object Lock on one object.</summary>
public sealed record RetentionLock(RetentionLockMode Mode, DateTimeOffset Until);

/// <summary>Who may lift a retention lock early.</summary>
public enum RetentionLockMode
{
    /// <summary>Identities with <c>s3:BypassGovernanceRetention</c>; Daytwo never tries.</summary>
    Governance,

    /// <summary>Nobody.</summary>
    Compliance,
}

/// <summary>Says when a lock expires.</summary>
internal static class LockText
{
    /// <param name="until">The year 9999 for a lock without an end.</param>
    public static string Of(DateTimeOffset until) =>
        until.Year == DateTimeOffset.MaxValue.Year
            ? "locked until its legal hold is lifted"
            : string.Create(CultureInfo.InvariantCulture, $"locked until {until:u}");
}
