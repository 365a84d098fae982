using System.Text;
using Daytwo.Runtime.Hosting;
using Daytwo.Runtime.Informers;

namespace Daytwo.Runtime.Probes;

/// <summary>The checks of one probe.</summary>
public sealed class HealthChecks
{
    private readonly Lock _gate = new();
    private readonly List<HealthCheck> _checks = [new("ping", () => null)];

    public HealthChecks Add(string name, Func<string?> failure)
    {
        lock (_gate)
        {
            _checks.Add(new HealthCheck(name, failure));
        }

        return this;
    }

    /// <summary>Holds while the informer has a copy of everything and can follow the changes.</summary>
    public HealthChecks Add(IInformer informer) =>
        Add($"informer-{informer.Type.Plural}", () => informer.Failure ?? (informer.Synced ? null : "not synced yet"));

    /// <summary>Holds while leader election and background work go on.</summary>
    public HealthChecks Add(OperatorHost host) => Add("background-work", () => host.Failure);

    /// <summary>Whether all hold, and the text of the answer, in the form that kube-apiserver uses.</summary>
    /// <param name="path">What the text calls the probe, such as <c>readyz</c>.</param>
    public (bool Healthy, string Text) Evaluate(string path, bool verbose)
    {
        HealthCheck[] checks;
        lock (_gate)
        {
            checks = [.. _checks];
        }

        var text = new StringBuilder();
        var healthy = true;
        foreach (var check in checks)
        {
            var failure = check.Failure();
            healthy &= failure is null;
            text.Append(failure is null ? $"[+]{check.Name} ok\n" : $"[-]{check.Name} failed: {failure}\n");
        }

        text.Append(healthy ? $"{path} check passed\n" : $"{path} check failed\n");
        return (healthy, healthy && !verbose ? "ok" : text.ToString());
    }
}

/// <summary>One named condition of <c>/livez</c> or <c>/readyz</c>.</summary>
/// <param name="Name">As listed by <c>?verbose</c>.</param>
/// <param name="Failure">Why it does not hold, or null when it does. Quick: it is asked at every probe.</param>
internal sealed record HealthCheck(string Name, Func<string?> Failure);
