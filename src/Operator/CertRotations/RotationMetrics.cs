using Daytwo.Crds;
using Daytwo.Crds.Rotations;
using Daytwo.Runtime.Conditions;
using Daytwo.Runtime.Metrics;

namespace Daytwo.Operator.CertRotations;

/// <summary>How many certificates wait for their renewal, and whether it fails.</summary>
internal sealed class RotationMetrics(MetricsRegistry registry)
{
    private readonly ObjectGauge _failed = new(
        registry, "daytwo_certrotation_failed", "Whether a certificate has expired, is not in use or could not be renewed: 1 or 0.");

    private readonly ObjectGauge _certificates = new(
        registry, "daytwo_certrotation_certificates", "Certificates that the rotation looks after.");

    private readonly ObjectGauge _due = new(registry, "daytwo_certrotation_certificates_due", "Those of them that are to be renewed now.");

    private readonly ObjectGauge _next = new(
        registry, "daytwo_certrotation_next_renewal_timestamp_seconds", "When the next certificate is to be renewed.");

    public void Show(string name, CertRotationStatus status)
    {
        // A rotation that is paused or outside its window waits on purpose.
        _failed.Set(name, status.Conditions?.Any(condition =>
            condition is { Type: ConditionTypes.Ready, Status: ConditionStatus.False, Reason: not RotationDecisions.Waiting }) == true);
        _certificates.Set(name, status.Certificates);
        _due.Set(name, status.Due);
        _next.Set(name, status.NextRenewalAt);
    }

    /// <summary>The rotation is gone.</summary>
    public void Forget(string name)
    {
        foreach (var gauge in (ObjectGauge[])[_failed, _certificates, _due, _next])
        {
            gauge.Remove(name);
        }
    }
}
