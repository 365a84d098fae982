using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Display;
using Daytwo.Operator.Health;
using Daytwo.Status.Dashboard.Rendering;

namespace Daytwo.Status.Dashboard.Pages;

/// <summary>One machine, with its services, disks and certificates.</summary>
internal static class MachinePage
{
    public static Html Of(ClusterView view, Host host)
    {
        var name = host.Metadata.Name;
        var machine = view.Machines.First(machine => machine.Name == name);
        (string, string)[] ofNodes = machine.Role == HostRole.Worker ? [("See what a drain would move", $"daytwo drain {name} --dry-run")] : [];
        var logs = (machine.Checkup?.Faults ?? []).Where(fault => fault.Folder is null)
            .Select(fault => ($"Show the log of {fault.Program}", Remedies.ShowLog(machine, fault.Unit ?? fault.Program)));
        return ObjectParts.Top(view, nameof(Host), host, MachinesPage.State(view, machine), Facts(view, machine, host))
            .Section("services", "Services", Services(machine, host.Status) ?? Parts.Empty("Its agent has reported none."))
            .Section("disks", "Disks", Disks(machine, host.Status))
            .Section("member", "etcd", EtcdPage.Members(view, [machine]))
            .Section("certificates", "Certificates", CertificatesPage.Rows(view, name))
            .ConditionsAndEvents(view, nameof(Host), name, host.Status.Conditions)
            .Commands([
                .. logs,
                ("Show all that it reports", $"kubectl describe host {name}"),
                ("List its certificates", $"daytwo certs {name}"),
                .. ofNodes,
            ]);
    }

    private static Html? Facts(ClusterView view, MachineHealth machine, Host host)
    {
        var status = host.Status;
        var current = machine.Hearing == Hearing.Heard ? status.Resources : null;
        var claim = view.Objects.NodeClaims.Items.FirstOrDefault(claim => claim.Metadata.Name == machine.Name);
        return Parts.Facts(
            ("Role", MachinesPage.Role(machine.Role)),
            ("Address", view.IpAddressOf(machine.Name)),
            ("Kubernetes", status.KubernetesVersion),
            ("Node", Node(view, machine)),
            ("Node pool", claim is null ? null : view.Link(nameof(NodePool), claim.Spec.Pool)),
            ("Agent", status.AgentVersion),
            ("Last report", Show.Relative(status.ReportedAt) ?? "never"),
            ("CPUs", Show.Number(status.Resources?.Cpus)),
            ("Load average, 5 minutes", current?.LoadHundredths is { } load ? Html.From($"{load / 100d}") : null),
            ("Memory used", MachinesPage.Memory(current)),
            ("Operating system", status.OperatingSystem),
            ("Kernel", status.KernelVersion),
            ("Reboot", status is { RebootRequired: true, UnfinishedPackages: null } ? "The system asks for one." : null),
            ("Tasks", host.Spec.Paused ? "paused" : null));
    }

    private static string? Node(ClusterView view, MachineHealth machine)
    {
        if (view.NodeOf(machine.Name) is not { } node)
        {
            return view.Objects.Nodes.Missing is null ? null : "You may not read Nodes.";
        }

        return (node.Status?.Ready == true ? "Ready" : "NotReady") + (node.Spec?.Unschedulable == true ? ", cordoned" : "");
    }

    /// <summary>A service that is down is missing from those that run, so its fault names it.</summary>
    private static Html? Services(MachineHealth machine, HostStatus status)
    {
        var faults = (machine.Checkup?.Faults ?? []).Where(fault => fault.Folder is null).ToArray();
        var table = new Table("services", "Service", "State", "Version", "Unit");
        var names = (status.Programs ?? []).Select(program => program.Name).Union(faults.Select(fault => fault.Program));
        foreach (var name in names.Order(StringComparer.Ordinal))
        {
            var program = status.Programs?.FirstOrDefault(program => program.Name == name);
            var fault = faults.FirstOrDefault(fault => fault.Program == name);
            var state = State(machine.Part(name), name == "cni-plugins" ? "Installed" : "Running");
            // CNI plugins that name no version report this one, so that every upgrade replaces them.
            var version = program?.Version is "0.0.0" ? "unknown" : program?.Version;
            table.Row(fault is not null, name, state, version, Show.Code(program?.Unit ?? fault?.Unit));
        }

        var doubt = machine.Checkup is null ? Parts.Calm("The states are unknown, because the agent has sent no current health check.") : null;
        return table.ToHtml()?.Append(doubt);
    }

    private static Html? Disks(MachineHealth machine, HostStatus status)
    {
        var disks = (status.Resources?.Disks ?? []).ToList();
        if (disks.Count == 0 && status.FreeDiskBytes is { } free)
        {
            // An agent that cannot read its resources still reports this.
            disks.Add(new HostDisk { Program = "system", Folder = "/", FreeBytes = free });
        }

        var faults = (machine.Checkup?.Faults ?? []).Where(fault => fault.Folder is not null).ToArray();
        var unlisted = faults.Where(fault => !disks.Exists(disk => IsOf(fault, disk))).ToArray();
        var table = new Table("disks", "Folder", "State", "Used by", "Disk used", "Free");
        foreach (var disk in disks.Concat(unlisted.Select(fault => new HostDisk { Program = fault.Program, Folder = fault.Folder })))
        {
            var part = machine.Part(disk.Program ?? "", disk.Folder ?? "");
            var used = Show.Share(disk.SizeBytes - disk.FreeBytes, disk.SizeBytes);
            table.Row(part.Fault is not null, Show.Code(disk.Folder), State(part, "Healthy"), disk.Program, used, Show.Bytes(disk.FreeBytes));
        }

        return table.ToHtml();

        static bool IsOf(HostFault fault, HostDisk disk) => fault.Folder == disk.Folder && fault.Program == disk.Program;
    }

    private static Html State(PartHealth part, string well) => part.State switch
    {
        PartState.Working => Show.Good(well),
        PartState.Planned => Show.Busy($"{part.Fault!.Reason}, as planned"),
        PartState.Failed => Show.Bad(part.Fault!.Reason),
        _ => Show.Neutral("Unknown"),
    };
}
