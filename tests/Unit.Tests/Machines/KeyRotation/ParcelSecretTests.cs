using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using System.Text.Json;
using Daytwo.Agent.Machines.Keys;
using Daytwo.Agent.Procedures.Authorities;
using Daytwo.Agent.Procedures.KeyRotation;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Authorities;
using Daytwo.AgentApi.Joining;
using Daytwo.AgentApi.KeyRotation;
using Daytwo.AgentApi.Keys;
using Daytwo.AgentApi.Protocol;
using Daytwo.AgentApi.State;
using Daytwo.Pki.Issuing;

namespace Daytwo.Unit.Tests.Machines.KeyRotation;

/// <summary>
/// c0 and c1 are the control plane. The third machine has what the API can issue: a valid certificate of their group, and the CA's
/// certificate.
/// </summary>
public sealed class ParcelSecretTests : IDisposable
{
    private static readonly KeySuccession Keys =
        new(SharedKey.Encryption, new KeyMaterial("old", "the old secret"), new KeyMaterial("new", "the new secret"));

    private static readonly string AuthorityKey = KeyPaths.KeyOf(KeyPaths.ClusterAuthority);

    private readonly TestMachine _c0 = new("c0");
    private readonly TestMachine _c1 = new("c1");
    private readonly TestMachine _third = new("c2");

    public ParcelSecretTests()
    {
        KeysOf(_c0).Create("prod");
        Enroll(_c0);
        Join(_c1, _c0);
        Enroll(_third);
        _third.Write(KeyPaths.ClusterAuthority, _c0.Files.Read(KeyPaths.ClusterAuthority)!);
    }

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Fact]
    public void Certificate_alone_opens_no_parcel()
    {
        new AuthorityChange(_c0.Machine).Prepare(Authority.Etcd);
        var (keys, authority) = (Seal(_c0, _third), new AuthorityChange(_c0.Machine).Share(Authority.Etcd, Agent(_third)));

        Assert.Throws<HostException>(() => ParcelSeal.Open(keys, _third.Machine));
        using var box = KeyBox.Of(Agent(_third));
        Assert.DoesNotContain("Content", Encoding.Latin1.GetString(box.Open(keys)), StringComparison.OrdinalIgnoreCase);
        Assert.DoesNotContain("PRIVATE KEY", Encoding.Latin1.GetString(box.Open(authority)), StringComparison.Ordinal);
    }

    [Fact]
    public void Certificate_alone_sends_no_parcel()
    {
        Assert.Contains(AuthorityKey, Assert.Throws<HostException>(() => Seal(_third, _c1)).Message, StringComparison.Ordinal);

        // With a CA of its own in front, the machine has a key to seal with.
        using var own = CertificateAuthority.Create("own", DateTimeOffset.UtcNow, TimeSpan.FromDays(9));
        _third.Write(KeyPaths.ClusterAuthority, own.CertificatePem + "\n" + _c0.Files.Read(KeyPaths.ClusterAuthority));
        _third.Write(AuthorityKey, own.ExportKeyPem());
        var parcel = Seal(_third, _c1);

        Assert.Contains("not sealed by a control plane machine", Refusal(parcel), StringComparison.Ordinal);
    }

    /// <summary>Anyone with such a certificate can write what older agents wrote.</summary>
    [Fact]
    public void Parcel_of_an_older_agent_is_refused_with_the_remedy()
    {
        using var sender = X509Certificate2.CreateFromPem(Agent(_c0), Agent(_c0));
        using var key = sender.GetECDsaPrivateKey()!;
        var content = JsonSerializer.SerializeToUtf8Bytes(Keys, HostsJson.Default.KeySuccession);
        var parcel = new KeyParcel(content, sender.ExportCertificatePem(), key.SignData(content, HashAlgorithmName.SHA256));
        using var box = KeyBox.Of(Agent(_c1));
        new AuthorityChange(_c0.Machine).Prepare(Authority.Etcd);
        var next = new TrustStore(_c0.Files).Next(Authority.Etcd)!;
        var successor = JsonSerializer.SerializeToUtf8Bytes(next, HostsJson.Default.KeyedSuccessor);

        var ofKeys = Refusal(KeyBox.Seal(box.Address, JsonSerializer.SerializeToUtf8Bytes(parcel, HostsJson.Default.KeyParcel)));
        var ofAuthority = Assert.Throws<HostException>(() => new AuthorityChange(_c1.Machine).Receive(KeyBox.Seal(box.Address, successor)));

        Assert.All([ofKeys, ofAuthority.Message], text => Assert.Contains("'daytwo install --spec", text, StringComparison.Ordinal));
    }

    /// <summary>The receiver's public key is no secret, so anyone can put other bytes into its box.</summary>
    [Fact]
    public void Parcel_that_was_changed_or_cut_anywhere_is_refused()
    {
        using var box = KeyBox.Of(Agent(_c1));
        var (inner, random) = (box.Open(Seal(_c0, _c1)), new Random(46));
        foreach (var at in Enumerable.Range(0, 100).Concat(Enumerable.Range(0, 20).Select(_ => random.Next(inner.Length))))
        {
            var changed = inner.ToArray();
            changed[at] ^= (byte)(1 << random.Next(8));

            Refusal(KeyBox.Seal(box.Address, changed));
            Refusal(KeyBox.Seal(box.Address, inner.AsSpan(0, at)));
        }
    }

    [Fact]
    public async Task Parcels_travel_in_every_phase_of_a_new_CA_and_the_old_key_opens_none_afterwards()
    {
        var old = _c0.Files.Read(KeyPaths.ClusterAuthority)!;
        Join(_third, _c0);
        var (first, second) = (new AuthorityChange(_c0.Machine), new AuthorityChange(_c1.Machine));
        var next = first.Prepare(Authority.Cluster);
        var (id, both) = (AuthorityId.Of(next.Certificate), new TrustOrder(Authority.Cluster, [old, next.Certificate], next.Cross));
        Exchange(_c0, _c1);
        second.Receive(first.Share(Authority.Cluster, Agent(_c1)));
        await first.Trust(both, _ => { }, Ct);
        await second.Trust(both, _ => { }, Ct);
        first.Switch(Authority.Cluster, id);
        Exchange(_c0, _c1);
        // As a machine that was replaced meanwhile, with the keys of c1.
        Exchange(_c0, _third);

        second.Switch(Authority.Cluster, id);
        Array.ForEach([_c0, _c1, _third], Enroll);
        var onlyNew = new TrustOrder(Authority.Cluster, [next.Certificate], null);
        await first.Trust(onlyNew, _ => { }, Ct);
        Exchange(_c0, _c1);
        await second.Trust(onlyNew, _ => { }, Ct);
        Exchange(_c0, _c1);

        _third.Write(KeyPaths.ClusterAuthority, old + next.Certificate);
        Assert.Throws<HostException>(() => ParcelSeal.Open(Seal(_c0, _third), _third.Machine));
        Refusal(Seal(_third, _c1));
    }

    /// <summary>In a cluster that was built by hand, each machine may have another spelling of the same key.</summary>
    [Fact]
    public void Format_of_the_key_file_does_not_matter()
    {
        using var key = ECDsa.Create();
        key.ImportFromPem(_c1.Files.Read(AuthorityKey));
        _c1.Write(AuthorityKey, "# copied by hand\r\n" + key.ExportECPrivateKeyPem().ReplaceLineEndings("\r\n"));

        Exchange(_c0, _c1);
    }

    public void Dispose() => Array.ForEach([_c0, _c1, _third], machine => machine.Dispose());

    private static ClusterKeys KeysOf(TestMachine machine) => new(machine.Files, TimeProvider.System);

    private static string Agent(TestMachine machine) => machine.Files.Read(KeyPaths.Agent)!;

    private static SealedKeys Seal(TestMachine from, TestMachine to) =>
        SealedKeys.FromBase64(ParcelSeal.Seal(Keys, Agent(to), from.Machine));

    private static void Exchange(TestMachine one, TestMachine other)
    {
        Assert.Equal(Keys, ParcelSeal.Open(Seal(one, other), other.Machine));
        Assert.Equal(Keys, ParcelSeal.Open(Seal(other, one), one.Machine));
    }

    private string Refusal(SealedKeys parcel) => Assert.Throws<HostException>(() => ParcelSeal.Open(parcel, _c1.Machine)).Message;

    private void Join(TestMachine machine, TestMachine source)
    {
        machine.Files.Delete(KeyPaths.ClusterAuthority);
        using var box = new KeyBox();
        KeysOf(machine).Open(box, KeysOf(source).Seal(box.Address));
        Enroll(machine);
    }

    private void Enroll(TestMachine machine)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var profile = new CertificateProfile
        {
            CommonName = "daytwo:host:" + machine.Name,
            Organizations = [MachineCertificates.ControllerGroup],
            Client = true,
        };
        var signed = KeysOf(_c0).Sign([new SigningRequest("", Authority.Cluster, profile.Request(key))])[""];
        machine.Write(KeyPaths.Agent, signed + key.ExportPkcs8PrivateKeyPem());
    }
}
