using System.Net;
using System.Security.Cryptography;
using Daytwo.Hosts.Description;
using Daytwo.Hosts.Files;
using Daytwo.Hosts.Keys;
using Daytwo.Hosts.State;
using Daytwo.Pki;
using Daytwo.Pki.Issuing;
using Daytwo.Pki.Keys;
using Daytwo.Pki.Pem;
using Daytwo.Pki.Trust;

namespace Daytwo.Hosts.Services;

/// <summary>Asks like <see cref="LocalHealth"/>, and again with a certificate where kube-apiserver refuses anonymous requests.</summary>
internal static class AuthenticatedHealth
{
    private const string Program = "kube-apiserver";

    /// <summary>While kube-apiserver is stopped, any local user can listen on its port.</summary>
    private const int MaxAnswerBytes = 1 << 20;

    private static readonly string Refusal = LocalHealth.Describe("/readyz", (int)HttpStatusCode.Unauthorized, "");
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(5);

    /// <returns>What is wrong; null when nothing is.</returns>
    public static Task<string?> Fault(string service, MachineFiles files, TimeProvider time, CancellationToken ct) =>
        Fault(service, () => Identity(files, time), files, time, ct);

    /// <summary>For those who ask all the time: each new certificate would show in the audit log as one more client.</summary>
    /// <returns>What is wrong; null when nothing is.</returns>
    public static Task<string?> FaultAsAgent(string service, MachineFiles files, TimeProvider time, CancellationToken ct)
    {
        return files.Read(KeyPaths.Agent) is { } pem
            ? Fault(service, () => KeyedCertificate.From(PemDocument.Read("", pem), PemDocument.Read("", pem)), files, time, ct)
            : LocalHealth.Fault(service, files, time, ct);
    }

    private static async Task<string?> Fault(
        string service, Func<KeyedCertificate> login, MachineFiles files, TimeProvider time, CancellationToken ct)
    {
        var fault = await LocalHealth.Fault(service, files, time, ct);
        if (fault != Refusal
            || ClusterProcesses.FlagsOf(Program, files) is not { } flags
            || HealthAddress.Of(Program, flags, files.Read) is not { } address)
        {
            return fault;
        }

        try
        {
            using var identity = login();
            return await Ask(address, identity, ct);
        }
        catch (Exception e) when (e is HostException or PkiException)
        {
            return $"{fault}, and this machine cannot make a certificate to ask with: {e.Message}";
        }
        catch (Exception e) when (e is HttpRequestException || (e is OperationCanceledException && !ct.IsCancellationRequested))
        {
            return e.Message;
        }
    }

    /// <summary>Exists only in memory, and is in no group: every user may read <c>/readyz</c>.</summary>
    private static KeyedCertificate Identity(MachineFiles files, TimeProvider time)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var profile = new CertificateProfile { CommonName = "daytwo:health", Client = true };
        var request = new SigningRequest("", Authority.Cluster, profile.Request(key)) { Validity = TimeSpan.FromHours(1) };
        var certificate = new ClusterKeys(files, time).Sign([request])[""];
        return KeyedCertificate.From(PemDocument.Read("", certificate), PemDocument.Read("", key.ExportPkcs8PrivateKeyPem()));
    }

    private static async Task<string?> Ask(Uri address, KeyedCertificate identity, CancellationToken ct)
    {
        using var handler = new SocketsHttpHandler { UseProxy = false, AllowAutoRedirect = false };
        // The port is on this machine, and nothing secret is sent to it.
        ServerTrust.Anyone().ApplyTo(handler.SslOptions);
        handler.SslOptions.ClientCertificateContext = identity.Context;
        using var client = new HttpClient(handler) { Timeout = Timeout, MaxResponseContentBufferSize = MaxAnswerBytes };
        using var answer = await client.GetAsync(address, ct);
        return answer.IsSuccessStatusCode
            ? null
            : LocalHealth.Describe(address.AbsolutePath, (int)answer.StatusCode, await answer.Content.ReadAsStringAsync(ct));
    }
}
