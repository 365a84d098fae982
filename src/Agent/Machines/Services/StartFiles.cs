using System.Globalization;
using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Machines.Processes;
using Daytwo.Kubernetes.Yaml;
using Daytwo.Pki.Keys;
using Daytwo.Pki.Pem;

namespace Daytwo.Agent.Machines.Services;

/// <summary>Files that a program of the control plane reads when it starts. It may have run for months since one was damaged.</summary>
internal static class StartFiles
{
    /// <summary>A file that was written just before the start may seem later: the kernel gives the time of its boot in seconds.</summary>
    public static readonly TimeSpan StartTolerance = TimeSpan.FromSeconds(2);

    private static readonly string[] PemFlags =
    [
        "cert-file", "key-file", "trusted-ca-file", "peer-cert-file", "peer-key-file", "peer-trusted-ca-file",
        "tls-cert-file", "tls-private-key-file", "client-ca-file", "etcd-cafile", "etcd-certfile", "etcd-keyfile",
        "service-account-key-file", "service-account-signing-key-file", "service-account-private-key-file", "root-ca-file",
        "kubelet-certificate-authority", "kubelet-client-certificate", "kubelet-client-key",
        "requestheader-client-ca-file", "proxy-client-cert-file", "proxy-client-key-file",
        "cluster-signing-cert-file", "cluster-signing-key-file",
    ];

    private static readonly (string Certificate, string Key)[] PairFlags =
    [
        ("cert-file", "key-file"), ("peer-cert-file", "peer-key-file"), ("tls-cert-file", "tls-private-key-file"),
        ("etcd-certfile", "etcd-keyfile"), ("proxy-client-cert-file", "proxy-client-key-file"),
        ("cluster-signing-cert-file", "cluster-signing-key-file"),
    ];

    /// <summary>Files that people edit, and that only the program itself can judge.</summary>
    private static readonly string[] SettingsFlags =
        ["config", "audit-policy-file", "admission-control-config-file", "authentication-config", "authorization-config"];

    private static readonly string[] YamlFlags =
        ["kubeconfig", "authentication-kubeconfig", "authorization-kubeconfig", "encryption-provider-config", .. SettingsFlags];

    /// <summary>The files that <see cref="Obstacles"/> reads.</summary>
    public static IEnumerable<string> Of(IReadOnlyDictionary<string, string> flags) =>
        Named(PemFlags.Concat(YamlFlags), flags).Select(named => named.Path);

    /// <returns>A sentence for each file that would keep the program from starting.</returns>
    public static IEnumerable<string> Obstacles(string program, IReadOnlyDictionary<string, string> flags, MachineFiles files)
    {
        var intact = new Dictionary<string, PemDocument>(StringComparer.Ordinal);
        foreach (var (flag, path) in Named(PemFlags.Concat(YamlFlags), flags))
        {
            var (text, isPem) = (files.Read(path), PemFlags.Contains(flag));
            if (Fault(text, isPem) is { } fault)
            {
                yield return $"{program} would not start: its --{flag} is {path}, which {fault}. Put that file back first";
            }
            else if (isPem)
            {
                intact[flag] = PemDocument.Read(path, text!);
            }
        }

        var signs = !flags.GetValueOrDefault("controllers", "").Contains("signing", StringComparison.Ordinal);
        if (signs && intact.GetValueOrDefault("cluster-signing-cert-file") is { } signer && signer.Authorities().Count > 1)
        {
            yield return $"{program} would end whenever it leads: its --cluster-signing-cert-file {signer.Name} has several certificates. "
                + "Give it a file with only the one that signs";
        }

        foreach (var (certificate, key) in PairFlags.Where(pair => intact.ContainsKey(pair.Certificate) && intact.ContainsKey(pair.Key)))
        {
            if (KeyedCertificateFaults.Mismatch(intact[certificate], intact[key]) is { } mismatch)
            {
                yield return $"{program} would not start with its --{certificate} and --{key}: {mismatch}. Put the right files back first";
            }
        }
    }

    /// <returns>A sentence for each file that the running program could no longer open, as after a chmod.</returns>
    public static IEnumerable<string> Denied(string program, IReadOnlyDictionary<string, string> flags, MachineFiles files)
    {
        if (ClusterProcesses.ServiceOf(program, files) is not { Owner.IsRoot: false, StartedAt: not null } running)
        {
            return [];
        }

        return Named(PemFlags.Concat(YamlFlags), flags)
            .Where(named => running.Owner.IsDenied(files.Locate(named.Path)))
            .Select(named => $"{program} would not start: its --{named.Flag} is {named.Path}, which the user of {running.Unit} may not "
                + "read. Give that user the file, and access to its folders");
    }

    /// <param name="started">When the program that runs now has started.</param>
    /// <returns>A sentence for each file of settings that it has never started with.</returns>
    public static IEnumerable<string> Untried(
        string program, IReadOnlyDictionary<string, string> flags, DateTimeOffset started, MachineFiles files)
    {
        foreach (var (flag, path) in Named(SettingsFlags, flags).Where(named => IsNewer(named.Path, started, files)))
        {
            var changed = ChangedAt(path, files).ToString("u", CultureInfo.InvariantCulture);
            yield return $"{path} was changed at {changed}, after {program} had read it as its --{flag}. A mistake in it would stop the "
                + $"restore: to find out, restart {program} on one machine first";
        }
    }

    public static bool IsNewer(string path, DateTimeOffset started, MachineFiles files) =>
        files.Exists(path) && ChangedAt(path, files) > started + StartTolerance;

    private static DateTime ChangedAt(string path, MachineFiles files)
    {
        using var file = File.OpenHandle(files.Locate(path));
        return File.GetLastWriteTimeUtc(file);
    }

    /// <summary>Only a whole path is certain, and systemd replaces variables when it starts the program.</summary>
    private static IEnumerable<(string Flag, string Path)> Named(IEnumerable<string> wanted, IReadOnlyDictionary<string, string> flags) =>
        wanted.Select(flag => (Flag: flag, Path: flags.GetValueOrDefault(flag, "")))
            .Where(named => named.Path.StartsWith('/') && !named.Path.Contains('$', StringComparison.Ordinal));

    private static string? Fault(string? text, bool isPem)
    {
        if (text is null)
        {
            return "is missing";
        }

        if (isPem)
        {
            return PemDocument.Read("", text).Blocks.Count > 0 ? null : "holds no certificate or key";
        }

        try
        {
            return YamlReader.ReadAll(text, "").Count == 0 ? "is empty" : null;
        }
        catch (YamlSyntaxException)
        {
            // Without the parser's words: they may quote a key, and a drill writes this sentence into a status.
            return "is not valid YAML";
        }
    }
}
