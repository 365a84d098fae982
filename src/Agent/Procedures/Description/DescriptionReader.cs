using System.Security.Cryptography;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Daytwo.Agent.Machines;
using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Machines.Keys;
using Daytwo.Agent.Machines.Kubeadm;
using Daytwo.Agent.Machines.Plugins;
using Daytwo.Agent.Machines.Processes;
using Daytwo.Agent.Machines.Programs;
using Daytwo.Agent.Machines.State;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Authorities;
using Daytwo.AgentApi.Description;
using Daytwo.Kubernetes.Yaml;
using Daytwo.Pki;
using Daytwo.Pki.Issuing;
using Daytwo.Pki.Pem;

namespace Daytwo.Agent.Procedures.Description;

/// <summary>
/// Describes a machine by the processes of its services, because their flags are what counts: units may take them from variables and
/// drop-ins.
/// </summary>
internal sealed partial class DescriptionReader(Machine machine)
{
    private const string Agent = MachineFiles.Own + "agent.kubeconfig";

    /// <summary>The flags that name a certificate, and those that name its key.</summary>
    private static readonly Dictionary<string, string> KeyFlags = new(StringComparer.Ordinal)
    {
        ["cert-file"] = "key-file",
        ["client-cert-file"] = "client-key-file",
        ["peer-cert-file"] = "peer-key-file",
        ["peer-client-cert-file"] = "peer-client-key-file",
        ["tls-cert-file"] = "tls-private-key-file",
        ["config.tlsCertFile"] = "config.tlsPrivateKeyFile",
        ["etcd-certfile"] = "etcd-keyfile",
        ["kubelet-client-certificate"] = "kubelet-client-key",
        ["proxy-client-cert-file"] = "proxy-client-key-file",
    };

    private readonly MachineFiles _files = machine.Files;
    private readonly TrustStore _trust = new(machine.Files);
    private readonly List<string> _damaged = [];
    private readonly List<string> _clusterTrust = [];
    private readonly Dictionary<string, FoundKubeconfig> _kubeconfigs = new(StringComparer.Ordinal);
    private IReadOnlyList<TrustedAuthorities> _authorities = [];

    /// <summary>Which files the programs use. No program is asked for its version.</summary>
    public static Task<HostDescription> Files(Machine machine, CancellationToken ct) =>
        new DescriptionReader(machine).Read(_ => Task.FromResult(""), ct);

    /// <summary>Whether a flag names a certificate whose key another flag must name. A kubelet may have made its own.</summary>
    public static bool HasKeyFlag(string flag) => KeyFlags.ContainsKey(flag) && flag != "config.tlsCertFile";

    /// <param name="version">Asks a program for its version.</param>
    public async Task<HostDescription> Read(Func<string, Task<string>> version, CancellationToken ct)
    {
        var running = await machine.ReadProcesses(ct);
        Try("a CA", () => _authorities = _trust.Read());
        var programs = new List<FoundProgram>();
        var stopped = new List<FoundProgram>();
        var certificates = new CertificateInventory(_authorities);
        foreach (var process in running.Services.Concat(running.Stopped))
        {
            if (running.Disabled.Contains(process.Unit))
            {
                stopped.Add(new FoundProgram(process.Name, process.Unit, "", new Dictionary<string, string>()) { Disabled = true });
                continue;
            }

            var flags = process.Flags.ToDictionary(StringComparer.Ordinal);
            Try("the configuration of " + process.Name, () => AddConfiguration(flags, process.Name, process.Owner));
            var release = process.Image is { } image ? ProgramVersion.OfImage(image) : await version(process.Program);
            var program = new FoundProgram(process.Name, process.Unit, release, flags)
            {
                Fixed = KubeadmInstall.Owns(process, _files)
                    ? KubeadmInstall.Objection(process.Name, _files)
                    : ProgramPlace.Objection(process.Program, _files),
            };
            (running.Services.Contains(process) ? programs : stopped).Add(program);
            // A copy of the certificate in the file of its key is not in use.
            foreach (var (flag, path) in flags.Where(flag => flag.Value.StartsWith('/') && !KeyFlags.ContainsValue(flag.Key)))
            {
                Try(path, () => Inspect(program, process.Owner, flag, path, certificates));
            }

            foreach (var pair in (flags.GetValueOrDefault(ProgramFlags.FurtherCertificates) ?? "").Split(';', StringSplitOptions.RemoveEmptyEntries))
            {
                // Names may follow behind a colon.
                var files = pair.Split(':')[0].Split(',');
                var key = files.Length > 1 ? new PemPlace(files[1]) : null;
                Try(files[0], () => AddPair(program, process.Owner, new PemPlace(files[0]), key, certificates, rotates: false));
            }
        }

        if (KubeadmInstall.HasSetUpControlPlane(programs.Concat(stopped)))
        {
            AddKubeadmsOwn(certificates);
        }

        if (_files.Exists(Agent))
        {
            var agent = new FoundProgram("daytwo", "", "", new Dictionary<string, string>());
            Try(Agent, () => Inspect(agent, ProcessOwner.Root, "kubeconfig", Agent, certificates));
        }

        // A program that does not run now uses its certificates all the same. One that runs may have got others from its owner.
        var noted = ProfileFile.Read(_files)?.Components ?? [];
        foreach (var component in noted.Where(component => !_trust.IsAdopted || running[component.Program] is null))
        {
            foreach (var path in component.Certificates.Where(path => !certificates.Has(path)))
            {
                var text = Text(path, ProcessOwner.Root);
                Try(path, () => certificates.Add(path, text, HoldsKey(text) ? path : null, component.Program));
            }
        }

        var network = PodNetworks.Of(_files) is [var first, ..] ? first : null;
        var found = new HostDescription
        {
            Programs = programs,
            Stopped = stopped,
            PendingRestarts = [.. new RestartJournal(_files).Read().Order(StringComparer.Ordinal)],
            ProgramsInContainers = running.InContainers,
            HasManifestWithoutKubelet = running.UnitOf("kubelet") is null && _files.Exists("/etc/kubernetes/manifests/kube-apiserver.yaml"),
            PodNetwork = network,
            PodNetworkPlugins = network is null ? [] : PodNetworks.PluginsOf(network, _files),
            Certificates = certificates.ToList(),
            Kubeconfigs = [.. _kubeconfigs.Values],
            Authorities = _authorities,
            ClusterTrust = _clusterTrust,
            Damaged = [.. _damaged.Distinct()],
        };
        found = found with { AuthorityKeys = new AuthorityFiles(_files).Describe(found) };
        return _trust.IsAdopted ? found with { Authorities = [.. _authorities.Select(WithIssued)] } : found;

        TrustedAuthorities WithIssued(TrustedAuthorities one) => one with { Issued = AuthorityFlags.Issued(found, one.Authority) };
    }

    /// <summary>The certificates that kubeadm itself uses. No program names them.</summary>
    private void AddKubeadmsOwn(CertificateInventory certificates)
    {
        var kubeadm = new FoundProgram(KubeadmInstall.Name, "", "", new Dictionary<string, string>());
        foreach (var path in KubeadmInstall.Logins.Where(_files.Exists))
        {
            Try(path, () => Inspect(kubeadm, ProcessOwner.Root, "kubeconfig", path, certificates));
        }

        var (certificate, key) = (KubeadmInstall.EtcdClient + ".crt", KubeadmInstall.EtcdClient + ".key");
        if (_files.Exists(certificate) && _files.Exists(key))
        {
            Try(
                certificate,
                () => AddPair(kubeadm, ProcessOwner.Root, new PemPlace(certificate), new PemPlace(key), certificates, rotates: false));
        }
    }

    /// <summary>A file that cannot be read is named, and keeps nobody from seeing the rest.</summary>
    private void Try(string path, Action read)
    {
        try
        {
            read();
        }
        catch (Exception e)
            when (e is HostException or PkiException or CryptographicException or FormatException or InvalidOperationException)
        {
            _damaged.Add($"{path} cannot be read: {e.Message.Split('\n')[0]}");
        }
    }

    /// <summary>Adds what the configuration of a program says, and which files a kubelet makes itself when nothing names others.</summary>
    private void AddConfiguration(Dictionary<string, string> flags, string program, ProcessOwner owner)
    {
        if (program == "containerd")
        {
            // Its configuration is TOML, and names no certificate of the cluster.
            return;
        }

        Add(flags, flags.GetValueOrDefault("config") ?? (program == "haproxy" ? flags.GetValueOrDefault("f") : null), program, owner);
        if (program != "kubelet")
        {
            return;
        }

        if (flags.GetValueOrDefault("config-dir") is { } folder && Directory.Exists(_files.Locate(folder)))
        {
            foreach (var file in Directory.GetFiles(_files.Locate(folder), "*.conf").Select(Path.GetFileName).Order(StringComparer.Ordinal))
            {
                Add(flags, $"{folder}/{file}", program, owner);
            }
        }

        if (flags.GetValueOrDefault("tls-cert-file") is null && flags.GetValueOrDefault("config.tlsCertFile") is null or "")
        {
            var requestsItsOwn = IsTrue(flags, "serverTLSBootstrap", "rotate-server-certificates");
            var serving = KubeletFile(flags, requestsItsOwn ? FoundCertificate.KubeletServing : "kubelet.crt");
            if (!KubeadmInstall.HasSetUpKubelet(_files) || !IsSelfMade(Text(serving, owner)))
            {
                flags["config.tlsCertFile"] = serving;
            }
        }
    }

    /// <summary>kubeadm leaves each kubelet with a certificate that it has signed itself. Nobody verifies it, so it may expire.</summary>
    private static bool IsSelfMade(string text)
    {
        using var certificate = text.Length == 0 ? null : PemDocument.FirstCertificate(text);
        return certificate?.Issuer.Contains("-ca@", StringComparison.Ordinal) == true;
    }

    /// <param name="flag">Says the same as the field, and wins.</param>
    private static bool IsTrue(IReadOnlyDictionary<string, string> flags, string field, string flag) =>
        (flags.GetValueOrDefault(flag) ?? flags.GetValueOrDefault("config." + field)) == "true";

    private static string KubeletFile(IReadOnlyDictionary<string, string> flags, string name) =>
        $"{(flags.GetValueOrDefault("cert-dir") ?? "/var/lib/kubelet/pki").TrimEnd('/')}/{name}";

    /// <summary>Adds what a configuration file says on its top level; of HAProxy's, how it checks servers.</summary>
    private void Add(Dictionary<string, string> flags, string? path, string program, ProcessOwner owner)
    {
        if (path is null || Text(path, owner) is not { Length: > 0 } text)
        {
            return;
        }

        if (program == "haproxy")
        {
            var lines = text.Split('\n').Select(line => line.Trim()).Where(line => !line.StartsWith('#')).ToArray();
            flags["config.httpchk"] = lines.Any(line => line.StartsWith("option httpchk", StringComparison.Ordinal)) ? "true" : "false";
            flags["config.shutdown-sessions"] =
                lines.Any(line => line.Contains("on-marked-down shutdown-sessions", StringComparison.Ordinal)) ? "true" : "false";
            flags["config.timeouts"] = string.Join(',', lines.Select(line => Timeout().Match(line)).Where(line => line.Success).Select(line => line.Groups["of"].Value));
            flags["config.servers"] = string.Join(' ', lines.Select(line => Server().Match(line)).Where(line => line.Success).Select(line => line.Groups["address"].Value).Distinct());
            _clusterTrust.AddRange(lines.SelectMany(line => AuthorityFile().Matches(line)).Select(file => file.Value));
            return;
        }

        var folder = Path.GetDirectoryName(Path.GetFullPath(path, "/"))!;
        foreach (var (name, value) in Yaml(path, text))
        {
            if (name == "featureGates" && value is JsonObject gates)
            {
                flags["config." + name] = string.Join(',', gates.Select(gate => $"{gate.Key}={gate.Value}"));
            }
            else if (name == "clientConnection" && value is JsonObject connection && (string?)connection["kubeconfig"] is { } kubeconfig)
            {
                flags["config.clientConnection.kubeconfig"] = kubeconfig;
            }
            else if (name == "authentication" && value is JsonObject logins && (string?)logins["x509"]?["clientCAFile"] is { } authority)
            {
                _clusterTrust.Add(Path.GetFullPath(authority, folder));
            }
            else if (name is "tlsCertFile" or "tlsPrivateKeyFile" && value?.ToString() is { Length: > 0 } file)
            {
                flags["config." + name] = file.StartsWith('/') ? file : Path.GetFullPath(file, folder);
            }
            else if (value is JsonValue or JsonArray)
            {
                flags["config." + name] = value is JsonArray list ? string.Join(',', list) : value.ToString();
            }
        }
    }

    private void Inspect(FoundProgram program, ProcessOwner owner, string flag, string path, CertificateInventory certificates)
    {
        var (certificate, key, rotates) = flag.EndsWith("kubeconfig", StringComparison.Ordinal)
            ? PairOfKubeconfig(program, owner, path)
            : PairOfFlag(program, owner, flag, path);
        if (certificate is not null)
        {
            AddPair(program, owner, certificate, key, certificates, rotates);
        }

        // Such a kubelet does not start once the certificate in its kubeconfig has expired, although it has long used another.
        if (rotates && flag == "kubeconfig" && program.Flags.ContainsKey("bootstrap-kubeconfig")
            && ProgramLogin.Read(path, Text(path, owner)) is { Certificate: { Embedded: not null } first, Key: { } itsKey })
        {
            AddPair(program, owner, first, itsKey, certificates, rotates: false);
        }
    }

    private (PemPlace? Certificate, PemPlace? Key, bool Rotates) PairOfKubeconfig(FoundProgram program, ProcessOwner owner, string path)
    {
        var (server, authority, certificate, key) = ProgramLogin.Read(path, Text(path, owner));
        if (authority is not null)
        {
            _clusterTrust.Add(authority.Path);
        }

        // From its first renewal on, a kubelet uses only its own file.
        var rotates = IsTrue(program.Flags, "rotateCertificates", "rotate-certificates");
        var renewed = KubeletFile(program.Flags, "kubelet-client-current.pem");
        if (rotates && _files.Exists(renewed))
        {
            certificate = key = new PemPlace(renewed);
        }

        var isEmbedded = certificate?.Embedded is not null || key?.Embedded is not null;
        _kubeconfigs[path] = new FoundKubeconfig(path, server, isEmbedded) { Certificate = certificate?.Path };
        return (certificate, key ?? (rotates ? certificate : null), rotates);
    }

    private (PemPlace? Certificate, PemPlace? Key, bool Rotates) PairOfFlag(
        FoundProgram program, ProcessOwner owner, string flag, string path)
    {
        var certificate = new PemPlace(path);
        if (path == KubeletFile(program.Flags, FoundCertificate.KubeletServing))
        {
            return (certificate, certificate, true);
        }

        var keyFlag = KeyFlags.GetValueOrDefault(flag, "");
        if (flag == AuthorityFlags.SigningCertificate && Text(path, owner) is { Length: > 0 } text)
        {
            // Where nobody requests certificates, an ordinary one does no harm in this flag.
            using var signing = PemDocument.FirstCertificate(text);
            keyFlag = CertificateAuthority.IsAuthority(signing) ? "" : AuthorityFlags.SigningKey;
        }

        var key = keyFlag.Length > 0 ? program.Flags.GetValueOrDefault(keyFlag) : null;
        return (certificate, string.IsNullOrEmpty(key) ? null : new PemPlace(key), false);
    }

    private void AddPair(
        FoundProgram program, ProcessOwner owner, PemPlace certificate, PemPlace? key, CertificateInventory certificates, bool rotates)
    {
        var text = certificate.Text(ReadAsOwner);
        // A full disk leaves empty files. What another user may not read looks empty, too.
        var isRead = text.Length > 0 || (owner.IsRoot && _files.Exists(certificate.Path));
        if (key is not null && isRead && !text.Contains(CertificateInventory.CertificateStart, StringComparison.Ordinal))
        {
            throw new HostException($"{certificate.Path} holds no certificate");
        }

        if (key is not null && !owner.IsRoot && !HoldsKey(key.Text(ReadAsOwner)))
        {
            // It would be replaced together with the certificate, and may be anything that this user wants to get rid of.
            key = null;
        }

        certificates.Add(certificate.Path, text, key?.Path, program.Name, rotates);

        string ReadAsOwner(string path) => Text(path, owner);
    }

    private static bool HoldsKey(string text) => PemDocument.Read("", text).Blocks.Any(block => block.IsPrivateKey);

    private static JsonObject Yaml(string path, string text)
    {
        try
        {
            return YamlReader.ReadAll(text, path) is [JsonObject document, ..] ? document : [];
        }
        catch (YamlSyntaxException e)
        {
            throw new HostException(e.Message, e);
        }
    }

    private string Text(string path, ProcessOwner reader) => reader.Read(_files.Locate(path));

    [GeneratedRegex(@"(?<=\sca-file\s+)/\S+")]
    private static partial Regex AuthorityFile();

    [GeneratedRegex(@"^timeout\s+(?<of>\S+)")]
    private static partial Regex Timeout();

    [GeneratedRegex(@"^server\s+\S+\s+(?<address>[^\s:]+)")]
    private static partial Regex Server();
}
