using System.Security.Cryptography.X509Certificates;
using System.Text.Json;
using Daytwo.Agent.Machines;
using Daytwo.Agent.Machines.Components;
using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Machines.Keys;
using Daytwo.Agent.Machines.Processes;
using Daytwo.Agent.Machines.State;
using Daytwo.Agent.Procedures.Description;
using Daytwo.Agent.Procedures.Services;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Authorities;
using Daytwo.AgentApi.Checking;
using Daytwo.AgentApi.Keys;
using Daytwo.AgentApi.Protocol;
using Daytwo.AgentApi.State;
using Daytwo.Pki.Issuing;
using Daytwo.Pki.Pem;

namespace Daytwo.Agent.Procedures.Authorities;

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
        JobSupport.Require(Jobs.Of(authority), machine.Files);
        if (_store.Next(authority) is { } made)
        {
            return made.Successor;
        }

        using var present = Load(authority);
        var now = machine.Time.GetUtcNow();
        if (AuthorityChecks.ObjectionToVouching(present.CertificatePem, now) is { } objection)
        {
            throw new HostException(objection);
        }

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
        var accepted = OfferedAuthority.ToTrust(order with { Cross = order.Cross ?? OwnCross() }, before);
        var present = before.Select(AuthorityId.Of).ToArray();
        var wanted = accepted.Select(AuthorityId.Of).ToArray();
        var signer = _store.Read(order.Authority)?.Signer;
        if (wanted.Length == 0 || (signer is not null && !wanted.Contains(signer)))
        {
            throw new HostException($"this machine signs with a CA that it would no longer trust ({signer}): let it sign with another one first");
        }

        if (IsStepForward(before, accepted))
        {
            await new AuthorityChecks(machine).BeforeChange(order.Authority, ct);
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

        var places = new AuthorityFiles(_files);
        var (path, key) = places.Of(authority);
        var certificates = present.Certificates.OrderBy(certificate => AuthorityId.Of(certificate) != id).ToArray();
        var before = new KeyedSuccessor(
            new Successor(
                authority,
                certificates.First(certificate => AuthorityId.Of(certificate) == present.Signer) + "\n",
                _files.Read(KeyPaths.CrossOf(authority)) ?? ""),
            _files.Read(key)!);
        var nextKey = places.NextKeyOf(authority);
        if (!_files.Exists(nextKey))
        {
            _files.Write(nextKey, before.Key, MachineFiles.Private);
        }

        var texts = new Dictionary<string, string>
        {
            [path] = TrustFile.With(path, _files.Read(path)!, certificates, certificates),
            [nextKey] = next.Key,
            [KeyPaths.CrossOf(authority)] = next.Successor.Cross,
            [TrustStore.PathOf(authority)] = JsonSerializer.Serialize(before, HostsJson.Default.KeyedSuccessor),
        };
        foreach (var pair in authority == Authority.Cluster && _store.IsAdopted ? places.SigningPairs() : [])
        {
            // kube-controller-manager takes only one certificate.
            texts[pair.Key] = next.Key;
            texts[pair.Certificate] = next.Successor.Certificate + (pair.Certificate == pair.Key ? next.Key : "");
        }

        keys.Replace(texts);
    }

    /// <summary>
    /// A worker of a pool that has joined after the switch knows only the old CA, and no control plane machine reports the cross
    /// certificate any more. It came with the worker's own certificate.
    /// </summary>
    private string? OwnCross() =>
        PemDocument.Read(KeyPaths.Agent, _files.Read(KeyPaths.Agent) ?? "").Authorities() is [.., var cross] ? cross : null;

    /// <summary>False for a repetition, and for the way back, which drops the newest CA: that may be what a broken service needs.</summary>
    private static bool IsStepForward(string[] before, string[] wanted)
    {
        return wanted.Except(before).Any() || before.Except(wanted).Any(dropped => Start(dropped) <= wanted.Max(Start));

        static DateTime Start(string pem)
        {
            using var certificate = PemDocument.FirstCertificate(pem);
            return certificate.NotBefore;
        }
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
           from component in ProfileFile.Read(_files)?.Components ?? []
           where component.Program == program
           select component.Unit,
    ];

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
