using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Machines.Keys;
using Daytwo.Agent.Machines.Processes;
using Daytwo.Agent.Machines.Units;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Keys;
using Daytwo.Pki;
using Daytwo.Pki.Keys;
using Daytwo.Pki.Pem;

namespace Daytwo.Agent.Machines.Services;

/// <summary>Asks like <see cref="LocalHealth"/>, and again with a certificate where kube-apiserver refuses anonymous requests.</summary>
internal static class AuthenticatedHealth
{
    private const string Program = "kube-apiserver";

    /// <returns>What is wrong; null when nothing is.</returns>
    public static async Task<ServiceFault?> Fault(string service, MachineFiles files, TimeProvider time, CancellationToken ct)
    {
        var refusal = await LocalHealth.Fault(service, files, time, ct);
        if (refusal is not { IsRefusal: true }
            || ClusterProcesses.FlagsOf(Program, files) is not { } flags
            || HealthAddress.Of(Program, flags, files.Read) is not { } address)
        {
            return refusal;
        }

        // Existing certificates come first: each new one shows in the audit log as one more client.
        (string? Certificate, string? Key)[] existing =
        [
            (KeyPaths.Agent, KeyPaths.Agent),
            (flags.GetValueOrDefault("kubelet-client-certificate"), flags.GetValueOrDefault("kubelet-client-key")),
        ];
        foreach (var (certificate, key) in existing)
        {
            using var login = Load(certificate, key, files);
            var fault = login is null ? refusal : await LocalHealth.Check(address, ct, login);
            if (fault is not { IsRefusal: true })
            {
                return fault;
            }
        }

        try
        {
            // In no group: every user may read /readyz.
            using var login = BriefLogin.Issue(files, time, "daytwo:health");
            return await LocalHealth.Check(address, ct, login);
        }
        catch (Exception e) when (e is HostException or PkiException)
        {
            return refusal with { Message = $"{refusal}, and this machine cannot make a certificate to ask with: {e.Message}" };
        }
    }

    /// <returns>Null when there is no such login, or it is damaged.</returns>
    public static KeyedCertificate? Load(string? certificate, string? key, MachineFiles files)
    {
        try
        {
            return certificate is null || key is null ? null : Pair(files.Read(certificate) ?? "", files.Read(key) ?? "");
        }
        catch (PkiException)
        {
            return null;
        }
    }

    private static KeyedCertificate Pair(string certificate, string key) =>
        KeyedCertificate.From(PemDocument.Read("", certificate), PemDocument.Read("", key));
}
