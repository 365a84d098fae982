using Daytwo.Crds;
using Daytwo.Display;
using Daytwo.Status.Dashboard.Rendering;

namespace Daytwo.Status.Dashboard.Pages;

/// <summary>One CertRotation.</summary>
internal static class RotationPage
{
    public static Html Of(ClusterView view, CertRotation rotation)
    {
        var (name, spec) = (rotation.Metadata.Name, rotation.Spec);
        var settings = Parts.Facts(
            ("Maintenance window", Show.Window(spec.Window, view.Now) ?? "any time"),
            ("Renews after", spec is { Key: null, Authority: null } ? $"{spec.RenewAfterPercent}% of the lifetime" : null),
            ("Validity", Show.Duration(spec.Validity)),
            ("Machines", Show.List(spec.Hosts)));
        var progress = RotationSection.Progress(view, rotation);
        return ObjectParts.Top(view, nameof(CertRotation), rotation, RotationSection.State(view, rotation), progress)
            .Section("settings", "Settings", settings)
            .ConditionsAndEvents(view, nameof(CertRotation), name, rotation.Status.Conditions)
            .Commands(("List all certificates", "daytwo certs"), ("Change or pause it", $"kubectl edit certrotation {name}"));
    }
}
