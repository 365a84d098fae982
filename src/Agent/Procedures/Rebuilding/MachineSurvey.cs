using System.Collections.Concurrent;
using System.Security.Cryptography;
using System.Text;
using System.Text.RegularExpressions;
using Daytwo.Agent.Machines;
using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Machines.Keys;
using Daytwo.Agent.Machines.Kubeadm;
using Daytwo.Agent.Machines.Processes;
using Daytwo.Agent.Machines.Programs;
using Daytwo.Agent.Machines.Trials;
using Daytwo.Agent.Machines.Units;
using Daytwo.Agent.Procedures.Description;
using Daytwo.Agent.Procedures.Facts;
using Daytwo.Agent.Procedures.Health;
using Daytwo.Agent.Procedures.Kubeadm;
using Daytwo.Agent.Procedures.Members;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Description;
using Daytwo.AgentApi.Facts;
using Daytwo.AgentApi.Keys;
using Daytwo.AgentApi.Rebuilding;
using Daytwo.Releases;

namespace Daytwo.Agent.Procedures.Rebuilding;

/// <summary>Finds all that the cluster's services on this machine are made of. It changes nothing.</summary>
internal sealed partial class MachineSurvey
{
    private const string UnitFolder = "/etc/systemd/system";
    private const string Shim = "containerd-shim-runc-v2";

    /// <summary>Flags that name a folder of which a program reads every file.</summary>
    private static readonly string[] FolderFlags = ["config-dir", "cert-dir", "pod-manifest-path", "config.staticPodPath", "f"];

    private static readonly string[] LogFlags = ["audit-log-path", "log-file", "log-outputs"];

    /// <summary>What lies beside a program and has its release. Only containerd's shim is needed.</summary>
    private static readonly Dictionary<string, string[]> Companions = new(StringComparer.Ordinal)
    {
        ["etcd"] = ["etcdctl", "etcdutl"],
        ["kube-apiserver"] = ["kubectl"],
        ["containerd"] = [Shim, "ctr"],
    };

    private static readonly string[] OwnFiles =
    [
        HostProfile.Path, KeyPaths.Agent, MachineFiles.Own + "agent.kubeconfig", MachineFiles.Own + "ca.crt", EtcdClientCertificate.Path,
        TrialFiles.Record, MachineSealing.ChoicePath,
    ];

    private static readonly string[] OwnFolders = [MachineFiles.Own + "authorities", MachineFiles.Own + "rotations"];

    /// <summary>By file, since hashing all programs takes seconds.</summary>
    private static readonly ConcurrentDictionary<(string Path, long Length, DateTime Written), string> Digests = new();

    private readonly Machine _machine;
    private readonly MachineFiles _files;
    private readonly UnitFiles _units;
    private readonly Accounts _accounts;
    private readonly FileCollection _found;

    public MachineSurvey(Machine machine)
    {
        (_machine, _files, _units, _accounts) = (machine, machine.Files, new UnitFiles(machine.Files), new Accounts(machine.Files));
        _found = new FileCollection(_files, _accounts);
    }

    public static string DigestOf(string path, MachineFiles files)
    {
        var file = new FileInfo(files.Locate(files.Resolve(path)));
        return Digests.GetOrAdd((file.FullName, file.Length, file.LastWriteTimeUtc), _ =>
        {
            using var content = file.OpenRead();
            return Convert.ToHexStringLower(SHA256.HashData(content));
        });
    }

    /// <exception cref="HostException">It is unknown how a service is started.</exception>
    public async Task<SavedMachine> Read(IReadOnlyList<string> furtherPaths, CancellationToken ct)
    {
        var described = await DescriptionReader.Files(_machine, ct);
        FoundProgram[] services = [.. described.Programs.Concat(described.Stopped).Where(one => !one.Disabled).OrderBy(one => one.Name)];
        _found.Logs.UnionWith(services.SelectMany(service => Values(service, LogFlags)));
        var programs = new List<SavedProgram>();
        foreach (var service in services)
        {
            AddService(service);
            if (_machine.Components[service.Unit].NextCommand.HasBinary)
            {
                programs.AddRange(await Programs(service, ct));
            }
        }

        AddKeys(described);
        AddOwn();
        furtherPaths.Append(KubeadmPatches.Folder).ToList().ForEach(_found.AddTree);
        var others = AddEnabling().Except([.. services.Select(service => service.Unit), OwnNames.AgentUnit]).ToArray();
        others.SelectMany(_units.FilesOf).ToList().ForEach(path => _found.Add(path));
        // Those of packages count here, too: the new machine must have them before anything changes.
        var started = others.Select(unit => _units.CommandOf(unit).Words is [['/', ..] file, ..] ? _found.AddWayTo(file) : null);
        var unknown = _found.Binaries.Concat(started.OfType<SavedFile>().Where(file => SystemPaths.IsOfPackage(file.Path)))
            .ExceptBy(programs.Select(program => program.Place.Path), binary => binary.Path).ToArray();
        programs.AddRange(unknown.Select(file => new SavedProgram(Path.GetFileName(file.Path), null, DigestOf(file.Path, _files), file)));

        SavedFile[] files = [.. _found.Files];
        var facts = await new FactsReader(_machine).Read(ct);
        var text = string.Join('\n', files.Select(file => Encoding.UTF8.GetString(file.Content ?? [])));
        var accounts = AccountsOf([.. files, .. programs.Select(program => program.Place)], text);
        return new SavedMachine(facts.HostName, facts.Architecture, files, [.. programs], accounts)
        {
            Hosts = (_files.Read("/etc/hosts") ?? "").Split('\n', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries),
            Addresses = [.. facts.Addresses.Intersect(Address().Matches(text).Select(match => match.Value)).Order(StringComparer.Ordinal)],
            OtherUnits = others,
            Pods = Pods(services) is [_, ..] pods ? pods : null,
            DataFolder = services.Any(service => service.Name == "etcd") ? (await MemberSetup.Read(_machine, ct)).Folder : null,
            LeftOut = [.. _found.LeftOut],
        };
    }

    private static IEnumerable<string> Values(FoundProgram service, string[] flags) =>
        flags.SelectMany(flag => service.Flags.GetValueOrDefault(flag, "").Split(',')).Where(path => path.StartsWith('/'));

    private void AddService(FoundProgram service)
    {
        string[] unit = [.. _machine.Components[service.Unit].Files.Where(path => !RebuildBlocks.IsOne(path))];
        Array.ForEach(unit, path => _found.Add(path));
        // A script may compute flags, so those that the program runs with count, too.
        var folder = WorkingFolder().Matches(string.Join('\n', unit.Select(_files.Read))).LastOrDefault()?.Groups[1].Value ?? "/";
        _found.AddNamedIn(string.Join(' ', ClusterProcesses.ServiceOf(service.Name, _files)?.Settings() ?? []), folder);
        string[] usual = service.Name == "containerd" ? ["/etc/containerd", "/etc/cni/net.d"] : [];
        Values(service, FolderFlags).Concat(usual).ToList().ForEach(_found.AddTree);
        Values(service, ["encryption-provider-config"]).ToList().ForEach(path => _found.Add(KeyPaths.RingOf(path)));
    }

    /// <summary>No flag has to name the key of a CA, or a certificate that a kubelet has made itself.</summary>
    private void AddKeys(HostDescription described)
    {
        var ofCertificates = described.Certificates.SelectMany(one => new[] { one.Path, one.Key, one.RotatedKey });
        var ofAuthorities = described.AuthorityKeys.SelectMany(one => new[] { one.Certificate, one.Key });
        var paths = ofCertificates.Concat(ofAuthorities).Concat(described.ClusterTrust).OfType<string>().Order(StringComparer.Ordinal);
        paths.ToList().ForEach(path => _found.Add(path, follows: false));
    }

    private void AddOwn()
    {
        _units.FilesOf(OwnNames.AgentUnit).Concat(OwnFiles).ToList().ForEach(path => _found.Add(path, follows: false));
        Array.ForEach(OwnFolders, _found.AddTree);
    }

    /// <summary>Adds the links by which the collected units start when the machine boots.</summary>
    /// <returns>The services that have one.</returns>
    private List<string> AddEnabling()
    {
        HashSet<string> collected = [.. _found.Files.Where(file => file.Kind == SavedKind.File).Select(file => file.Path)];
        var folders = _files.HasFolder(UnitFolder) ? Directory.GetDirectories(_files.Locate(UnitFolder)) : [];
        var links = folders.Where(folder => Path.GetExtension(folder) is ".wants" or ".requires")
            .SelectMany(Directory.GetFileSystemEntries)
            .Select(link => link[_files.Locate("").Length..])
            .Where(link => collected.Contains(_files.Resolve(link)))
            .Order(StringComparer.Ordinal)
            .ToList();
        links.ForEach(link => _found.Add(link));
        return [.. links.Select(link => Path.GetFileName(link)).Where(unit => Path.GetExtension(unit) == ".service").Distinct()];
    }

    private async Task<List<SavedProgram>> Programs(FoundProgram service, CancellationToken ct)
    {
        var name = service.Name;
        var started = ClusterProcesses.ServiceOf(name, _files)?.NextProgram ?? "";
        if (!started.StartsWith('/') || _found.AddWayTo(started) is not { } place)
        {
            throw new HostException($"the binary of {name} was not found: let its unit start it by its whole path");
        }

        var version = name == "haproxy" ? "" : await _machine.Components[service.Unit].ReadRelease(ct);
        var release = version.Length == 0 ? null : "v" + version;
        List<SavedProgram> found = [new(name, release, DigestOf(place.Path, _files), place)];
        foreach (var other in Companions.GetValueOrDefault(name, []))
        {
            if (_found.AddWayTo($"{Path.GetDirectoryName(started)}/{other}") is { } beside)
            {
                found.Add(new SavedProgram(other, release, DigestOf(beside.Path, _files), beside) { IsOptional = other != Shim });
            }
        }

        if (name == "kubelet" && KubeadmInstall.Describe(_files) is not null)
        {
            return [.. OfKubeadm()];
        }

        return name == ComponentPrograms.Containerd ? [.. found.Concat(OfPods()).DistinctBy(program => program.Place.Path)] : found;
    }

    private SavedPod[] Pods(FoundProgram[] services) =>
    [
        .. from service in services
           let component = _machine.Components[service.Unit]
           let image = component.NextCommand.Image
           where image is not null
           select new SavedPod(service.Name, component.Files.First(), image),
    ];

    /// <summary>They stay packages, or the machine could not be upgraded any more.</summary>
    private IEnumerable<SavedProgram> OfKubeadm() =>
        from package in KubeadmInstall.Installed(_files).Values.OrderBy(package => package.Name, StringComparer.Ordinal)
        let place = _found.AddWayTo("/usr/bin/" + package.Name)
        where place is not null
        select new SavedProgram(package.Name, "v" + ProgramVersion.Parse(package.Version), DigestOf(place.Path, _files), place)
        {
            Package = package.Version,
        };

    /// <summary>runc and CNI plugins. The control plane runs without them.</summary>
    private IEnumerable<SavedProgram> OfPods() =>
        from needed in PodPrograms.Needed(ClusterProcesses.ServiceOf(ComponentPrograms.Containerd, _files)!, _files)
        let place = needed.Path is null ? null : _found.AddWayTo(needed.Path)
        where place is not null
        select new SavedProgram(Path.GetFileName(needed.Path)!, null, DigestOf(place.Path, _files), place) { IsOptional = true };

    /// <param name="text">That of all files: units and HAProxy's configuration name users, too.</param>
    private SavedAccount[] AccountsOf(SavedFile[] files, string text)
    {
        string[] named = [.. Account().Matches(text).SelectMany(line => line.Groups[1].Value.Split(' ', StringSplitOptions.TrimEntries))];
        return _accounts.Describe(files.Select(file => file.Owner).Concat(named), files.Select(file => file.Group).Concat(named));
    }

    [GeneratedRegex(@"^[ \t]*WorkingDirectory[ \t]*=[ \t]*-?(/\S*)", RegexOptions.Multiline)]
    private static partial Regex WorkingFolder();

    [GeneratedRegex(@"^[ \t]*(?:(?:User|Group|SupplementaryGroups)[ \t]*=|(?:user|group)[ \t])(.*)", RegexOptions.Multiline)]
    private static partial Regex Account();

    [GeneratedRegex(@"\b(?!127\.)[0-9]{1,3}(\.[0-9]{1,3}){3}\b")]
    private static partial Regex Address();
}
