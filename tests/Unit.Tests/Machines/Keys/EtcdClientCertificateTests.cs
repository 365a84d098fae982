using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Daytwo.Agent.Machines.Commands;
using Daytwo.Agent.Procedures.Protocol;
using Daytwo.AgentApi.Authorities;
using Daytwo.AgentApi.Keys;
using Daytwo.AgentApi.Protocol;
using Daytwo.AgentApi.State;
using Daytwo.Pki.Issuing;
using RealPrograms = Daytwo.Tests.Support.RealPrograms.Programs;

namespace Daytwo.Unit.Tests.Machines.Keys;

public sealed class EtcdClientCertificateTests : IAsyncLifetime
{
    private readonly FakeTimeProvider _clock = new(new DateTimeOffset(2026, 1, 1, 0, 0, 0, TimeSpan.Zero));
    private readonly ECDsa _key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
    private readonly TestMachine _machine;
    private HostSession _c0 = null!;
    private string _issued = "";

    public EtcdClientCertificateTests() => _machine = new TestMachine("c0", _clock);

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    public async ValueTask InitializeAsync()
    {
        _c0 = await _machine.Connect();
        await _c0.Ask(Verbs.CreateKeys, "prod", Ct);
        var request = new SigningRequest("a", Authority.Etcd, new CertificateProfile { CommonName = "daytwo-operator", Client = true }.Request(_key));
        _issued = (await _c0.Ask(Verbs.Sign, [request], Ct))["a"];
    }

    [Fact]
    public async Task Nothing_is_renewed_that_was_not_noted() => Assert.Equal("", await On(day: 300));

    /// <summary>The CA lasts ten years, and no certificate outlives it.</summary>
    [Fact]
    public async Task Certificate_has_four_months_left_at_any_time_until_its_CA_ends()
    {
        await _c0.Ask(Verbs.NoteEtcdClient, _issued, Ct);
        var seen = new HashSet<string>(StringComparer.Ordinal);

        for (var day = 0; day < 3700; day += 10)
        {
            var pem = await On(day);
            seen.Add(pem);
            using var certificate = X509Certificate2.CreateFromPem(pem, _key.ExportPkcs8PrivateKeyPem());
            Assert.True(day > 3520 || certificate.NotAfter.ToUniversalTime() > _clock.GetUtcNow().AddDays(120), $"day {day}");
        }

        Assert.Equal(15, seen.Count);
    }

    [Fact]
    public async Task Openssl_accepts_the_renewed_certificate_for_a_client_only()
    {
        var openssl = RealPrograms.Require("openssl").Path;
        await _c0.Ask(Verbs.NoteEtcdClient, _issued, Ct);
        _machine.Write("/renewed.pem", await On(day: 400));

        Assert.Null(await Verify("sslclient"));
        Assert.NotNull(await Verify("sslserver"));

        Task<string?> Verify(string purpose) => Command.Complaint(
            openssl,
            [
                "verify", "-purpose", purpose, "-attime", $"{_clock.GetUtcNow().ToUnixTimeSeconds()}",
                "-CAfile", _machine.Files.Locate(KeyPaths.EtcdAuthority), _machine.Files.Locate("/renewed.pem"),
            ],
            Ct);
    }

    /// <summary>A new CA is the remedy after the operator's key was stolen, and the thief can read what Hosts report.</summary>
    [Fact]
    public async Task New_CA_does_not_renew_what_the_old_one_issued()
    {
        await _c0.Ask(Verbs.NoteEtcdClient, _issued, Ct);
        var old = _machine.Files.Read(KeyPaths.EtcdAuthority)!;
        var successor = await _c0.Ask(Verbs.PrepareAuthority, Authority.Etcd, Ct);
        await _c0.Ask(Verbs.Trust, new TrustOrder(Authority.Etcd, [old, successor.Certificate], successor.Cross), Ct);
        await _c0.Ask(Verbs.SwitchAuthority, new AuthoritySwitch(Authority.Etcd, AuthorityId.Of(successor.Certificate)), Ct);

        Assert.Equal(_issued, await On(day: 300));
    }

    [Fact]
    public async Task Certificate_from_a_clock_that_was_ahead_is_replaced()
    {
        await _c0.Ask(Verbs.NoteEtcdClient, _issued, Ct);
        await On(day: 2000);

        using var certificate = X509Certificate2.CreateFromPem(await On(day: 1));

        Assert.InRange(_clock.GetUtcNow().UtcDateTime, certificate.NotBefore.ToUniversalTime(), certificate.NotAfter.ToUniversalTime());
    }

    public async ValueTask DisposeAsync()
    {
        await _c0.DisposeAsync();
        _machine.Dispose();
        _key.Dispose();
    }

    private Task<string> On(int day)
    {
        _clock.AdjustTime(_clock.Start.AddDays(day));
        return _c0.Ask(Verbs.RenewEtcdClient, Nothing.Value, Ct);
    }
}
