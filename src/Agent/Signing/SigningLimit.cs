using Daytwo.Crds;

namespace Daytwo.Agent.Signing;

/// <summary>How long the certificates are valid that machines ask for.</summary>
internal static class SigningLimit
{
    public static readonly TimeSpan Year = TimeSpan.FromDays(365);

    /// <param name="asked">What the machine wants; null when it does not say.</param>
    /// <param name="rotations">Only administrators write what they want.</param>
    /// <returns>A year at most, or what a CertRotation wants for this machine if that is longer.</returns>
    public static TimeSpan Of(TimeSpan? asked, string machine, IEnumerable<CertRotation> rotations)
    {
        var limit = rotations
            .Where(rotation => rotation.Spec.Hosts?.Contains(machine) != false)
            .Select(rotation => rotation.Spec.Validity ?? Year)
            .Append(Year)
            .Max();
        return asked > limit ? limit : asked ?? Year;
    }
}
