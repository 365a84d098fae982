using System.Buffers.Text;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Machines.Processes;
using Daytwo.AgentApi;
using Daytwo.AgentApi.KeyRotation;
using Daytwo.Pki;
using Daytwo.Pki.Pem;

namespace Daytwo.Agent.Procedures.KeyRotation;

/// <summary>The files with the keys that sign and verify service account tokens. A key's id is the <c>kid</c> of its tokens.</summary>
/// <remarks>
/// No flag has to change: Kubernetes signs with the first private key of a file, and verifies with every key and certificate in it.
/// </remarks>
internal sealed class ServiceAccountFiles : IKeyFiles
{
    public const string CopyRemedy = "copy each such file with 'cp -p', name the copy in the --service-account-… flags of kube-apiserver "
        + "and kube-controller-manager, and restart both";

    private const string Flags = "service-account-";

    private readonly MachineFiles _files;
    private readonly string[] _signing;
    private readonly string[] _verifying;

    /// <param name="services">All programs of the cluster on this machine.</param>
    /// <exception cref="HostException">The key is not in a file, or its file has another job, too.</exception>
    public ServiceAccountFiles(MachineFiles files, IReadOnlyList<ServiceProcess> services)
    {
        _files = files;
        var flags = (
            from service in services
            from flag in ProgramFlags.Each(service.Arguments)
            where flag.Value.StartsWith('/') && !service.Owner.IsDenied(files.Locate(flag.Value))
            select (Program: service.Name, flag.Name, Path: files.Resolve(flag.Value))).ToArray();
        ActiveFile = Named("signing-key-file").FirstOrDefault() ?? throw new HostException(
            "kube-apiserver has no --service-account-signing-key-file with a full path; an external signer rotates its own keys");
        _signing = [.. Named("private-key-file").Prepend(ActiveFile).Distinct()];
        _verifying = [.. Named("key-file").Distinct()];
        var key = Blocks(ActiveFile).FirstOrDefault(block => block.IsPrivateKey)
            ?? throw new HostException($"{ActiveFile} has no private key");
        Active = new KeyMaterial(IdOf(key), key.ToPem());
        Changed = [.. _signing.Union(_verifying.Where(path => Has(path, Active.Id)))];
        var shared = flags.Where(flag => !flag.Name.StartsWith(Flags, StringComparison.Ordinal) && Changed.Contains(flag.Path))
            .DistinctBy(flag => flag.Path)
            .Select(flag => $"{flag.Path} is also --{flag.Name} of {flag.Program}");
        if (string.Join(", and ", shared) is { Length: > 0 } cause)
        {
            throw new HostException($"{cause}: {CopyRemedy}");
        }

        IEnumerable<string> Named(string name) => flags.Where(flag => flag.Name == Flags + name).Select(flag => flag.Path);
    }

    public string ActiveFile { get; }

    public KeyMaterial Active { get; }

    /// <summary>The files that a rotation rewrites, without links.</summary>
    public IReadOnlyList<string> Changed { get; }

    public IReadOnlyList<string> Trusted => [.. _verifying.SelectMany(Blocks).Select(IdOf).Distinct()];

    /// <summary>The ids of the keys in a file, in its order.</summary>
    public static string[] IdsIn(MachineFiles files, string path) => [.. Blocks(files, path).Select(IdOf)];

    /// <summary>RSA, because services outside the cluster often accept nothing else.</summary>
    public KeyMaterial Generate(DateTimeOffset now)
    {
        using var key = RSA.Create(2048);
        var block = new PemBlock("PRIVATE KEY", key.ExportPkcs8PrivateKey());
        return new KeyMaterial(IdOf(block), block.ToPem());
    }

    public Dictionary<string, string> Trust(KeyMaterial key) => _verifying
        .Where(path => Has(path, Active.Id) && !Has(path, key.Id))
        .ToDictionary(path => path, path => Text(Blocks(path).Append(Public(Block(key)))));

    public Dictionary<string, string> Use(KeyMaterial key) => _signing.ToDictionary(
        path => path,
        path => Text(Blocks(path).Where(block => _verifying.Contains(path) && IdOf(block) != key.Id).Select(Public).Prepend(Block(key))));

    public Dictionary<string, string> Drop(string id, DateTimeOffset now) => _verifying
        .Where(path => Has(path, id))
        .ToDictionary(path => path, path => Text(Blocks(path).Where(block => IdOf(block) != id)));

    private bool Has(string path, string id) => Blocks(path).Any(block => IdOf(block) == id);

    private IEnumerable<PemBlock> Blocks(string path) => Blocks(_files, path);

    private static IEnumerable<PemBlock> Blocks(MachineFiles files, string path) => PemDocument
        .Read(path, files.Read(path) ?? throw new HostException($"{path} is missing"))
        .Blocks.Where(block => block.IsCertificate || block.Label.EndsWith(" KEY", StringComparison.Ordinal));

    private static PemBlock Block(KeyMaterial key) => PemDocument.Read(key.Id, key.Secret).Blocks[0];

    private static string Text(IEnumerable<PemBlock> blocks) => string.Concat(blocks.Select(block => block.ToPem() + "\n"));

    private static string IdOf(PemBlock block) => Remembered.Result(
        "ID of a " + block.Label, block.Content.Span, () => Base64Url.EncodeToString(SHA256.HashData(Public(block).Content.Span)));

    private static PemBlock Public(PemBlock block)
    {
        if (block.IsCertificate)
        {
            using var certificate = X509CertificateLoader.LoadCertificate(block.Content.Span);
            return new PemBlock("PUBLIC KEY", certificate.PublicKey.ExportSubjectPublicKeyInfo());
        }

        return Read(RSA.Create) ?? Read(ECDsa.Create)
            ?? throw new HostException($"a service account key ({block.Label}) is neither an RSA nor an ECDSA key");

        PemBlock? Read(Func<AsymmetricAlgorithm> create)
        {
            using var key = create();
            try
            {
                key.ImportFromPem(block.ToPem());
                return new PemBlock("PUBLIC KEY", key.ExportSubjectPublicKeyInfo());
            }
            catch (Exception e) when (e is ArgumentException or CryptographicException)
            {
                // The label does not name the algorithm.
                return null;
            }
        }
    }
}
