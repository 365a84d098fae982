using System.Security.Cryptography;
using Daytwo.Hosts.Files;

namespace Daytwo.Hosts.Restoring;

/// <summary>Files that a program of the control plane reads when it starts. It may have run for months since one was lost.</summary>
internal static class StartFiles
{
    private static readonly string[] PemFlags =
    [
        "cert-file", "key-file", "trusted-ca-file", "peer-cert-file", "peer-key-file", "peer-trusted-ca-file",
        "tls-cert-file", "tls-private-key-file", "client-ca-file", "etcd-cafile", "etcd-certfile", "etcd-keyfile",
        "service-account-key-file", "service-account-signing-key-file", "service-account-private-key-file", "root-ca-file",
        "kubelet-certificate-authority", "kubelet-client-certificate", "kubelet-client-key",
        "requestheader-client-ca-file", "proxy-client-cert-file", "proxy-client-key-file",
        "cluster-signing-cert-file", "cluster-signing-key-file",
    ];

    private static readonly string[] OtherFlags =
    [
        "kubeconfig", "authentication-kubeconfig", "authorization-kubeconfig", "config", "encryption-provider-config",
        "audit-policy-file", "admission-control-config-file", "authentication-config", "authorization-config",
    ];

    /// <returns>A sentence for each file that would keep the program from starting.</returns>
    public static IEnumerable<string> Obstacles(string program, IReadOnlyDictionary<string, string> flags, MachineFiles files)
    {
        foreach (var flag in PemFlags.Concat(OtherFlags))
        {
            // Only a whole path is certain, and systemd replaces variables when it starts the program.
            if (flags.GetValueOrDefault(flag) is not ['/', ..] path || path.Contains('$', StringComparison.Ordinal))
            {
                continue;
            }

            if (Fault(files.Read(path), PemFlags.Contains(flag)) is { } fault)
            {
                yield return $"{program} would not start: its --{flag} is {path}, which {fault}. Put that file back first";
            }
        }
    }

    private static string? Fault(string? text, bool isPem)
    {
        if (text is null)
        {
            return "is missing";
        }

        return isPem && !PemEncoding.TryFind(text, out _) ? "holds no certificate or key" : null;
    }
}
