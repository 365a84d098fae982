using System.Security.Cryptography.X509Certificates;
using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Machines.Processes;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Authorities;
using Daytwo.AgentApi.Description;
using Daytwo.AgentApi.Keys;
using Daytwo.AgentApi.State;
using Daytwo.Pki;
using Daytwo.Pki.Issuing;
using Daytwo.Pki.Pem;
using Daytwo.Pki.Trust;

namespace Daytwo.Agent.Machines.Keys;

/// <summary>
/// Where a controller keeps the authorities of its cluster: in the usual places, or where the cluster's owner put them.
/// </summary>
internal sealed class AuthorityFiles(MachineFiles files)
{
    private const string Api = "kube-apiserver";
    private const string Manager = "kube-controller-manager";
    private const string Etcd = "etcd";

    private static readonly string[] Programs = [Api, Manager, Etcd];

    private readonly Dictionary<string, IReadOnlyDictionary<string, string>?> _flags = new(StringComparer.Ordinal);

    /// <summary>Whether someone else set up this controller.</summary>
    public bool AreForeign => ProfileFile.Read(files) is { } profile
        ? profile.Adopted
        : Flags(Manager) is not null || Named(Api, "client-ca-file") is not null || Flags(Etcd)?.ContainsKey("trusted-ca-file") == true;

    /// <summary>Whether this machine knows an authority. Etcd has none where it speaks plain HTTP, as some guides leave it.</summary>
    public bool Know(Authority authority) => AreForeign ? Listing(authority) is not null : files.Exists(KeyPaths.Of(authority));

    /// <summary>The file with the certificate of an authority. It may list others, too.</summary>
    /// <exception cref="HostException">Nobody knows where it is.</exception>
    public string CertificateOf(Authority authority)
    {
        if (!AreForeign)
        {
            return KeyPaths.Of(authority);
        }

        var (program, flag, _) = FlagsOf(authority);
        return Listing(authority) ?? throw new HostException(Flags(program) is null
            ? $"{program} does not run, whose flag --{flag} names the CA"
            : $"{program} has no flag --{flag} that names the CA file: set it, so that clients can log in with certificates");
    }

    /// <summary>Which authority signed a certificate; null when none did that this machine knows.</summary>
    public Authority? Signer(X509Certificate2 certificate) =>
        new Authority?[] { Authority.Cluster, Authority.Etcd, Authority.FrontProxy }.FirstOrDefault(
            authority => Signed(authority!.Value, certificate));

    /// <summary>The files of certificate and key.</summary>
    /// <exception cref="HostException">The key is not on this machine, or nobody knows where.</exception>
    public (string Certificate, string Key) Of(Authority authority)
    {
        if (!AreForeign)
        {
            return (KeyPaths.Of(authority), KeyPaths.KeyOf(KeyPaths.Of(authority)));
        }

        var found = Require(authority);
        return (found.Certificate, found.Key ?? throw new HostException(MissingKey(found)));
    }

    /// <summary>The file of the key; null when it is not on this machine.</summary>
    public string? KeyOf(Authority authority) => Find(authority)?.Key;

    /// <returns>Null when this machine does not know the authority, or its file lists none.</returns>
    public FoundAuthorityKey? Find(Authority authority) => Know(authority) ? Find(authority, CertificateOf(authority)) : null;

    /// <exception cref="HostException">This machine does not know the authority, or its file lists none.</exception>
    public FoundAuthorityKey Require(Authority authority)
    {
        var path = CertificateOf(authority);
        return Find(authority, path) ?? throw new HostException(Document(path).Lacks("certificate").Message);
    }

    /// <summary>All authorities. A worker signs nothing, but an installer may have copied the key there, too.</summary>
    public IReadOnlyList<FoundAuthorityKey> Describe(HostDescription found)
    {
        var cluster = Find(Authority.Cluster) ?? AuthorityFlags.Trusting(found, Authority.Cluster)
            .Select(path => Find(Authority.Cluster, path))
            .FirstOrDefault(one => one is not null);
        return [.. new[] { cluster, Find(Authority.Etcd), Find(Authority.FrontProxy) }.OfType<FoundAuthorityKey>()];
    }

    public static string MissingKey(FoundAuthorityKey authority) =>
        $"the key of {authority.Certificate} is not on this machine: put the private key of the CA '{authority.Subject}' into that "
        + $"folder, without a passphrase and for root alone, such as {KeyPaths.KeyOf(authority.Certificate)}";

    /// <summary>The files with which kube-controller-manager signs as the cluster's CA. Its flags may name anything else, too.</summary>
    public IReadOnlyList<(string Certificate, string Key)> SigningPairs()
    {
        var own = Find(Authority.Cluster) is { } found ? AuthorityId.Of(found.Pem) : null;
        return
        [
            .. from flag in Flags(Manager)?.Keys ?? []
               where AuthorityFlags.IsSigning(flag) && flag.EndsWith("-cert-file", StringComparison.Ordinal)
               let certificate = Named(Manager, flag)
               let key = Named(Manager, flag.Replace("-cert-file", "-key-file", StringComparison.Ordinal))
               where certificate is not null && key is not null && Document(certificate).Authorities().Select(AuthorityId.Of).Contains(own)
               select (certificate, key),
        ];
    }

    /// <summary>Where the key of a successor goes: over the present one, unless that file serves another purpose, too.</summary>
    public string NextKeyOf(Authority authority)
    {
        var (certificate, key) = Of(authority);
        if (!AreForeign || (authority == Authority.Cluster && SigningPairs().Any(pair => pair.Key == key)))
        {
            return key;
        }

        var others = Enum.GetValues<Authority>().Where(other => other != authority).Select(KeyOf).OfType<string>().Concat(NamedFiles());
        var isShared = others.Select(files.Resolve).Contains(files.Resolve(key));
        // The owner may keep it with a certificate that no program names, as beside a bundle. That pair must still fit.
        var isOfOtherFile = !UsualKeys(certificate).Select(files.Resolve).Contains(files.Resolve(key));
        return isShared || isOfOtherFile ? SeparateKey(authority, certificate) : key;
    }

    /// <summary>
    /// Of a bundle, the CA counts that signed the program's own certificate, or else one whose key is here. The successor in a replacement
    /// never does: after the switch that is the old CA, of whose key a copy may be left.
    /// </summary>
    private FoundAuthorityKey? Find(Authority authority, string path)
    {
        var document = Document(path);
        if (document.Authorities().Count == 0)
        {
            return null;
        }

        using var bundle = AuthorityBundle.From(document);
        var successor = new TrustStore(files).Next(authority) is { } next ? AuthorityId.Of(next.Successor.Certificate) : null;
        var candidates = bundle.Certificates.GroupBy(AuthorityId.Of).Select(same => same.MaxBy(one => one.NotAfter)!).ToArray();
        candidates = Prefer(candidates, one => AuthorityId.Of(one) != successor);
        candidates = Prefer(candidates, one => HasSignedOwn(authority, one));
        var chosen = Prefer(candidates, one => FindKey(authority, path, one) is not null)[0];
        var key = FindKey(authority, path, chosen);
        return new FoundAuthorityKey(authority, path, key, chosen.NotAfter.ToUniversalTime())
        {
            Subject = chosen.Subject,
            Pem = chosen.ExportCertificatePem(),
            IsReadableByAll = key is not null && File.GetUnixFileMode(files.Locate(key)).HasFlag(UnixFileMode.OtherRead),
        };

        static X509Certificate2[] Prefer(X509Certificate2[] all, Func<X509Certificate2, bool> isBetter) =>
            all.Length > 1 && all.Where(isBetter).ToArray() is [_, ..] better ? better : all;
    }

    private bool HasSignedOwn(Authority authority, X509Certificate2 signer)
    {
        var (program, _, flag) = FlagsOf(authority);
        if (Named(program, flag) is not { } path || Document(path).Authorities() is not [var pem, ..])
        {
            return false;
        }

        using var own = PemDocument.FirstCertificate(pem);
        return CertificateAuthority.HasSigned(signer, own);
    }

    /// <summary>Another CA with the cluster's certificate prefers a key of its own, which stays when the cluster's is replaced.</summary>
    private string? FindKey(Authority authority, string path, X509Certificate2 certificate)
    {
        if (ProfileFile.Read(files) is { Adopted: false })
        {
            return files.Exists(KeyPaths.KeyOf(path)) ? KeyPaths.KeyOf(path) : null;
        }

        var signing = authority == Authority.Cluster ? Named(Manager, AuthorityFlags.SigningKey) : null;
        string?[] likely = [signing, SeparateKey(authority, path), .. UsualKeys(path)];
        return new KeySearch(files).Find(certificate, likely.OfType<string>(), [path, .. NamedFiles()]);
    }

    private static string[] UsualKeys(string certificate) =>
        [KeyPaths.KeyOf(certificate), Path.ChangeExtension(certificate, null) + "-key.pem"];

    private static string SeparateKey(Authority authority, string certificate) =>
        Path.Join(Path.GetDirectoryName(certificate), $"daytwo-ca-{authority.ToString().ToLowerInvariant()}.key");

    /// <summary>The certificates, keys and other files that flags of the control plane name.</summary>
    private IEnumerable<string> NamedFiles() =>
        from program in Programs
        from flag in Flags(program)?.AsEnumerable() ?? []
        where flag.Value.StartsWith('/') && flag.Key != "log-file"
        where flag.Key.EndsWith("file", StringComparison.Ordinal) || flag.Key.EndsWith("-key", StringComparison.Ordinal)
        select flag.Value;

    /// <summary>The program that trusts an authority, the flag that says so, and the flag of a certificate that it has from it.</summary>
    private (string Program, string Trust, string Own) FlagsOf(Authority authority) => authority switch
    {
        // Where etcd runs on other machines, or asks for no certificates, the apiserver's flag names its CA.
        Authority.Etcd when Flags(Etcd) is null || (Named(Etcd, "trusted-ca-file") is null && Named(Etcd, "cert-file") is not null) =>
            (Api, "etcd-cafile", "etcd-certfile"),
        Authority.Etcd => (Etcd, "trusted-ca-file", "cert-file"),
        Authority.FrontProxy => (Api, "requestheader-client-ca-file", "proxy-client-cert-file"),
        _ => (Api, "client-ca-file", "tls-cert-file"),
    };

    private string? Listing(Authority authority)
    {
        var (program, flag, _) = FlagsOf(authority);
        var trusted = Named(program, flag);
        return trusted is null && authority == Authority.Cluster ? Named(Manager, AuthorityFlags.SigningCertificate) : trusted;
    }

    /// <summary>The file that a flag of a program names; null when there is none.</summary>
    private string? Named(string program, string flag) =>
        Flags(program)?.GetValueOrDefault(flag) is ['/', ..] path && files.Exists(path) ? path : null;

    /// <summary>Asked once, because each answer takes a look at all processes.</summary>
    private IReadOnlyDictionary<string, string>? Flags(string program) =>
        _flags.TryGetValue(program, out var known) ? known : _flags[program] = ClusterProcesses.FlagsOf(program, files);

    private PemDocument Document(string path) => PemDocument.Read(path, ProcessOwner.Root.Read(files.Locate(path)));

    private bool Signed(Authority authority, X509Certificate2 certificate)
    {
        try
        {
            using var trusted = AuthorityBundle.From(Document(CertificateOf(authority)));
            return trusted.Certificates.Any(signer => CertificateAuthority.HasSigned(signer, certificate));
        }
        catch (Exception e) when (e is HostException or PkiException)
        {
            // Not on this machine.
            return false;
        }
    }
}
