using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text.Json;
using Daytwo.Agent.Machines;
using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Machines.Keys;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Joining;
using Daytwo.AgentApi.KeyRotation;
using Daytwo.AgentApi.Keys;
using Daytwo.AgentApi.Protocol;
using Daytwo.AgentApi.State;
using Daytwo.Pki.Issuing;

namespace Daytwo.Agent.Procedures.KeyRotation;

/// <summary>Signs and seals a <see cref="KeyParcel"/>, and opens one.</summary>
/// <remarks>
/// Guarantee: the operator, which carries them, can neither read them nor pass off keys of its own; see <see cref="ControlPlaneSeal"/>.
/// </remarks>
internal static class ParcelSeal
{
    private const string Purpose = "keys of a rotation";

    /// <param name="receiver">The certificate of another agent, PEM.</param>
    public static string Seal(KeySuccession keys, string receiver, Machine machine)
    {
        using var other = ControlPlaneAgent(receiver, machine);
        var pem = Own(machine.Files);
        using var own = X509Certificate2.CreateFromPem(pem, pem);
        using var key = own.GetECDsaPrivateKey()!;
        var content = JsonSerializer.SerializeToUtf8Bytes(keys, HostsJson.Default.KeySuccession);
        var parcel = new KeyParcel(content, own.ExportCertificatePem(), key.SignData(content, HashAlgorithmName.SHA256));
        var packed = JsonSerializer.SerializeToUtf8Bytes(parcel, HostsJson.Default.KeyParcel);
        return new ControlPlaneSeal(machine.Files).Seal(Purpose, packed, other).ToBase64();
    }

    public static KeySuccession Open(SealedKeys keys, Machine machine)
    {
        var parcel = JsonSerializer.Deserialize(new ControlPlaneSeal(machine.Files).Open(Purpose, keys), HostsJson.Default.KeyParcel)!;
        using var sender = ControlPlaneAgent(parcel.Sender, machine);
        using var key = sender.GetECDsaPublicKey();
        return key?.VerifyData(parcel.Content.AsSpan(), parcel.Signature, HashAlgorithmName.SHA256) == true
            ? JsonSerializer.Deserialize(parcel.Content, HostsJson.Default.KeySuccession)!
            : throw new HostException($"the keys are not signed by {sender.Subject}");
    }

    private static string Own(MachineFiles files) => files.Read(KeyPaths.Agent) ?? throw new HostException($"{KeyPaths.Agent} is missing");

    private static X509Certificate2 ControlPlaneAgent(string pem, Machine machine)
    {
        using var certificate = X509Certificate2.CreateFromPem(pem);
        return new AuthorityFiles(machine.Files).Signer(certificate) == Authority.Cluster
            && RequestedCertificate.Of(certificate).Organizations.Contains(MachineCertificates.ControllerGroup)
            && certificate.NotAfter > machine.Time.GetUtcNow()
                ? new X509Certificate2(certificate)
                : throw new HostException($"{certificate.Subject} is not the agent of a control plane machine of this cluster");
    }
}
