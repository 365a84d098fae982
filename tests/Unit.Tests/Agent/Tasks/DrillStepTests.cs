using System.Security.Cryptography;
using System.Text.Json;
using Daytwo.Agent.Procedures.Sandboxing;
using Daytwo.Agent.Snapshots;
using Daytwo.Agent.Tasks;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Keys;
using Daytwo.AgentApi.Programs;
using Daytwo.AgentApi.Protocol;
using Daytwo.Backup;
using Daytwo.Backup.Reading;
using Daytwo.Crds.Hosts;
using Daytwo.Storage;
using Daytwo.Storage.S3;
using Daytwo.Tests.Support.Receiving;

namespace Daytwo.Unit.Tests.Agent.Tasks;

public sealed class DrillStepTests : IAsyncDisposable
{
    private const string Snapshot = "of-monday", Recorded = "recorded-digest";

    private readonly LoopbackReceiver _store = new();
    private readonly ECDiffieHellman _key = ECDiffieHellman.Create(ECCurve.NamedCurves.nistP256);
    private DrillMachine? _machine;

    private static CancellationToken Ct => CancellationToken.None;

    [Theory]
    [InlineData("3.6.16", "v3.6.16"), InlineData("3.5.9", "v3.5.35")]
    public async Task Drill_uses_the_etcdutl_that_a_restore_would_use(string member, string release)
    {
        var machine = Controller(member);
        machine.Publish("etcd", release, "etcd", "etcdctl", "etcdutl");

        var said = await Drill(Order());

        Assert.Contains(DrillMachine.DigestOf("etcdutl " + release), machine.Orders[Sandbox.DrillJob], StringComparison.Ordinal);
        Assert.All([Snapshot, "4711", "815", "42 Secrets"], value => Assert.Contains(value, said, StringComparison.Ordinal));
        Assert.Empty(_store.Requests);
    }

    [Fact]
    public async Task Only_a_drill_may_take_any_moment_in_place_of_the_snapshot()
    {
        var machine = Controller();
        machine.Results[Sandbox.DownloadJob] = """{"size": 1000, "moment": "of-noon"}""";

        Assert.Contains("of-noon", await Drill(Order(anyMoment: true)), StringComparison.Ordinal);
        Assert.True(Downloaded().AnyMoment);
        await Rehearse(Order(anyMoment: true));
        Assert.Equal((false, Snapshot), (Downloaded().AnyMoment, Downloaded().Id.Value));
        Assert.Contains(Recorded, machine.Orders[Sandbox.RehearsalJob], StringComparison.Ordinal);
    }

    [Fact]
    public async Task Only_a_snapshot_without_a_recorded_digest_comes_with_a_warning()
    {
        Controller();

        var (known, unknown) = (await Rehearse(Order()), await Rehearse(Order(digest: null)));

        Assert.Equal((77, null), (known.Objects, known.Warnings));
        Assert.Contains(Assert.Single(unknown.Warnings!), await Drill(Order(digest: null)), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(false, "echo 1.35.4"), InlineData(true, "kube-apiserver v1.35.4")]
    public async Task Rehearsal_starts_the_own_apiserver_or_the_published_one_of_its_image_and_then_the_next(bool isInPod, string running)
    {
        var machine = Controller(hasServerInPod: isInPod);
        machine.Publish("kube-apiserver", "v1.35.4");
        string[] files = ["running/kube-apiserver", "next/kube-apiserver", "etcd"];
        string[] given = [];
        machine.During = job =>
        {
            var paths = files.Select(file => job.Root + SandboxPaths.Programs + file);
            given = [.. paths.Where(File.Exists).Select(file => File.ReadAllLines(file)[^1])];
            return Task.CompletedTask;
        };

        await Rehearse(Order());

        Assert.Equal([running, "kube-apiserver v1.36.3", "etcd v3.6.16"], given);
    }

    [Fact]
    public async Task Others_may_change_the_machine_while_a_job_runs()
    {
        var machine = Controller();
        machine.During = async _ =>
        {
            await using var other = await machine.Test.Connect();
            await other.Ask(Verbs.FetchPrograms, new ReleasedProgram("kube-apiserver", "v1.36.3"), Ct);
        };

        Assert.Null(await Record.ExceptionAsync(() => Drill(Order())));
    }

    [Fact]
    public async Task Release_without_etcdutl_is_refused_before_the_download()
    {
        var machine = Controller();
        machine.Publish("etcd", "v3.6.16", "etcd");

        Assert.Contains("v3.6.16", (await Assert.ThrowsAsync<HostException>(() => Drill(Order()))).Message, StringComparison.Ordinal);
        Assert.Empty(machine.Orders);
    }

    [Theory]
    [InlineData("for another key", typeof(AuthenticationTagMismatchException)), InlineData("not sealed", typeof(FormatException))]
    [InlineData("no access", typeof(JsonException)), InlineData("agent without a key", null)]
    public async Task Order_that_cannot_be_opened_fails_the_task_and_starts_no_job(string fault, Type? cause)
    {
        var machine = Controller();
        using var other = new KeyBox();
        var parcel = KeyBox.Seal(fault == "for another key" ? other.Address : _key.ExportSubjectPublicKeyInfo(), "?"u8).ToBase64();
        if (fault == "agent without a key")
        {
            machine.Test.Files.Delete(KeyPaths.Agent);
        }

        var refused = await Assert.ThrowsAsync<HostException>(() => Drill(new() { Sealed = fault == "not sealed" ? "?" : parcel }));

        Assert.Equal((cause, 0), (refused.InnerException?.GetType(), machine.Orders.Count));
        Assert.NotEqual(refused.InnerException?.Message, refused.Message);
    }

    /// <summary>Only a HostException ends a task. After any other it counts as interrupted.</summary>
    [Theory]
    [InlineData(typeof(IOException), true), InlineData(typeof(UnauthorizedAccessException), true)]
    [InlineData(typeof(FormatException), true), InlineData(typeof(OperationCanceledException), false)]
    public async Task Trouble_with_files_fails_the_task_and_the_end_of_the_agent_does_not(Type trouble, bool fails)
    {
        Controller().During = _ => throw (Exception)Activator.CreateInstance(trouble)!;
        var expected = fails ? typeof(HostException) : trouble;

        await Assert.ThrowsAsync(expected, () => Drill(Order()));
        await Assert.ThrowsAsync(expected, () => Rehearse(Order()));
    }

    public async ValueTask DisposeAsync()
    {
        _machine?.Dispose();
        _key.Dispose();
        await _store.DisposeAsync();
    }

    private DrillMachine Controller(string etcd = "3.6.16", bool hasServerInPod = false)
    {
        Assert.SkipUnless(Environment.IsPrivilegedProcess, "only root can give a job its folder");
        _machine = new DrillMachine(etcd, hasServerInPod);
        _machine.Test.Write(KeyPaths.Agent, _key.ExportPkcs8PrivateKeyPem());
        _machine.Publish("etcd", "v3.6.16", "etcd", "etcdutl");
        _machine.Publish("kube-apiserver", "v1.36.3");
        return _machine;
    }

    private DrillOrder Order(bool anyMoment = false, string? digest = Recorded)
    {
        var store = new S3Settings
        {
            Address = BucketAddress.Of("backups", ""),
            Region = "us-east-1",
            Endpoint = new Uri(_store.Url),
            Credentials = S3Credentials.Static("id", "secret"),
        };
        var access = new SnapshotAccess(SnapshotId.Parse(Snapshot), store, Key: null) { AnyMoment = anyMoment, Sha256 = digest };
        return new DrillOrder { Sealed = KeyBox.Seal(_key.ExportSubjectPublicKeyInfo(), access.ToSecret()).ToBase64() };
    }

    private SnapshotAccess Downloaded() =>
        SnapshotAccess.FromSecret(JsonSerializer.Deserialize(_machine!.Orders[Sandbox.DownloadJob], DownloadJob.Job.Order)!.Access);

    private async Task<string> Drill(DrillOrder order)
    {
        await using var session = await _machine!.Test.Connect();
        return await DrillStep.Do(session, _machine.Machine, order, Ct);
    }

    private async Task<RehearsalResult> Rehearse(DrillOrder source)
    {
        await using var session = await _machine!.Test.Connect();
        return await DrillStep.Rehearse(session, _machine.Machine, new() { Version = "v1.36.3", Source = source }, Ct);
    }
}
