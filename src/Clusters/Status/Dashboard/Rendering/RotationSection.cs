using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Crds.Rotations;
using Daytwo.Display;

namespace Daytwo.Status.Dashboard.Rendering;

/// <summary>Rotations of certificates, CAs and keys: how far each is, and what it waits for.</summary>
internal static class RotationSection
{
    public static Html Of(ClusterView view, int most)
    {
        var rotations = view.Objects.CertRotations;
        var html = Parts.Lack(rotations, "rotations", "Create a CertRotation to renew certificates:", "kubectl explain certrotation.spec") ?? new Html();
        foreach (var rotation in rotations.Items.OrderBy(rotation => rotation.Metadata.Name, StringComparer.Ordinal).Take(most))
        {
            html.Card(view, nameof(CertRotation), rotation.Metadata.Name, State(view, rotation), Progress(view, rotation));
        }

        return html.More(rotations.Items.Count - most, "kubectl get certrotations");
    }

    public static Html State(ClusterView view, CertRotation rotation) =>
        ObjectParts.State(view, nameof(CertRotation), rotation, rotation.Status.Conditions, rotation.Spec.Paused);

    public static Html Progress(ClusterView view, CertRotation rotation)
    {
        var (status, html) = (rotation.Status, new Html());
        var isStopped = view.NeedsAttention(nameof(CertRotation), rotation.Metadata.Name);
        if (status.Authority?.Phase is { } phase)
        {
            html.Add($"<ol class=\"steps\">");
            foreach (var step in Enum.GetValues<AuthorityPhase>())
            {
                html.Add($"<li class=\"{Step(step, phase, isStopped)}\">{step.ToString()}</li>");
            }

            html.Add($"</ol>");
        }

        var ready = status.Conditions?.FirstOrDefault(condition => condition is { Type: ConditionTypes.Ready, Status: "True" });
        html.Append(Parts.Facts(
            ("Rotates", Subject(rotation.Spec)),
            ("Progress", rotation.Spec.Key is null ? null : ready?.Message),
            ("Due now", status.Certificates is { } all ? $"{status.Due ?? 0} of {Human.Count(all, "certificate")}" : null),
            ("Next renewal", Show.Relative(status.NextRenewalAt)),
            ("Last renewal", status.LastRenewal is { } last ? Html.From($"{Show.Relative(last.CompletedAt)} on {view.MachineLink(last.Host)}") : null)));
        return isStopped ? html : html.Append(ObjectParts.Waiting(status.Conditions));
    }

    private static string Step(AuthorityPhase step, AuthorityPhase current, bool isStopped) => step switch
    {
        _ when step < current || current == AuthorityPhase.Complete => "done",
        _ when step > current => "",
        _ => isStopped ? "stopped" : "now",
    };

    private static string Subject(CertRotationSpec spec) => spec.Authority switch
    {
        null when spec.Key is { } key => key == KeyName.Encryption ? "the encryption key" : "the service account key",
        null => "certificates of machines",
        AuthorityName.Cluster => "the cluster's CA",
        AuthorityName.Etcd => "etcd's CA",
        _ => "the front proxy's CA",
    };
}
