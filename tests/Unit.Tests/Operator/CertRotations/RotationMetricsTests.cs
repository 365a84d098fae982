using Daytwo.Crds.Rotations;
using Daytwo.Kubernetes.Objects;
using Daytwo.Operator.CertRotations;
using Daytwo.Runtime.Metrics;

namespace Daytwo.Unit.Tests.Operator.CertRotations;

public sealed class RotationMetricsTests
{
    [Theory]
    [InlineData("True", "Current", 0)]
    [InlineData("False", "Waiting", 0)]
    [InlineData("False", "Expired", 1)]
    [InlineData("False", "MachineFailed", 1)]
    public void Rotation_that_only_waits_has_not_failed(string ready, string reason, int failed)
    {
        var registry = new MetricsRegistry();
        var metrics = new RotationMetrics(registry);

        metrics.Show("all", new CertRotationStatus { Conditions = [new Condition { Type = "Ready", Status = ready, Reason = reason, Message = "" }] });

        Assert.Contains($"daytwo_certrotation_failed{{name=\"all\"}} {failed}\n", registry.ToText(), StringComparison.Ordinal);
        metrics.Forget("all");
        Assert.Equal("", registry.ToText());
    }
}
