namespace Daytwo.Crds.Backups;

/// <summary>What holds for durations after which something is deleted.</summary>
internal static class RetentionRules
{
    /// <summary>A stored value stays writable, and the operator deletes nothing by it. Other rules report what is no duration.</summary>
    public const string IsLongEnough =
        "!self.matches('^([0-9]{1,6}([.][0-9]{1,3})?(h|m|s|ms)){1,5}$') || !self.matches('[1-9]') || duration(self) >= duration('2h')"
        + " || (oldSelf.hasValue() && oldSelf.value() == self)";

    public const string IsLongEnoughMessage =
        @"'\'' + self + '\' is too short: write at least 2h. The unit m means minutes, so six months are 180d'";
}
