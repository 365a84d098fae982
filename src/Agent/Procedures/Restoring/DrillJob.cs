using System.Text.Json.Serialization;
using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Machines.Members;
using Daytwo.Agent.Machines.Units;
using Daytwo.Agent.Procedures.Members;
using Daytwo.Agent.Procedures.Sandboxing;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Members;
using Daytwo.AgentApi.Restoring;
using Daytwo.Etcd.Bolt;
using Daytwo.Etcd.Inspection;
using Daytwo.Etcd.Maintenance;
using Daytwo.Waiting;

namespace Daytwo.Agent.Procedures.Restoring;

/// <summary>The part of a restore test that reads the snapshot. It runs in a sandbox, with only loopback.</summary>
internal sealed class DrillJob(Inside inside)
{
    private const string Name = "drill";
    private const string Certificate = SandboxPaths.Work + "/etcd.crt";
    private const string Key = SandboxPaths.Work + "/etcd.key";

    /// <summary>Not etcd's usual ports, so that no mistake could lead to the real one.</summary>
    private const string Address = "https://127.0.0.1:42379", Peer = "http://127.0.0.1:42380";

    private static readonly TimeSpan StartLimit = TimeSpan.FromMinutes(10);
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(500);
    private static readonly EtcdAccess Access = new(Address, Certificate, Certificate, Key);

    private readonly MachineFiles _files = new();

    public static SandboxJob<DrillJobOrder, DrillResult> Job { get; } =
        new(Sandbox.DrillJob, DrillJson.Default.DrillJobOrder, DrillJson.Default.DrillResult);

    /// <exception cref="HostException">There are problems.</exception>
    public static void Refuse(IEnumerable<string> problems)
    {
        if (string.Join("; ", problems) is { Length: > 0 } text)
        {
            throw new HostException("a restore would fail: " + text);
        }
    }

    /// <exception cref="HostException">The snapshot cannot be restored.</exception>
    public async Task<DrillResult> Run(DrillJobOrder order, CancellationToken ct)
    {
        await Inside.CheckSnapshot(order.Snapshot, ct);
        var survey = Survey(order, ct);
        var setup = new MemberSetup("", new ServiceStart([EtcdPrograms.Etcd], ""), order.Flags, SandboxPaths.Work + "/data")
        {
            Name = Name,
            Peers = Peer,
            LogFolder = order.HasLogFolder ? SandboxPaths.Work + "/log" : null,
        };
        var data = new MemberData(_files, setup, RestoreOrder.ForDrill(Name, Peer, order.Restorer));
        await data.Prepare(LinkSnapshot, inside.Note, ct);
        File.Delete(SandboxPaths.Snapshot);
        var expected = data.ReadPrepared(database => SnapshotFile.HashKv(database, 0, ct));
        data.Exchange(undo: false);

        // This process has the keys of Secrets, and etcd's own user may be able to change its binary.
        SystemCalls.HideMemory();
        await AwaitStart(Start(setup), ct);
        await LocalMember.UseAt(Access, _files, inside.Time, member => Prove(member, setup, survey.Keys, expected, ct));
        var secrets = survey.Demands.Samples.Where(sample => sample.Kind == StoredKind.Secret);
        return new DrillResult(survey.Revision, survey.Keys, StoredSecrets.Describe(secrets));
    }

    private static SnapshotSurvey Survey(DrillJobOrder order, CancellationToken ct)
    {
        using var database = new FilePageSource(SandboxPaths.Snapshot);
        var survey = SnapshotSurvey.Read(database, order.EtcdPrefix, [], ct);
        Refuse(order.Requirements.FitOf(survey.Demands).Problems());
        return survey;
    }

    private static Task LinkSnapshot(RestorePreparation preparation)
    {
        File.CreateSymbolicLink(preparation.Snapshot, SandboxPaths.Snapshot);
        return Task.CompletedTask;
    }

    private SandboxProgram Start(MemberSetup setup)
    {
        var created = DrillCertificate.Create(inside.Time.GetUtcNow());
        _files.Write(Certificate, created.Certificate, MachineFiles.Private);
        _files.Write(Key, created.Key, MachineFiles.Private);
        List<string> flags =
        [
            "--name=" + Name, "--data-dir=" + setup.Folder, "--listen-client-urls=" + Address, "--advertise-client-urls=" + Address,
            "--listen-peer-urls=" + Peer, "--initial-advertise-peer-urls=" + Peer, $"--initial-cluster={Name}={Peer}",
            "--cert-file=" + Certificate, "--key-file=" + Key, "--trusted-ca-file=" + Certificate, "--client-cert-auth",
            .. setup.Flags.Select(flag => $"--{flag.Key}={flag.Value}"),
        ];
        if (setup.LogFolder is { } log)
        {
            flags.Add("--wal-dir=" + log);
        }

        return inside.Start(EtcdPrograms.Etcd, flags, SandboxPaths.Work);
    }

    private async Task AwaitStart(SandboxProgram etcd, CancellationToken ct)
    {
        if (await new Poll(inside.Time, PollInterval, StartLimit).UntilHealthy(Fault, ct) is { } fault)
        {
            throw new HostException($"etcd with the restored data does not answer after {StartLimit.TotalMinutes:0} minutes: {fault}");
        }

        async Task<string?> Fault()
        {
            try
            {
                await LocalMember.UseAt(
                    Access, _files, inside.Time, async member => await member.EndAlarms(AlarmType.Corrupt, ct) && await member.Works(ct));
                return null;
            }
            catch (HostException e)
            {
                return await etcd.Cause(ct) is null
                    ? e.Message
                    : throw new HostException("etcd does not start with the restored data; 'journalctl --unit=daytwo-drill' there shows why", e);
            }
        }
    }

    /// <summary>The steps of a restore between the starts of etcd and the API. etcd must serve what the snapshot has.</summary>
    private async Task<bool> Prove(LocalMember member, MemberSetup setup, long keys, KeyValueHash expected, CancellationToken ct)
    {
        // A database that is not sound crashes etcd in the compaction, which a real restore may only meet after the API has started.
        await member.AwaitCompaction(ct);
        await member.MakeRoom(MemberSpace.Quota(setup.Flags), freeDiskBytes: null, inside.Note, ct);
        // Leases that end delete keys at later revisions.
        var (count, hash) = (await member.Count(expected.Revision, ct), (await member.Hash(expected.Revision, ct)).Hash);
        if (count != keys || hash != expected.Hash)
        {
            throw new HostException(
                $"the restored etcd has {count} keys with the hash {hash:x8}, and the snapshot {keys} with {expected.Hash:x8}");
        }

        await member.EndAlarms(AlarmType.NoSpace, ct);
        await member.Put("/daytwo/drill"u8.ToArray(), default, ct);
        return true;
    }
}

/// <param name="Restorer">The SHA-256 of etcdutl.</param>
/// <param name="EtcdPrefix">Below it, kube-apiserver keeps its objects.</param>
internal sealed record DrillJobOrder(DeliveredSnapshot Snapshot, string Restorer, string EtcdPrefix, DataRequirements Requirements)
{
    /// <summary>Those of the cluster's etcd that the test's gets, too.</summary>
    public required IReadOnlyDictionary<string, string> Flags { get; init; }

    public bool HasLogFolder { get; init; }
}

[JsonSourceGenerationOptions(PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase)]
[JsonSerializable(typeof(DrillJobOrder))]
[JsonSerializable(typeof(DrillResult))]
internal sealed partial class DrillJson : JsonSerializerContext;
