using Daytwo.Agent.Machines;
using Daytwo.Agent.Machines.Commands;
using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Machines.Processes;
using Daytwo.Agent.Machines.Services;

namespace Daytwo.Agent.Procedures.Checking;

/// <summary>Finds settings that no service has started with yet. A mistake in them would show at the next reboot.</summary>
internal sealed class EditedFiles(Machine machine)
{
    /// <summary>Without certificates and other files that programs read again while they run.</summary>
    private static readonly string[] SettingsFlags =
    [
        "config", "config-file", "config-dir", "c", "f", "kubeconfig", "audit-policy-file", "audit-webhook-config-file",
        "admission-control-config-file", "egress-selector-config-file", "token-auth-file", "image-credential-provider-config",
    ];

    private readonly MachineFiles _files = machine.Files;

    public async Task<string[]> Read(CancellationToken ct) =>
    [
        .. from service in (await machine.ReadProcesses(ct)).Services
           let started = LoadedAt(service)
           where started is not null
           from path in Settings(service).SelectMany(path => Changed(path, started.Value)).Distinct()
           select $"{path} has changed since {service.Unit} started",
    ];

    private IEnumerable<string> Settings(ServiceProcess service)
    {
        var named = ProgramFlags.Each(service.Arguments).Where(flag => SettingsFlags.Contains(flag.Name)).Select(flag => flag.Value);
        if (service.Flags.ContainsKey("bootstrap-kubeconfig"))
        {
            // Such a kubelet writes its kubeconfig itself.
            named = named.Except([service.Flags.GetValueOrDefault("kubeconfig", "")]);
        }

        string[] usual = service.Name == "containerd" ? ["/etc/containerd/config.toml", "/etc/containerd/conf.d"] : [];
        var ofUnit = machine.Components[service.Unit].Files.Append($"/etc/systemd/system/{service.Unit}.d");
        return ofUnit.Concat(named).Concat(usual).Where(path => path.StartsWith('/'));
    }

    private string[] Changed(string path, DateTimeOffset started)
    {
        if (!_files.HasFolder(path))
        {
            return StartFiles.IsNewer(path, started, _files) ? [path] : [];
        }

        var folder = new DirectoryInfo(_files.Locate(path));
        var inside = folder.GetFiles().SelectMany(file => Changed(Path.Combine(path, file.Name), started)).Order(StringComparer.Ordinal);
        if (inside.ToArray() is [_, ..] edited)
        {
            return edited;
        }

        // Only the folder shows that a file was deleted.
        return folder.LastWriteTimeUtc > started + StartFiles.StartTolerance ? [path] : [];
    }

    /// <summary>HAProxy keeps its main process at a reload, and starts a new worker.</summary>
    private DateTimeOffset? LoadedAt(ServiceProcess service)
    {
        if (service.Name != "haproxy")
        {
            return service.StartedAt;
        }

        return ProcessTable.Read(_files.Locate(""))
            .Where(process => ProcessTable.Text(_files.Locate($"/proc/{process.Id}/cgroup")).Contains("/" + service.Unit, StringComparison.Ordinal))
            .Max(process => ProcessStart.Of(process.Id, _files));
    }
}
