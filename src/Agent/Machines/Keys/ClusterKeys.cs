using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Machines.Processes;
using Daytwo.AgentApi;
using Daytwo.AgentApi.KeyRotation;
using Daytwo.AgentApi.Keys;
using Daytwo.AgentApi.Protocol;
using Daytwo.AgentApi.State;
using Daytwo.Pki.Issuing;
using Daytwo.Pki.Pem;

namespace Daytwo.Agent.Machines.Keys;

/// <summary>
/// What all controllers of a cluster share: its authorities, the key that signs service account tokens, and the one that encrypts Secrets.
/// One controller makes them; the others get them sealed, so that nobody between can read them.
/// </summary>
internal sealed class ClusterKeys(MachineFiles files, TimeProvider time)
{
    private const string Unfinished = MachineFiles.Own + "cluster-keys.json";

    private static readonly Authority[] Authorities = [Authority.Cluster, Authority.Etcd, Authority.FrontProxy];

    /// <summary>The files that hold them.</summary>
    public static IReadOnlyList<string> Paths { get; } =
    [
        .. Authorities.SelectMany(authority => new[] { KeyPaths.Of(authority), KeyPaths.KeyOf(KeyPaths.Of(authority)) }),
        KeyPaths.ServiceAccountKey,
        KeyPaths.EncryptionConfiguration,
    ];

    /// <summary>What a replacement of a CA or key has prepared. With these files, a new machine continues where the others are.</summary>
    public static IReadOnlyList<string> SuccessorPaths { get; } =
    [
        .. Authorities.SelectMany(authority => new[] { TrustStore.PathOf(authority), KeyPaths.CrossOf(authority) }),
        .. Enum.GetValues<SharedKey>().Select(KeyPaths.SuccessionOf),
    ];

    /// <summary>All that a new control plane machine gets. Only the files of <see cref="Paths"/> always exist.</summary>
    public static IReadOnlyList<string> AllPaths { get; } =
    [
        .. Paths,
        .. SuccessorPaths,
        KeyPaths.RingOf(KeyPaths.EncryptionConfiguration),
        SealedCopies.RecoveryKeyPath,
        SealedCopies.ReceiptPath,
        EtcdClientCertificate.Path,
    ];

    /// <summary>
    /// The authorities' certificates, and a digest that is the same on controllers with the same keys; null when there are none.
    /// </summary>
    /// <exception cref="HostException">Some are there and some are missing.</exception>
    public ClusterIdentity? Identity()
    {
        Finish();
        if (new AuthorityFiles(files) is { AreForeign: true } foreign)
        {
            // Other CAs in the apiserver's file, such as a company's for its people, must not vouch for servers.
            var certificates = new Dictionary<Authority, string> { [Authority.Cluster] = foreign.Require(Authority.Cluster).Pem + "\n" };
            if (foreign.Know(Authority.Etcd))
            {
                certificates[Authority.Etcd] = files.Read(foreign.CertificateOf(Authority.Etcd))!;
            }

            return new ClusterIdentity(Digest(certificates[Authority.Cluster]), certificates);
        }

        var missing = Paths.Where(path => !files.Exists(path)).ToArray();
        if (missing.Length == Paths.Count)
        {
            return null;
        }

        if (missing.Length > 0)
        {
            throw new HostException(
                $"{string.Join(", ", missing)} missing, while other keys of a cluster are there: copy them from another control plane machine");
        }

        // The authorities may be about to change, on one controller after the other.
        return new ClusterIdentity(
            Digest(files.Read(KeyPaths.ServiceAccountKey)!),
            Authorities.ToDictionary(authority => authority, authority => files.Read(KeyPaths.Of(authority))!));
    }

    /// <summary>Makes them, unless they are there.</summary>
    public ClusterIdentity Create(string cluster)
    {
        if (Identity() is { } present)
        {
            return present;
        }

        var made = new Dictionary<string, string>(StringComparer.Ordinal);
        foreach (var authority in Authorities)
        {
            var name = authority switch { Authority.Etcd => "etcd", Authority.FrontProxy => "front-proxy", _ => "kubernetes" };
            using var created = CertificateAuthority.Create($"{cluster} {name} CA", time.GetUtcNow(), TimeSpan.FromDays(3650));
            made[KeyPaths.Of(authority)] = created.CertificatePem + "\n";
            made[KeyPaths.KeyOf(KeyPaths.Of(authority))] = created.ExportKeyPem() + "\n";
        }

        // RSA, because services outside the cluster that check its tokens often accept nothing else.
        using var tokens = RSA.Create(2048);
        made[KeyPaths.ServiceAccountKey] = tokens.ExportPkcs8PrivateKeyPem() + "\n";
        made[KeyPaths.EncryptionConfiguration] =
            $$"""
            apiVersion: apiserver.config.k8s.io/v1
            kind: EncryptionConfiguration
            resources:
            - resources: [secrets]
              providers:
              - secretbox:
                  keys:
                  - {name: key1, secret: {{Convert.ToBase64String(RandomNumberGenerator.GetBytes(32))}}}
              - identity: {}

            """;
        Install(made);
        return Identity()!;
    }

    /// <summary>The keys, readable only by the machine whose box this is.</summary>
    public SealedKeys Seal(byte[] box)
    {
        _ = Identity() ?? throw new HostException("this machine has no keys of a cluster to share");
        return Seal(ReadAll(), box);
    }

    /// <param name="keys">The text of each file by its path.</param>
    public static SealedKeys Seal(Dictionary<string, string> keys, byte[] box) =>
        KeyBox.Seal(box, JsonSerializer.SerializeToUtf8Bytes(keys, HostsJson.Default.DictionaryStringString));

    /// <summary>The text of each file by its path. It needs no lock: it reads again until no change has come between.</summary>
    /// <exception cref="HostException">A key is missing.</exception>
    public Dictionary<string, string> ReadAll()
    {
        var keys = ReadOnce();
        while (ReadOnce() is var again && !again.SequenceEqual(keys))
        {
            keys = again;
        }

        if (Paths.FirstOrDefault(path => !keys.ContainsKey(path)) is { } missing)
        {
            throw new HostException($"{missing} is missing: copy it from another control plane machine");
        }

        return keys;
    }

    /// <summary>Installs keys that another controller sealed.</summary>
    /// <param name="identity">The <see cref="KeyIdentity"/> that they must have; null when they come from a controller.</param>
    /// <exception cref="HostException">This machine has keys, or these are not the expected ones; nothing was changed.</exception>
    public ClusterIdentity Open(KeyBox box, SealedKeys keys, string? identity = null)
    {
        if (Identity() is not null)
        {
            throw new HostException("this machine has keys of a cluster already; they are never replaced");
        }

        var all = JsonSerializer.Deserialize(box.Open(keys), HostsJson.Default.DictionaryStringString)!;
        if (identity is not null && KeyIdentity.AcceptedFor(all) is var accepted && !accepted.Contains(identity))
        {
            throw new HostException(
                $"the stored keys have the identity {accepted[0]}, and not {identity}: they are from another cluster, from a CA that was replaced, "
                + "or someone else put them there. If the cluster's CA was replaced, 'daytwo cluster keys identity' prints the new identity "
                + "from a kubeconfig that worked last. Nothing was installed");
        }

        Install(all.Where(file => AllPaths.Contains(file.Key)).ToDictionary(StringComparer.Ordinal));
        return Identity()!;
    }

    /// <summary>Signs certificates with the authorities of this machine.</summary>
    /// <returns>The certificates by their paths.</returns>
    public IReadOnlyDictionary<string, string> Sign(IReadOnlyList<SigningRequest> requests)
    {
        var authorities = new Dictionary<Authority, CertificateAuthority>();
        try
        {
            return requests.ToDictionary(request => request.Path, Issue, StringComparer.Ordinal);
        }
        finally
        {
            foreach (var authority in authorities.Values)
            {
                authority.Dispose();
            }
        }

        string Issue(SigningRequest request)
        {
            if (!authorities.TryGetValue(request.Signer, out var authority))
            {
                authorities[request.Signer] = authority = Load(new AuthorityFiles(files).Of(request.Signer));
            }

            var wanted = RequestedCertificate.Read(request.Request);
            return Sign(authority, request.Signer, request.OnlyJudged ? wanted.Plain() : wanted, request.Validity);
        }
    }

    /// <summary>Signs a certificate without proof that anyone has its key.</summary>
    public string Sign(Authority signer, RequestedCertificate wanted, TimeSpan validity)
    {
        using var authority = Load(new AuthorityFiles(files).Of(signer));
        return Sign(authority, signer, wanted, validity);
    }

    public static string Digest(string text) => Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(text)));

    private void Install(Dictionary<string, string> all)
    {
        new InstalledKeys(files).Note(all);
        Replace(all);
    }

    private string Sign(CertificateAuthority authority, Authority name, RequestedCertificate wanted, TimeSpan validity) =>
        authority.Sign(wanted, validity, time.GetUtcNow()) + "\n" + files.Read(KeyPaths.CrossOf(name));

    /// <summary>A change that is under way, or was interrupted, counts as done.</summary>
    private Dictionary<string, string> ReadOnce()
    {
        var changed = files.Read(Unfinished) is { } kept ? JsonSerializer.Deserialize(kept, HostsJson.Default.DictionaryStringString)! : [];
        var keys = new Dictionary<string, string>(StringComparer.Ordinal);
        foreach (var path in AllPaths)
        {
            if ((changed.GetValueOrDefault(path) ?? files.Read(path)) is { } text)
            {
                keys[path] = text;
            }
        }

        return keys;
    }

    private CertificateAuthority Load((string Certificate, string Key) pair) =>
        CertificateAuthority.Load(Document(pair.Certificate), Document(pair.Key));

    private PemDocument Document(string path) =>
        PemDocument.Read(path, files.Read(path) ?? throw new HostException($"{path} is missing; only a control plane machine signs certificates"));

    /// <summary>Writes all or none: until every file is written, the whole set is kept in one.</summary>
    public void Replace(Dictionary<string, string> all)
    {
        files.Write(Unfinished, JsonSerializer.Serialize(all, HostsJson.Default.DictionaryStringString), MachineFiles.Private);
        Finish();
    }

    /// <summary>Ends what was interrupted.</summary>
    public void Finish()
    {
        var isAdopted = ProfileFile.IsAdopted(files);
        if (files.Read(Unfinished) is { } kept)
        {
            foreach (var (path, content) in JsonSerializer.Deserialize(kept, HostsJson.Default.DictionaryStringString)!)
            {
                if (isAdopted && !path.StartsWith(MachineFiles.Own, StringComparison.Ordinal))
                {
                    // Owner, mode and links stay as their administrator made them.
                    files.ReplaceOrCreate(path, content, path);
                }
                else
                {
                    files.Write(path, content, path.EndsWith(".crt", StringComparison.Ordinal) ? MachineFiles.Public : MachineFiles.Private);
                }
            }

            files.Delete(Unfinished);
        }

        // kubeadm keeps its CA at the same path, and its machine has no profile before the installation.
        if (files.Read(KeyPaths.ClusterAuthority) is { } trusted && files.Exists(KeyPaths.KeyOf(KeyPaths.ClusterAuthority))
            && !new AuthorityFiles(files).AreForeign
            && Document(KeyPaths.ClusterAuthority).Blocks[0].ToPem() + "\n" is var signing && files.Read(KeyPaths.SigningCertificate) != signing)
        {
            files.Write(KeyPaths.SigningCertificate, signing, MachineFiles.Public);
        }
    }
}
