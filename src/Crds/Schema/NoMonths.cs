namespace Daytwo.Crds.Schema;

/// <summary>The rule for a duration that people may think of in months: it refuses <c>6m</c>, and takes <c>0h6m</c>.</summary>
internal static class NoMonths
{
    /// <summary>A stored value stays writable. Before 1.33, Kubernetes grants that by itself only outside the status.</summary>
    public const string Rule = "!self.matches('^[1-9][0-9]?m$') || (oldSelf.hasValue() && oldSelf.value() == self)";

    public const string Message =
        @"'\'' + self + '\' means minutes, not months: write days, such as 30d, or 0h' + self + ' if you do mean minutes'";
}
