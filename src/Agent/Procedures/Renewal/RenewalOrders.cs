using System.Security.Cryptography.X509Certificates;
using Daytwo.Agent.Machines;
using Daytwo.Agent.Machines.Keys;
using Daytwo.Agent.Machines.State;
using Daytwo.Agent.Procedures.Changing;
using Daytwo.Agent.Procedures.Description;
using Daytwo.Agent.Procedures.Services;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Authorities;
using Daytwo.AgentApi.Description;
using Daytwo.AgentApi.Keys;
using Daytwo.AgentApi.Renewal;
using Daytwo.AgentApi.State;
using Daytwo.Pki.Issuing;
using Daytwo.Pki.Pem;

namespace Daytwo.Agent.Procedures.Renewal;

/// <summary>Renews certificates that programs of this machine use: same subject, names and uses, another key, same files.</summary>
internal sealed class RenewalOrders(Machine machine, MachineKeys keys)
{
    private readonly RenewalChecks _checks = new(machine);

    /// <summary>Makes a new key, and asks for the successor of a certificate.</summary>
    /// <exception cref="HostException">No program of this machine uses the certificate, or its files cannot be replaced.</exception>
    public async Task<SigningRequest> Request(string path, CancellationToken ct)
    {
        var found = await Find();
        var place = Place(found, path);
        _checks.CheckPlace(place);
        machine.Files.CheckReplace(place.Files);
        var present = Certificate(found, path);
        // A machine of etcd may know the cluster's CA only as etcd's.
        var authorities = path != KeyPaths.Agent && NextCertificate.IsSignedHere(found, present) ? found.AuthorityKeys : [];
        var signer = NextCertificate.SignerOf(found, present, authorities)?.Authority ?? Authority.Cluster;
        return keys.RequestSuccessor(path, signer, NextCertificate.Of(found, present), SharesKey(found, present) ? place.Key : null);
    }

    /// <summary>Lets programs use the successor of a certificate, and waits until they do.</summary>
    /// <exception cref="HostException">They do not take it, and use the old one.</exception>
    public async Task Install(IssuedCertificate issued, Action<string> progress, CancellationToken ct)
    {
        var found = await Find();
        var place = Place(found, issued.Path);
        var key = keys.KeyOf(issued.Path, issued.Certificate);
        Check(issued, found, place);
        if (AuthorityFlags.Files(found).Any(file => file.Path == issued.Path && AuthorityFlags.IsSigning(file.Flag)))
        {
            // With a chain in that file, kube-controller-manager passes its health check and ends as soon as it leads.
            using var alone = PemDocument.FirstCertificate(issued.Certificate);
            issued = issued with { Certificate = alone.ExportCertificatePem() };
        }

        if (issued.Rescue)
        {
            // A rescue may crash before it restarts what reads its certificate only then.
            var restarts = new RestartJournal(machine.Files);
            foreach (var unit in CertificateChange.Units(found with { Programs = [.. found.Programs, .. found.Stopped] }, issued.Path))
            {
                restarts.Need(unit);
            }

            // Finishing it could bring back a certificate that is older still.
            CertificateChange.Abandon(machine.Files, issued.Path);
            await machine.Files.Replace(place.With(issued.Certificate, key), ct);
            keys.Forget(issued.Path);
            return;
        }

        using var next = PemDocument.FirstCertificate(issued.Certificate);
        // The replacement of a CA has checked health when it began, and its way back may be what a broken service needs.
        if (Certificate(found, issued.Path) is var present && present.Issuer == next.Issuer)
        {
            await _checks.RequireHealthy(_checks.MustWork(found, present), ct);
        }

        await new RestartChecks(machine).RequireStarts(RenewalChecks.MayRestart(found, present), ct);
        await new ClientTrial(machine, found).LogIn(issued.Path, issued.Certificate, key, ct);
        var isServed = await CertificateChange.IsServed(machine.Files, found, issued.Path, ct) is not null;
        // A kubelet keeps in memory what it renews itself.
        var needsRestart = place.IsEmbedded || found.Certificates.Any(known => known.Path == issued.Path && known.Key is null);
        var intent = new RenewalIntent(issued.Path, place.Files.ToDictionary(), isServed, needsRestart);
        var change = new CertificateChange(machine, intent, progress) { Wanted = place.With(issued.Certificate, key) };
        if ((await new ChangeProcedure(machine).Make(change, ct)).Fault is { } fault)
        {
            throw new HostException($"{issued.Path} has its old certificate back: {fault}");
        }
    }

    private Task<HostDescription> Find() => DescriptionReader.Files(machine, CancellationToken.None);

    private static IEnumerable<TrustedAuthorities> Signers(HostDescription found, X509Certificate2 certificate) =>
        found.Authorities.Where(authority => authority.SignerOf(certificate) is not null);

    private static FoundCertificate Certificate(HostDescription found, string path) =>
        found.Certificates.First(certificate => certificate.Path == path);

    /// <summary>Whether its key also belongs to another certificate, or signs tokens. A new key in that file would break those.</summary>
    private bool SharesKey(HostDescription found, FoundCertificate certificate)
    {
        var files = machine.Files;
        var ofCertificates = found.Certificates
            .Where(other => other.Key is not null && files.Resolve(other.Path) != files.Resolve(certificate.Path))
            .Select(other => other.Key!);
        var ofTokens = AuthorityFlags.Files(found)
            .Where(file => file.Flag.StartsWith("service-account-", StringComparison.Ordinal))
            .Select(file => file.Path);
        return certificate.Key is { } key
            && ofCertificates.Concat(ofTokens).Select(files.Resolve).Intersect([files.Resolve(key), files.Resolve(certificate.Path)]).Any();
    }

    private CertificatePlace Place(HostDescription found, string path) =>
        found.Certificates.FirstOrDefault(certificate => certificate.Path == path) is { } certificate
        && (certificate.Key ?? (CannotWait(found, certificate) ? certificate.RotatedKey : null)) is { } key
            ? new CertificatePlace(machine.Files, path, key)
            : throw new HostException($"no service that runs here uses a certificate {path} that it does not renew itself");

    /// <summary>A kubelet renews its own certificate only near its end, and not because the cluster's CA is being replaced.</summary>
    private bool CannotWait(HostDescription found, FoundCertificate certificate) =>
        certificate.IsStuck(machine.Time.GetUtcNow())
        || found.Authorities.Any(trusted => trusted is { Authority: Authority.Cluster, Certificates.Count: > 1 });

    /// <exception cref="HostException">It is not what was asked for.</exception>
    private void Check(IssuedCertificate issued, HostDescription found, CertificatePlace place)
    {
        using var present = X509Certificate2.CreateFromPem(place.Certificate);
        using var next = X509Certificate2.CreateFromPem(issued.Certificate);
        if (!NextCertificate.Of(found, Certificate(found, issued.Path)).IsSame(RequestedCertificate.Of(next)))
        {
            throw new HostException($"the certificate issued for {issued.Path} has another subject, other names or other uses than the present one");
        }

        if (next.Issuer != present.Issuer && !Signers(found, present).Any(one => one.SignerOf(next) is not null))
        {
            throw new HostException($"the certificate issued for {issued.Path} is by '{next.Issuer}', the present one by '{present.Issuer}'");
        }

        var now = machine.Time.GetUtcNow();
        if (now < next.NotBefore.ToUniversalTime() || now >= next.NotAfter.ToUniversalTime())
        {
            throw new HostException(
                $"the certificate issued for {issued.Path} is valid from {next.NotBefore.ToUniversalTime():u} to {next.NotAfter.ToUniversalTime():u}, and here it is {now:u}: set the clocks");
        }
    }
}
