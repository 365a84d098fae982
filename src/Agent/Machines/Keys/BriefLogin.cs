using System.Security.Cryptography;
using Daytwo.Agent.Machines.Files;
using Daytwo.AgentApi.Keys;
using Daytwo.AgentApi.State;
using Daytwo.Pki.Issuing;
using Daytwo.Pki.Keys;
using Daytwo.Pki.Pem;

namespace Daytwo.Agent.Machines.Keys;

/// <summary>A login to the API that a control plane machine signs for itself. It exists only in memory, for an hour at most.</summary>
internal static class BriefLogin
{
    public static KeyedCertificate Issue(MachineFiles files, TimeProvider time, string user, params string[] groups)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var profile = new CertificateProfile { CommonName = user, Organizations = groups, Client = true };
        var request = new SigningRequest("", Authority.Cluster, profile.Request(key)) { Validity = TimeSpan.FromHours(1) };
        var certificate = new ClusterKeys(files, time).Sign([request])[""];
        return KeyedCertificate.From(PemDocument.Read("", certificate), PemDocument.Read("", key.ExportPkcs8PrivateKeyPem()));
    }
}
