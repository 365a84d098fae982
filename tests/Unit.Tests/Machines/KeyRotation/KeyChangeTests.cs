using System.Buffers.Text;
using System.Net.Sockets;
using System.Security.Cryptography;
using System.Text;
using Daytwo.Agent.Machines.Keys;
using Daytwo.Agent.Machines.Units;
using Daytwo.Agent.Procedures.KeyRotation;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Facts;
using Daytwo.AgentApi.Joining;
using Daytwo.AgentApi.KeyRotation;
using Daytwo.AgentApi.Keys;
using Daytwo.AgentApi.State;
using Daytwo.Pki.Issuing;

namespace Daytwo.Unit.Tests.Machines.KeyRotation;

public sealed class KeyChangeTests : IDisposable
{
    private const SharedKey Tokens = SharedKey.ServiceAccounts;
    private const string Unit = "/etc/systemd/system/api.service";
    private const string OneFile = "--service-account-key-file=/pki/sa.key";

    private readonly TestMachine _machine = new(time: new HurriedClock());

    public KeyChangeTests()
    {
        _machine.Write(HostProfile.Path, new HostProfile("test", "c0", "id of c0", []).ToJson());
        new ClusterKeys(_machine.Files, _machine.Machine.Time).Create("test");
    }

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    private KeyChange Change => new(_machine.Machine);

    public void Dispose() => _machine.Dispose();

    [Theory]
    [InlineData(OneFile, 0)]
    [InlineData("--service-account-key-file /pki/sa.pub --service-account-key-file /pki/other.pub", 1)]
    public async Task Key_is_replaced_although_the_agent_dies_in_every_step(string flags, int others)
    {
        var (old, next) = await Prepare(Tokens, flags);

        await DieOnce(() => Change.Trust(next, Ct));
        Assert.Equal((old.Id, 2 + others), await State());
        await DieOnce(() => Change.Use(next, Ct));
        Assert.Equal((next.Id, 2 + others), await State());
        await DieOnce(() => Change.Drop(old, Ct));

        Assert.Equal((next.Id, 1 + others), await State());
        Assert.Null(Change.Prepared(Tokens));
        Assert.DoesNotContain("PRIVATE", _machine.Files.Read("/pki/sa.pub"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Steps_out_of_order_are_refused()
    {
        var (old, next) = await Prepare(Tokens, OneFile);

        await Refused("does not trust", () => Change.Use(next, Ct));
        await Refused("still uses", () => Change.Drop(old, Ct));
        await Refused("does not have", () => Change.Trust(next with { Id = "other" }, Ct));
        Assert.Empty(_machine.Services.Started);
    }

    [Fact]
    public async Task Work_that_needs_the_apiserver_waits_until_it_has_started()
    {
        await Prepare(Tokens, OneFile);
        var setup = await ApiServerSetup.Read(_machine.Machine, Ct);
        var asked = 0;
        _machine.Services.Faults = _ => ++asked < 40 ? "connection refused" : null;

        await setup.AwaitServer(_machine.Machine, Ct);

        Assert.Equal(40, asked);
        _machine.Services.Faults = _ => "connection refused";
        await Refused("api.service does not work: connection refused", () => setup.AwaitServer(_machine.Machine, Ct));
    }

    [Fact]
    public async Task Flag_that_names_a_socket_is_no_obstacle()
    {
        using var socket = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
        socket.Bind(new UnixDomainSocketEndPoint(_machine.Files.Locate("/log")));

        var (old, _) = await Prepare(Tokens, OneFile + " --audit-log-path=/log");

        Assert.Equal((old.Id, 1), await State());
    }

    [Fact]
    public Task Key_that_also_serves_tls_is_refused() =>
        Refused("/pki/sa.key is also --tls-private-key-file", () => Prepare(Tokens, OneFile + " --tls-private-key-file=/pki/sa.key"));

    [Fact]
    public async Task Apiserver_gets_the_flag_for_encryption_and_its_old_unit_back_if_it_fails()
    {
        var (_, next) = await Prepare(SharedKey.Encryption, OneFile);
        var before = _machine.Files.Read(Unit);
        _machine.Services.Faults = _ => _machine.Files.Read(Unit) == before ? null : ServiceFault.Exited;

        await Refused("It has its old keys back", () => Change.Trust(next, Ct));
        Assert.Equal(before, _machine.Files.Read(Unit));
        _machine.Services.Faults = _ => null;
        await DieOnce(() => Change.Trust(next, Ct));

        Assert.Single(new UnitFiles(_machine.Files).CommandOf("api.service").Words, "--encryption-provider-config=/pki/daytwo-encryption.yaml");
    }

    [Fact]
    public async Task Keys_travel_only_between_control_plane_agents_and_cannot_be_replayed()
    {
        var (old, next) = await Prepare(Tokens, OneFile);
        var (controller, worker) = (Agent(MachineCertificates.ControllerGroup), Agent("daytwo:hosts"));
        var (genuine, fromWorker) = (Seal(controller, controller), Seal(worker, controller));

        Assert.Throws<HostException>(() => Seal(controller, worker));
        await Refused("is not the agent of a control plane machine", () => Change.Receive(fromWorker, Ct));
        await Change.Receive(genuine, Ct);
        await Change.Trust(next, Ct);
        await Change.Use(next, Ct);
        await Change.Drop(old, Ct);
        await Refused("but this machine uses", () => Change.Receive(genuine, Ct));

        SealedKeys Seal(string sender, string receiver)
        {
            _machine.Write(KeyPaths.Agent, sender);
            return SealedKeys.FromBase64(ParcelSeal.Seal(Change.Prepared(Tokens)!, receiver, _machine.Machine));
        }
    }

    [Fact]
    public void Mounted_tokens_are_found_among_other_files()
    {
        const string volume = "/var/lib/kubelet/pods/1/volumes/kubernetes.io~projected/api/..2026/";
        _machine.Write(volume + "token", Token("""{"kubernetes.io": {"namespace": "shop", "pod": {"name": "web-0"}}}"""));
        _machine.Write(volume + "list", Token("[1]"));
        _machine.Write(volume + "host", "shop.example.com");

        Assert.Equal([new TokenHolder("k1", "pod shop/web-0")], TokenHolders.Mounted(_machine.Files, "/var/lib/kubelet"));
    }

    [Theory]
    [InlineData("calico-kubeconfig", "user:\n  token: @\n", """{"exp": 2000, "kubernetes.io": {"namespace": "a"}}""", true)]
    [InlineData("multus.d/kubeconfig", "token: \"@\"\r\n", """{"exp": 2000, "kubernetes.io": {"namespace": "a"}}""", true)]
    [InlineData("10-a.conflist", """{"k8s_auth_token":"@"}""", """{"kubernetes.io/serviceaccount/namespace": "a"}""", true)]
    [InlineData("expired", "token: @", """{"exp": 999, "kubernetes.io": {"namespace": "a"}}""", false)]
    [InlineData("of-another-issuer", "@", """{"exp": 2000, "sub": "me"}""", false)]
    public void Token_that_a_pod_network_keeps_on_disk_is_found(string file, string text, string claims, bool holds)
    {
        _machine.Write("/etc/cni/net.d/" + file, text.Replace("@", Token(claims), StringComparison.Ordinal));

        var found = TokenHolders.OfPodNetwork(_machine.Files, DateTimeOffset.FromUnixTimeSeconds(1000));

        Assert.Equal(holds ? [new TokenHolder("k1", "file /etc/cni/net.d/" + file)] : [], found);
    }

    [Theory]
    [InlineData(Tokens)]
    [InlineData(SharedKey.Encryption)]
    public async Task Apiserver_that_does_not_work_stops_a_step_with_nothing_touched(SharedKey key)
    {
        var (_, next) = await Prepare(key, OneFile + " --etcd-servers-overrides=/events#https://events.invalid:2379");
        Assert.Empty(await new KeyChecks(_machine.Machine).Obstacles(key, Ct));
        var before = (_machine.Files.Read("/pki/sa.key"), _machine.Files.Read(Unit));
        _machine.Services.Faults = _ => "/readyz answers 401";

        await Refused(Assert.Single(await new KeyChecks(_machine.Machine).Obstacles(key, Ct)), () => Change.Trust(next, Ct));

        Assert.Equal(before, (_machine.Files.Read("/pki/sa.key"), _machine.Files.Read(Unit)));
        Assert.Empty(_machine.Services.Started);
    }

    [Fact]
    public Task Secrets_in_a_second_etcd_are_refused() => Refused(
        "keeps secrets in a second etcd", () => Prepare(SharedKey.Encryption, "--etcd-servers-overrides=/events#a;b,/secrets#c"));

    [Fact]
    public async Task Key_of_a_CA_that_also_signs_tokens_is_not_overwritten()
    {
        await Prepare(Tokens, OneFile);
        var unit = _machine.Files.Read(Unit)!;
        _machine.Write(Unit, unit.Replace("/pki/sa.key", KeyPaths.KeyOf(KeyPaths.ClusterAuthority), StringComparison.Ordinal));

        await Refused("is also the key of a CA", () => Change.Prepare(new KeyPreparation(Tokens, new Dictionary<string, string>()), Ct));
    }

    [Theory]
    [InlineData("--service-account-issuer=https://kubernetes.default.svc.cluster.local", false)]
    [InlineData("--service-account-issuer=https://10.240.0.5:6443", false)]
    [InlineData("--service-account-issuer=https://oidc.s3.amazonaws.com/prod", true)]
    [InlineData("--service-account-jwks-uri=https://example.com/keys.json", true)]
    public void Issuers_outside_the_api_are_recognized(string flag, bool isElsewhere) =>
        Assert.Equal(isElsewhere, KeyFactsReader.IsPublishedElsewhere([flag]));

    private static string Token(string claims) =>
        string.Join('.', new[] { """{"kid": "k1"}""", claims, "s" }.Select(part => Base64Url.EncodeToString(Encoding.UTF8.GetBytes(part))));

    private static async Task Refused(string reason, Func<Task> step) =>
        Assert.Contains(reason, (await Assert.ThrowsAsync<HostException>(step)).Message, StringComparison.Ordinal);

    private async Task<(KeyChoice Old, KeyChoice Next)> Prepare(SharedKey key, string flags)
    {
        using var present = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        using var other = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        _machine.Write("/pki/sa.key", present.ExportECPrivateKeyPem());
        _machine.Write("/pki/sa.pub", present.ExportSubjectPublicKeyInfoPem());
        _machine.Write("/pki/other.pub", other.ExportSubjectPublicKeyInfoPem());
        _machine.Write(Unit, $"[Service]\nExecStart=/usr/bin/kube-apiserver \\\n  --service-account-signing-key-file=/pki/sa.key {flags}\n");
        await _machine.Services.Enable(["api.service"], Ct);
        await Change.Prepare(new KeyPreparation(key, new Dictionary<string, string>()), Ct);
        return (new KeyChoice(key, Change.Prepared(key)!.Previous.Id), new KeyChoice(key, Change.Prepared(key)!.Next.Id));
    }

    private async Task<(string Active, int Trusted)> State()
    {
        var files = (await ApiServerSetup.Read(_machine.Machine, Ct)).FilesOf(Tokens);
        Assert.Contains(files.Active.Id, files.Trusted);
        return (files.Active.Id, files.Trusted.Count);
    }

    private async Task DieOnce(Func<Task> step)
    {
        _machine.Services.OnRestart = () => throw new OperationCanceledException();
        await Assert.ThrowsAsync<OperationCanceledException>(step);
        Assert.All(await new KeyFactsReader(_machine.Machine).Read(Ct), facts => Assert.True(facts.RestartPending));
        _machine.Services.OnRestart = () => { };
        _machine.Services.Started.Clear();
        await step();
        Assert.Equal(["api.service"], _machine.Services.Started);
    }

    private string Agent(string group)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateProfile { CommonName = "daytwo:host:a", Organizations = [group], Client = true }.Request(key);
        return new ClusterKeys(_machine.Files, TimeProvider.System).Sign([new SigningRequest("", Authority.Cluster, request)])[""]
            + key.ExportPkcs8PrivateKeyPem();
    }
}
