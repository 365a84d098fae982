using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Authentication;
using System.Security.Cryptography;
using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Machines.Members;
using Daytwo.Agent.Machines.Services;
using Daytwo.AgentApi.Description;
using Daytwo.Pki;
using Daytwo.Pki.Keys;
using Daytwo.Pki.Pem;
using Daytwo.Pki.Trust;
using Daytwo.Platforms;

namespace Daytwo.Agent.Procedures.Description;

/// <summary>Compares the certificates in files with those that the running servers show.</summary>
internal sealed class ServedCertificates(MachineFiles files)
{
    private const int KubeletPort = 10250;

    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(5);

    /// <returns>The certificates, with whether each is served: by all servers that use it.</returns>
    public async Task<IReadOnlyList<FoundCertificate>> Compare(HostDescription found, CancellationToken ct)
    {
        var compared = found.Certificates.ToDictionary(certificate => certificate.Path, StringComparer.Ordinal);
        foreach (var server in found.Programs.SelectMany(Servers).Where(server => compared.ContainsKey(server.Path)))
        {
            if (await SerialNumber(server, ct) is { } serial)
            {
                var certificate = compared[server.Path];
                compared[server.Path] = certificate with { Served = certificate.Served != false && serial == certificate.SerialNumber };
            }
        }

        return [.. found.Certificates.Select(certificate => compared[certificate.Path])];
    }

    /// <summary>The ports of a program, by the flags that name their certificates.</summary>
    private IEnumerable<Server> Servers(FoundProgram program)
    {
        var flags = program.Flags;
        switch (program.Name)
        {
            case "etcd":
                // etcd logs every client that it refuses, so it is shown certificates that it knows.
                var access = MemberAccess.Of(files);
                yield return new Server(flags.GetValueOrDefault("cert-file"), Address("listen-client-urls"), access.Certificate, access.Key);
                yield return new Server(
                    flags.GetValueOrDefault("peer-cert-file"),
                    Address("listen-peer-urls"),
                    flags.GetValueOrDefault("peer-cert-file"),
                    flags.GetValueOrDefault("peer-key-file"));
                break;
            case "kube-apiserver" or "kube-controller-manager" or "kube-scheduler" when flags.TryGetValue("tls-cert-file", out var path):
                // Not just any loopback port: a proxy there may lead to another machine.
                yield return new Server(path, HealthAddress.Of(program.Name, flags, files.Read));
                break;
            case "kubelet":
                var host = IPAddress.TryParse(Setting("address", "address"), out var given) ? given : IPAddress.Any;
                var port = ushort.TryParse(Setting("port", "port"), out var number) && number > 0 ? number : KubeletPort;
                yield return new Server(Setting("tls-cert-file", "tlsCertFile"), Reachable($"https://{new IPEndPoint(host, port)}"));
                break;
            default:
                break;
        }

        string? Setting(string flag, string field) => flags.GetValueOrDefault(flag) ?? flags.GetValueOrDefault("config." + field);

        Uri? Address(string flag) => flags.GetValueOrDefault(flag, "").Split(',').Select(Reachable).OfType<Uri>().FirstOrDefault();
    }

    /// <returns>Where this machine reaches a server that listens at an address; null when that is without TLS.</returns>
    private static Uri? Reachable(string listening)
    {
        if (!Uri.TryCreate(listening, UriKind.Absolute, out var address) || address.Scheme != "https")
        {
            return null;
        }

        return address.Host is "0.0.0.0" or "[::]" ? new UriBuilder(address) { Host = "127.0.0.1" }.Uri : address;
    }

    /// <summary>Null when the server cannot be asked.</summary>
    private async Task<string?> SerialNumber(Server server, CancellationToken ct)
    {
        if (server.Address is not { } address)
        {
            return null;
        }

        using var deadline = new TimeLimit(Timeout, ct);
        try
        {
            using var client = server is { ClientCertificate: { Length: > 0 } certificate, ClientKey: { } key }
                ? KeyedCertificate.From(Document(certificate), Document(key))
                : null;
            // A resumed session would show the certificate with which it began.
            var options = new SslClientAuthenticationOptions { TargetHost = address.IdnHost, AllowTlsResume = false };
            if (client is not null)
            {
                options.ClientCertificateContext = client.Context;
            }

            // Only the certificate is looked at; nothing is sent.
            ServerTrust.Anyone().ApplyTo(options);
            var endpoint = new DnsEndPoint(address.IdnHost, address.Port);
            using var shown = await Platform.Current.ServedCertificate(endpoint, options, deadline.Token);
            return shown?.SerialNumber;
        }
        catch (Exception e) when (
            e is IOException or SocketException or AuthenticationException or CryptographicException or PkiException)
        {
            return null;
        }
        catch (OperationCanceledException) when (!ct.IsCancellationRequested)
        {
            return null;
        }
    }

    private PemDocument Document(string path) => PemDocument.Read(path, files.Read(path) ?? "");

    private sealed record Server(string? Certificate, Uri? Address, string? ClientCertificate = null, string? ClientKey = null)
    {
        public string Path => Certificate ?? "";
    }
}
