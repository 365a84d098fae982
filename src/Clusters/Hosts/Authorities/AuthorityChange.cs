using System.Security.Cryptography.X509Certificates;
using System.Text.Json;
using Daytwo.Hosts.Description;
using Daytwo.Hosts.Facts;
using Daytwo.Hosts.Files;
using Daytwo.Hosts.Keys;
using Daytwo.Hosts.Protocol;
using Daytwo.Hosts.Services;
using Daytwo.Hosts.State;
using Daytwo.Pki.Issuing;
using Daytwo.Pki.Pem;

namespace Daytwo.Hosts.Authorities;

/// <summary>
/// Lets another authority take the place of one that the cluster trusts, in steps that anyone may repeat: prepare it, trust both, sign with
/// the new one, trust only that.
/// </summary>
/// <remarks>
/// Guarantee: a machine trusts a new authority only if one that it trusts has signed it. The old pair is kept as the successor of the new
/// one, so that the way back is the same.
/// </remarks>
internal sealed class AuthorityChange(Machine machine)
{
    /// <summary>What a successor is sealed as.</summary>
    public const string SealPurpose = "successor of a CA";

    private static readonly TimeSpan Validity = TimeSpan.FromDays(3650);

    private readonly MachineFiles _files = machine.Files;
    private readonly TrustStore _store = new(machine.Files);

    /// <summary>Makes the successor of an authority, unless there is one; only on controllers.</summary>
    public Successor Prepare(Authority authority)
    {
        if (_store.Next(authority) is { } made)
        {
            return made.Successor;
        }

        using var present = Load(authority);
        CheckVouching(authority, present);
        var now = machine.Time.GetUtcNow();
        using var next = CertificateAuthority.Create(NextName(present.CommonName, authority), now, Validity);
        var successor = new Successor(authority, next.CertificatePem + "\n", present.CrossSign(next, now) + "\n");
        Keep(new KeyedSuccessor(successor, next.ExportKeyPem() + "\n"));
        return successor;
    }

    /// <summary>The successor and its key, readable only by the control plane machine that has the key of a certificate.</summary>
    /// <param name="receiver">The certificate of another controller's agent, PEM. Whether it is one is the caller's decision.</param>
    public SealedKeys Share(Authority authority, string receiver)
    {
        using var certificate = X509Certificate2.CreateFromPem(receiver);
        if (_store.Read(Authority.Cluster)?.SignerOf(certificate) is null)
        {
            throw new HostException($"{certificate.Subject} is not signed by this cluster's CA, and gets no keys");
        }

        var next = _store.Next(authority) ?? throw new HostException($"this control plane machine has no successor for the {authority} CA");
        var content = JsonSerializer.SerializeToUtf8Bytes(next, HostsJson.Default.KeyedSuccessor);
        return new ControlPlaneSeal(_files).Seal(SealPurpose, content, certificate);
    }

    /// <summary>Keeps a successor that another controller prepared.</summary>
    public Successor Receive(SealedKeys keys)
    {
        var offered = JsonSerializer.Deserialize(new ControlPlaneSeal(_files).Open(SealPurpose, keys), HostsJson.Default.KeyedSuccessor)!;
        var next = OfferedAuthority.ToKeep(offered, _store.Certificates(offered.Successor.Authority));
        Keep(next);
        return next.Successor;
    }

    /// <summary>Trusts exactly these authorities. Programs that know others from their start restart when one is left out.</summary>
    public async Task Trust(TrustOrder order, Action<string> progress, CancellationToken ct)
    {
        var keys = new ClusterKeys(_files, machine.Time);
        keys.Finish();
        var before = _store.Certificates(order.Authority);
        var accepted = OfferedAuthority.ToTrust(order, before);
        var present = before.Select(AuthorityId.Of).ToArray();
        var wanted = accepted.Select(AuthorityId.Of).ToArray();
        var signer = _store.Read(order.Authority)?.Signer;
        if (wanted.Length == 0 || (signer is not null && !wanted.Contains(signer)))
        {
            throw new HostException($"this machine signs with a CA that it would no longer trust ({signer}): let it sign with another one first");
        }

        // The one that signs comes first.
        string[] certificates = [.. accepted.OrderBy(certificate => AuthorityId.Of(certificate) != signer)];
        var texts = (_store.IsAdopted ? await OwnFiles(order.Authority, progress, ct) : _store.Files(order.Authority))
            .ToDictionary(path => path, path => TrustFile.With(path, _files.Read(path)!, before, certificates), StringComparer.Ordinal);
        if (_store.IsAdopted)
        {
            texts[TrustStore.NoteOf(order.Authority)] = string.Concat(certificates.Select(certificate => certificate.TrimEnd() + "\n"));
        }

        var (left, readers) = (present.Except(wanted).ToArray(), Readers(order.Authority));
        foreach (var unit in left.Length > 0 ? readers : [])
        {
            new RestartJournal(_files).Need(unit);
        }

        if (_store.Next(order.Authority) is { } next && left.Contains(AuthorityId.Of(next.Successor.Certificate)))
        {
            _files.Delete(TrustStore.PathOf(order.Authority));
        }

        keys.Replace(texts.Where(file => file.Value != _files.Read(file.Key)).ToDictionary(StringComparer.Ordinal));
        await new ServiceHealth(machine).RestartPending(readers, progress, ct);
    }

    /// <summary>Signs with the successor from now on. What signed until now becomes the successor.</summary>
    /// <param name="id">The one that should sign. When it does already, nothing happens.</param>
    public void Switch(Authority authority, string id)
    {
        var keys = new ClusterKeys(_files, machine.Time);
        keys.Finish();
        var present = _store.Read(authority);
        if (present?.Signer == id)
        {
            return;
        }

        if (_store.Next(authority) is not { } next || AuthorityId.Of(next.Successor.Certificate) != id)
        {
            throw new HostException($"this machine has no key of CA {id}");
        }

        if (!present!.Certificates.Select(AuthorityId.Of).Contains(id))
        {
            throw new HostException($"this machine does not trust CA {id} yet");
        }

        var (path, key) = new AuthorityFiles(_files).Of(authority);
        var certificates = present.Certificates.OrderBy(certificate => AuthorityId.Of(certificate) != id).ToArray();
        // On an adopted machine kube-controller-manager reads this very file, and takes only one certificate.
        var isAlone = authority == Authority.Cluster && _store.IsAdopted;
        var before = new KeyedSuccessor(
            new Successor(
                authority,
                certificates.First(certificate => AuthorityId.Of(certificate) == present.Signer) + "\n",
                _files.Read(KeyPaths.CrossOf(authority)) ?? ""),
            _files.Read(key)!);
        keys.Replace(new Dictionary<string, string>
        {
            [path] = TrustFile.With(path, _files.Read(path)!, certificates, isAlone ? certificates[..1] : certificates),
            [key] = next.Key,
            [KeyPaths.CrossOf(authority)] = next.Successor.Cross,
            [TrustStore.PathOf(authority)] = JsonSerializer.Serialize(before, HostsJson.Default.KeyedSuccessor),
        });
    }

    /// <summary>The files in which an adopted machine trusts an authority, once no other authority shares them.</summary>
    private async Task<string[]> OwnFiles(Authority authority, Action<string> progress, CancellationToken ct)
    {
        await new AuthoritySeparation(machine).Run(authority, await DescriptionReader.Files(machine, ct), progress, ct);
        // The separation may have changed flags.
        return [.. AuthorityFlags.Trusting(await DescriptionReader.Files(machine, ct), authority).Distinct().Where(_files.Exists)];
    }

    /// <summary>The units that read an authority when they start, in the order of their restarts.</summary>
    private string[] Readers(Authority authority) =>
    [
        .. from program in AuthorityReaders.Of(authority)
           from component in HostProfile.Read(_files)?.Components ?? []
           where component.Program == program
           select component.Unit,
    ];

    /// <summary>Until programs restart, they accept a successor only because the present CA has signed it.</summary>
    /// <exception cref="HostException">They would not.</exception>
    private void CheckVouching(Authority authority, CertificateAuthority present)
    {
        using var certificate = X509Certificate2.CreateFromPem(present.CertificatePem);
        var limits = certificate.Extensions.OfType<X509BasicConstraintsExtension>().FirstOrDefault();
        var objection =
            AuthorityId.Of(certificate) != _store.Read(authority)?.Signer ? "is not the first certificate in its file: move it to the top"
            : certificate.Subject != certificate.Issuer ? $"was issued by {certificate.Issuer}, which has to issue its successor, too"
            : limits is { HasPathLengthConstraint: true, PathLengthConstraint: 0 }
                ? "has pathlen:0, so it cannot sign its successor: sign it again with the same key and without that limit"
            : null;
        if (objection is not null)
        {
            throw new HostException($"the CA {certificate.Subject} {objection}");
        }
    }

    private void Keep(KeyedSuccessor next) => _files.Write(
        TrustStore.PathOf(next.Successor.Authority),
        JsonSerializer.Serialize(next, HostsJson.Default.KeyedSuccessor),
        MachineFiles.Private);

    private CertificateAuthority Load(Authority authority)
    {
        var (certificate, key) = new AuthorityFiles(_files).Of(authority);
        return CertificateAuthority.Load(Document(certificate), Document(key));
    }

    private PemDocument Document(string path) =>
        PemDocument.Read(path, _files.Read(path) ?? throw new HostException($"{path} is missing; only control plane machines have CA keys"));

    /// <summary>
    /// Each authority has a name of its own, so that nobody confuses their certificates: "prod etcd CA", "prod etcd CA 2". Where
    /// "Kubernetes" served for everything, etcd gets "Kubernetes etcd".
    /// </summary>
    private static string NextName(string name, Authority authority) => authority switch
    {
        Authority.Etcd when !name.Contains("etcd", StringComparison.OrdinalIgnoreCase) => name + " etcd",
        Authority.FrontProxy when !name.Contains("proxy", StringComparison.OrdinalIgnoreCase) => name + " front-proxy",
        _ when name.LastIndexOf(' ') is > 0 and var at && int.TryParse(name[(at + 1)..], out var number) => $"{name[..at]} {number + 1}",
        _ => name + " 2",
    };
}
