namespace Daytwo.Crds.Schema;

/// <summary>The rule for a duration that people may think of in months: it refuses <c>6m</c>, and takes <c>0h6m</c>.</summary>
internal static class NoMonths
{
    public const string Rule = "!self.matches('^[1-9][0-9]?m$')";

    public const string Message =
        @"'\'' + self + '\' means minutes, not months: write days, such as 30d, or 0h' + self + ' if you do mean minutes'";
}
