using System.Formats.Asn1;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using Daytwo.AgentApi.Joining;
using Daytwo.Pki;
using Daytwo.Pki.Issuing;

namespace Daytwo.Unit.Tests.Machines.Keys;

/// <summary>Everybody in the cluster trusts what is signed, so a machine gets no name by which someone looks for another one.</summary>
public sealed class MachineNamesTests : IDisposable
{
    private static readonly DateTimeOffset Now = new(2026, 5, 1, 12, 0, 0, TimeSpan.Zero);

    private static readonly RecordedCluster Cluster = new()
    {
        Api = "https://api.example.com:6443",
        Balancer = new RecordedMachine("lb", "10.240.0.5"),
        Controllers = [new RecordedMachine("c0", "10.240.0.10")],
        Workers = [new RecordedMachine("w1", "10.240.0.21"), new RecordedMachine("w2", "10.240.0.22")],
        Network = new RecordedNetwork("10.200.0.0/16", "10.32.0.0/24,fd00:32::/108", null),
    };

    private static readonly string[] Foreign =
    [
        "kubernetes", "kubernetes.default", "kubernetes.default.svc.cluster.local", "api.example.com", "lb", "c0", "w2", "w1.example.com", "w11",
        "10.32.0.1", "10.240.0.5", "10.240.0.10", "10.240.0.22", "fd00:32::1",
    ];

    private readonly ECDsa _key = ECDsa.Create(ECCurve.NamedCurves.nistP256);

    [Theory]
    [InlineData("w1 localhost 10.240.0.21 127.0.0.1", true)]
    [InlineData("W1 LocalHost", true)]
    [InlineData("::ffff:10.240.0.21", true)]
    [InlineData("w1.", false)]
    [InlineData("*", false)]
    [InlineData("*.w1", false)]
    [InlineData("w1 w2", false)]
    [InlineData("KUBERNETES.default", false)]
    [InlineData("10.32.0.1", false)]
    [InlineData("::ffff:10.32.0.1", false)]
    [InlineData("::10.240.0.21", false)]
    [InlineData("::1", true)]
    [InlineData("0.0.0.0", false)]
    public void Machine_has_its_own_name_and_address(string names, bool allowed) =>
        Assert.Equal(allowed, Objection("w1", names.Split(' ')) is null);

    [Fact]
    public void Objection_names_what_is_not_the_machines() => Assert.Equal(
        "w2, 10.240.0.5 do not belong to w1 alone, which is 10.240.0.21 in the cluster's description", Objection("w1", ["w1", "w2", "10.240.0.5"]));

    /// <summary>Whoever has stolen the operator's rights writes NodeClaims as he likes.</summary>
    [Theory]
    [InlineData("kubernetes", "10.240.0.99")]
    [InlineData("kubernetes.default.svc", "10.240.0.99")]
    [InlineData("api.example.com", "10.240.0.99")]
    [InlineData("pool-1", "10.32.0.1")]
    [InlineData("pool-1", "::ffff:10.32.0.1")]
    [InlineData("pool-1", "fd00:32::1")]
    [InlineData("pool-1", "10.240.0.10")]
    [InlineData("pool-1", "")]
    public void Claim_gives_nobody_what_belongs_to_others(string name, string address)
    {
        var names = new MachineNames(new RecordedMachine(name, address), Cluster);

        Assert.NotNull(names.Objection(Wanted([name, .. address.Length > 0 ? [address] : new[] { "10.240.0.99" }])));
    }

    [Fact]
    public void Machine_of_a_claim_has_its_own() =>
        Assert.Null(new MachineNames(new RecordedMachine("pool-1", "10.240.0.99"), Cluster).Objection(Wanted(["pool-1", "10.240.0.99"])));

    [Theory]
    [InlineData("W1.example.com", true)]
    [InlineData("192.168.1.21", true)]
    [InlineData("w3.example.com", false)]
    [InlineData("api.example.com", false)]
    [InlineData("w2", false)]
    public void Further_names_are_those_that_an_administrator_wrote_down(string name, bool allowed)
    {
        var machine = new RecordedMachine("w1", "10.240.0.21") { Names = ["w1.example.com", "192.168.1.21", "api.example.com", "w2"] };

        Assert.Equal(allowed, new MachineNames(machine, Cluster).Objection(Wanted([name])) is null);
    }

    /// <summary>Others may read such a name up to the character that ends a text, or take letters for the same that look alike.</summary>
    [Theory]
    [InlineData("w1\0.example.com")]
    [InlineData("w１")]
    [InlineData(" w1")]
    [InlineData("")]
    public void Names_in_unusual_encodings_are_refused(string name)
    {
        var writer = new AsnWriter(AsnEncodingRules.DER);
        using (writer.PushSequence())
        {
            writer.WriteOctetString(Encoding.UTF8.GetBytes(name), new Asn1Tag(TagClass.ContextSpecific, 2));
        }

        var request = new CertificateRequest("CN=w1", _key, HashAlgorithmName.SHA256);
        request.CertificateExtensions.Add(new X509Extension("2.5.29.17", writer.Encode(), critical: false));
        var objection = "";
        try
        {
            objection = Names("w1").Objection(RequestedCertificate.Read(request.CreateSigningRequestPem()));
        }
        catch (PkiException e)
        {
            objection = e.Message;
        }

        Assert.NotNull(objection);
    }

    /// <summary>.NET decides as a client would: whom it takes the machine for.</summary>
    [Fact]
    public void No_client_takes_a_machine_for_another_one()
    {
        using var authority = CertificateAuthority.Create("ca", Now, TimeSpan.FromDays(1));
        var random = new Random(1);
        var allowed = 0;
        for (var i = 0; i < 3000; i++)
        {
            var wanted = Wanted([.. Enumerable.Range(0, random.Next(1, 4)).Select(_ => Variant(random))]);
            if (Names("w1").Objection(wanted) is not null)
            {
                continue;
            }

            allowed++;
            using var certificate = X509Certificate2.CreateFromPem(authority.Sign(wanted.Plain(), TimeSpan.FromDays(1), Now));
            Assert.DoesNotContain(Foreign, name => certificate.MatchesHostname(name, allowWildcards: true, allowCommonName: false));
        }

        Assert.InRange(allowed, 100, 2900);
    }

    public void Dispose() => _key.Dispose();

    private static MachineNames Names(string machine) => new(Cluster.Machine(machine)!, Cluster);

    private static string Variant(Random random)
    {
        string[] own = ["w1", "localhost", "10.240.0.21", "127.0.0.1"];
        var name = random.Next(4) > 0 ? own[random.Next(own.Length)] : Foreign[random.Next(Foreign.Length)];
        return (random.Next(12), char.IsDigit(name[0]), name.Contains(':', StringComparison.Ordinal)) switch
        {
            (0, true, false) => "::ffff:" + name,
            (1, true, false) => "::" + name,
            (0, false, false) => name.ToUpperInvariant(),
            (1, false, false) => name + ".",
            (2, false, false) => "*." + name,
            (3, false, false) => "*" + name[1..],
            (4, false, false) => name + ".example.com",
            _ => name,
        };
    }

    private string? Objection(string machine, string[] names) => Names(machine).Objection(Wanted(names));

    private RequestedCertificate Wanted(string[] names) => RequestedCertificate.Read(new CertificateProfile
    {
        CommonName = "w1",
        DnsNames = [.. names.Where(name => !System.Net.IPAddress.TryParse(name, out _))],
        Addresses = [.. names.Where(name => System.Net.IPAddress.TryParse(name, out _))],
        Server = true,
    }.Request(_key));
}
