using System.Text.Json;
using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Machines.Processes;
using Daytwo.AgentApi.Authorities;
using Daytwo.AgentApi.Keys;
using Daytwo.AgentApi.Protocol;
using Daytwo.AgentApi.State;
using Daytwo.Pki.Pem;

namespace Daytwo.Agent.Machines.Keys;

/// <summary>Whom a machine trusts. Where someone else set it up, its files may list other CAs, too, which are left alone.</summary>
internal sealed class TrustStore(MachineFiles files)
{
    /// <summary>What the agent itself trusts.</summary>
    private const string OfAgent = MachineFiles.Own + "ca.crt";

    /// <summary>Where else than in the usual place a machine has the certificates of the cluster's authority.</summary>
    private static readonly string[] Copies = ["/etc/haproxy/kubernetes-ca.crt", OfAgent];

    public bool IsAdopted => ProfileFile.IsAdopted(files);

    /// <summary>All authorities that the machine knows.</summary>
    public IReadOnlyList<TrustedAuthorities> Read() =>
        [.. new[] { Authority.Cluster, Authority.Etcd, Authority.FrontProxy }.Select(Read).OfType<TrustedAuthorities>()];

    /// <summary>Null when the machine has nothing to do with the authority.</summary>
    public TrustedAuthorities? Read(Authority authority)
    {
        if (Certificates(authority) is not [_, ..] trusted)
        {
            return null;
        }

        var signer = Signer(authority);
        return new TrustedAuthorities(authority, [.. trusted.OrderBy(certificate => AuthorityId.Of(certificate) != signer)])
        {
            Signer = signer,
            Successor = Next(authority)?.Successor,
        };
    }

    /// <summary>The files that name an authority on machines that Daytwo set up, of those that exist.</summary>
    public string[] Files(Authority authority) =>
        [.. new[] { KeyPaths.Of(authority) }.Concat(authority == Authority.Cluster ? Copies : []).Where(files.Exists)];

    /// <summary>The trusted certificates, PEM.</summary>
    public string[] Certificates(Authority authority) => IsAdopted
        ? Adopted(authority)
        : [.. Files(authority).SelectMany(Split).DistinctBy(AuthorityId.Of)];

    /// <summary>Where an adopted machine notes which of the CAs in its files are the present and the next one.</summary>
    public static string NoteOf(Authority authority) =>
        authority == Authority.Cluster ? OfAgent : $"{MachineFiles.Own}authorities/{authority}-trusted.crt";

    /// <summary>The successor of an authority; null when there is none.</summary>
    public KeyedSuccessor? Next(Authority authority) =>
        files.Read(PathOf(authority)) is { } text ? JsonSerializer.Deserialize(text, HostsJson.Default.KeyedSuccessor) : null;

    /// <summary>Where a controller keeps the successor.</summary>
    public static string PathOf(Authority authority) => $"{MachineFiles.Own}authorities/{authority}.json";

    /// <summary>Those that were noted; before the first replacement, the one that counts in its file.</summary>
    private string[] Adopted(Authority authority)
    {
        var (noted, places) = (Split(NoteOf(authority)), new AuthorityFiles(files));
        if (authority == Authority.Cluster)
        {
            return noted;
        }

        var listed = places.Know(authority) ? Split(places.CertificateOf(authority)) : [];
        if (listed.Intersect(noted).ToArray() is [_, ..] both)
        {
            return both;
        }

        return listed.Length > 1 && places.Find(authority) is { } found ? [found.Pem] : listed;
    }

    /// <summary>Null on machines without the key.</summary>
    private string? Signer(Authority authority)
    {
        if (IsAdopted)
        {
            return new AuthorityFiles(files).Find(authority) is { Key: not null } found ? AuthorityId.Of(found.Pem) : null;
        }

        var path = KeyPaths.Of(authority);
        return files.Exists(KeyPaths.KeyOf(path)) && Split(path) is [var first, ..] ? AuthorityId.Of(first) : null;
    }

    private string[] Split(string path) => files.Read(path) is { } pem
        ? [.. PemDocument.Read(path, pem).Authorities()]
        : [];
}
