using System.Buffers;
using System.IO.Pipelines;
using System.Security.Cryptography;
using System.Text.Json;
using Daytwo.Agent.Machines;
using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Machines.Keys;
using Daytwo.Agent.Machines.Members;
using Daytwo.Agent.Machines.Plugins;
using Daytwo.Agent.Machines.Processes;
using Daytwo.Agent.Machines.Programs;
using Daytwo.Agent.Machines.State;
using Daytwo.Agent.Procedures.AddOns;
using Daytwo.Agent.Procedures.Authorities;
using Daytwo.Agent.Procedures.Checking;
using Daytwo.Agent.Procedures.Description;
using Daytwo.Agent.Procedures.Facts;
using Daytwo.Agent.Procedures.Health;
using Daytwo.Agent.Procedures.KeyRotation;
using Daytwo.Agent.Procedures.Kubeadm;
using Daytwo.Agent.Procedures.Members;
using Daytwo.Agent.Procedures.Packages;
using Daytwo.Agent.Procedures.Probing;
using Daytwo.Agent.Procedures.Programs;
using Daytwo.Agent.Procedures.Rebuilding;
using Daytwo.Agent.Procedures.Removal;
using Daytwo.Agent.Procedures.Renewal;
using Daytwo.Agent.Procedures.Restoring;
using Daytwo.Agent.Procedures.Services;
using Daytwo.Agent.Procedures.State;
using Daytwo.Agent.Procedures.Swapping;
using Daytwo.Agent.Procedures.Trials;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Keys;
using Daytwo.AgentApi.Members;
using Daytwo.AgentApi.Packages;
using Daytwo.AgentApi.Programs;
using Daytwo.AgentApi.Protocol;
using Daytwo.Etcd.Maintenance;
using Daytwo.Pki;

namespace Daytwo.Agent.Procedures.Protocol;

/// <summary>
/// The server of orders on a machine; not the service daytwo-agent. It carries them out one after the other: as <c>daytwo agent exec</c>
/// over SSH, and in the process of tests.
/// </summary>
/// <remarks>Guarantee: only one connection changes the machine at a time; others are refused until it ends.</remarks>
public sealed class HostAgent : IDisposable
{
    /// <summary>The unit that runs <c>daytwo agent</c> on every machine.</summary>
    public const string Unit = OwnNames.AgentUnit;

    /// <summary>What a pipe of Linux holds. Snapshots and programs arrive here.</summary>
    private const int ReadSize = 64 << 10;

    private delegate Task<JsonElement> Handler(Order order, Call call);

    private readonly Machine _machine;
    private readonly InterruptedWork _interrupted;
    private readonly KeyBox _box = new();
    private readonly Dictionary<string, Handler> _handlers = new(StringComparer.Ordinal);
    private FileStream? _lock;

    public HostAgent(Machine machine)
    {
        _machine = machine;
        var programs = new ProgramStore(machine.Files);
        var releases = new ReleaseSource(machine.Files, programs);
        var keys = new MachineKeys(machine.Files);
        var shared = new ClusterKeys(machine.Files, machine.Time);
        var copies = new SealedCopies(machine.Files, machine.Time);
        var etcdClient = new EtcdClientCertificate(machine.Files, machine.Time);
        var keeper = new HostKeeper(machine, programs, keys);
        var swaps = new SwapOrders(machine, programs);
        var renewals = new RenewalOrders(machine, keys);
        var authorities = new AuthorityChange(machine);
        var rotation = new KeyChange(machine);
        var restore = new MemberRestore(machine, programs);
        var restoredRelease = new ReleaseOrders(machine, programs, releases);
        var trial = new TrialOrders(machine, programs);
        _interrupted = new InterruptedWork(machine);

        Reads(Verbs.Facts, (_, call) => new FactsReader(machine).Read(call.Cancelled));
        Reads(Verbs.TryFlags, async (words, call) => await StartFlags.Unknown(machine, words[0], words[1..], call.Cancelled) ?? "");
        Reads(Verbs.Describe, (_, call) => new LiveDescription(machine).Read(call.Cancelled));
        Reads(Verbs.CheckUp, (_, call) => new CheckupReader(machine).Read(call.Cancelled));
        Reads(CheckVerbs.CheckJob, async (job, call) => (await new JobChecks(machine).Obstacles(job, call.Cancelled)).ToArray());
        Reads(CheckVerbs.ReadAuthorities, (_, _) => Task.FromResult(new MachineProbes(machine).Authorities()));
        Reads(CheckVerbs.ProbeMachine, (_, call) => new MachineProbes(machine).Ask(call.Cancelled));
        Reads(CheckVerbs.ProbeHttp, (probe, call) => machine.Probes.Get(probe, call.Cancelled));
        Reads(CheckVerbs.ProbeEtcd, (probe, call) => machine.Probes.ReadEtcd(probe, call.Cancelled));
        Reads(CheckVerbs.ProbeEtcdAsKubelet, (probe, call) => new MachineProbes(machine).ReadEtcdAsKubelet(probe, call.Cancelled));
        Reads(Verbs.MissingPrograms, (digests, _) => Task.FromResult(programs.Missing(digests).ToArray()));
        Reads(Verbs.Plan, (state, call) => keeper.Plan(state, call.Cancelled));
        Reads(Verbs.StoredSecret, (name, call) =>
            ApiServerEtcd.UseNearest(machine, member => member.StoredSecret(name, call.Cancelled), call.Cancelled));
        Reads(Verbs.ReadEncryptionKeys, async (_, call) => await EncryptionFile.Read(machine, call.Cancelled) ?? "");
        Locks(Verbs.Identity, (_, _) => Task.FromResult(new IdentityAnswer(shared.Identity())));
        Locks(Verbs.StoreProgram, (digest, call) => programs.Add(digest, call.Attachment, call.Cancelled));
        Locks(Verbs.FetchPrograms, (wanted, call) => releases.Fetch(wanted, call.Progress, call.Cancelled));
        Reads(Verbs.FindRelease, (wanted, call) => releases.Find(wanted, call.Cancelled));
        Changes(Verbs.UpgradePlugins, (version, call) => InstallPlugins(new ReleasedProgram(CniPlugins.Name, version), call));
        Changes(Verbs.InstallPlugins, InstallPlugins);
        Locks(Verbs.RequestCertificates, (state, _) => Task.FromResult(keys.Request(state).ToArray()));
        Locks(Verbs.RequestRenewal, (path, call) => renewals.Request(path, call.Cancelled));
        Does(Verbs.InstallCertificate, (issued, call) => renewals.Install(issued, call.Progress, call.Cancelled));
        Reads(Verbs.Sign, (requests, _) => Task.FromResult(shared.Sign(requests).ToDictionary()));
        Changes(Verbs.Apply, (order, call) => keeper.Apply(order.State, order.Issued, call.Progress, call.Cancelled));
        Changes(Verbs.ApplyOrRollBack, (order, call) => keeper.ApplyOrRollBack(order, call.Progress, call.Cancelled));
        Does(Verbs.FinishInterrupted, (_, _) => Task.CompletedTask);
        Reads(CheckVerbs.EditedFiles, (_, call) => new EditedFiles(machine).Read(call.Cancelled));
        Changes(Verbs.CreateKeys, (cluster, _) => Task.FromResult(shared.Create(cluster)));
        Reads(Verbs.DescribeRotations, (_, _) => Task.FromResult(RotationStageReader.Read(machine.Files)));
        Reads(Verbs.OpenBox, (_, _) => Task.FromResult(_box.Address));
        Reads(Verbs.SealKeys, (box, _) => Task.FromResult(shared.Seal(box)));
        Changes(Verbs.InstallKeys, (sealedKeys, _) => Task.FromResult(shared.Open(_box, sealedKeys)));
        Changes(Verbs.RecoverKeys, (order, _) =>
        {
            var identity = shared.Open(_box, order.Keys, order.Identity);
            copies.NoteRecovered(order.Identity);
            return Task.FromResult(identity);
        });
        Changes(Verbs.SetRecoveryKey, (choice, _) => Task.FromResult(copies.SetRecoveryKey(choice)));
        Notes(Verbs.NoteStoredKeys, copies.NoteStored);
        Notes(Verbs.NoteEtcdClient, etcdClient.Note);
        // The agent asks for these two with each report. They write only a file of their own, and must not hold up other work.
        Reads(Verbs.CopyKeys, (_, _) => Task.FromResult(new SealedCopyAnswer(copies.Current())));
        Reads(Verbs.RenewEtcdClient, (_, _) => Task.FromResult(etcdClient.Current()));
        Changes(Verbs.PrepareAuthority, (authority, _) => Task.FromResult(authorities.Prepare(authority)));
        Reads(Verbs.ShareAuthority, (receiver, _) => Task.FromResult(authorities.Share(receiver.Authority, receiver.Certificate)));
        Changes(Verbs.ReceiveAuthority, (sealedKeys, _) => Task.FromResult(authorities.Receive(sealedKeys)));
        Does(Verbs.Trust, (order, call) => authorities.Trust(order, call.Progress, call.Cancelled));
        Changes(Verbs.SwitchAuthority, (order, _) =>
        {
            authorities.Switch(order.Authority, order.Id);
            return Task.FromResult(Nothing.Value);
        });
        Reads(Verbs.DescribeKeys, (_, call) => new KeyFactsReader(machine).Read(call.Cancelled));
        Changes(Verbs.PrepareKey, (order, call) => rotation.Prepare(order, call.Cancelled));
        Does(Verbs.ReceiveKey, (parcel, call) => rotation.Receive(parcel, call.Cancelled));
        Does(Verbs.TrustKey, (order, call) => rotation.Trust(order, call.Cancelled));
        Does(Verbs.UseKey, (order, call) => rotation.Use(order, call.Cancelled));
        Does(Verbs.DropKey, (order, call) => rotation.Drop(order, call.Cancelled));
        Reads(Verbs.RetiredKeys, (_, call) => EncryptionFile.RetiredKeys(machine, call.Cancelled));
        Does(Verbs.PruneKeys, (oldest, call) => EncryptionFile.PruneRetiredKeys(machine, oldest, call.Cancelled));
        Does(Verbs.RenewTokens, (names, call) => TokenHolders.Renew(machine, names, call.Cancelled));
        Changes(Verbs.RewriteObjects, async (_, call) =>
            await new StoredObjects(machine, await ApiServerSetup.Read(machine, call.Cancelled)).Rewrite(call.Cancelled));
        Changes(Verbs.Swap, (order, call) => swaps.Swap(order, call.Progress, call.Cancelled));
        Reads(UpgradeVerbs.ReadTrial, (_, call) => trial.Read(call.Cancelled));
        Does(UpgradeVerbs.BeginTrial, (order, call) => trial.Begin(order, call.Cancelled));
        Does(UpgradeVerbs.CommitTrial, (order, call) => trial.Commit(order, call.Cancelled));
        Locks(UpgradeVerbs.UndoTrial, (order, call) => trial.Undo(order, call.Cancelled));
        Locks(UpgradeVerbs.TrySettings, (question, call) => new SettingsTrial(machine, releases, programs).Run(question, call.Cancelled));
        Locks(UpgradeVerbs.CheckKubeadm, (wanted, call) => new KubeadmChecks(machine).Of(wanted, call.Cancelled));
        Does(UpgradeVerbs.RunKubeadm, (wanted, call) =>
            new KubeadmUpgrade(machine, KubeadmChecks.Parse(wanted.Version), call.Progress).Run(wanted.Name, call.Cancelled));

        // These two take minutes and change nothing on the machine, so they must not hold up a restore.
        Reads(UpgradeVerbs.MigrateStorage, async (_, call) =>
            await new StoredObjects(machine, await ApiServerSetup.Read(machine, call.Cancelled)).Migrate(call.Cancelled));
        Reads(UpgradeVerbs.UpgradeCoreDns, Answered<string>((release, call) => new CoreDnsUpgrade(machine).Run(release, call.Cancelled)));
        Does(Verbs.Restart, async (service, call) =>
        {
            CheckIsOfCluster(service);
            await new RestartChecks(machine).Require(service, call.Cancelled);
            await Restart(service, call);
            await new ServiceHealth(machine).ReconnectTo(service, call.Cancelled);
        });
        Locks(Verbs.RestartRescued, (service, call) =>
        {
            CheckIsOfCluster(service);
            return Restart(service, call);
        });
        Does(Verbs.Reboot, (boot, call) => new MachineReboot(machine).Run(boot, call.Cancelled));
        Locks(SystemVerbs.FindUpdates, (search, call) => new PackageUpdate(machine).Find(search, call.Cancelled));
        Changes(SystemVerbs.InstallUpdates, (versions, call) => new PackageUpdate(machine).Install(versions, call.Cancelled));
        Reads(SystemVerbs.CheckPackages, Answered<Nothing>((_, call) => new MachineReboot(machine).CheckPackages(call.Cancelled)));
        Reads(SystemVerbs.CheckReboot, Answered<Nothing>((_, call) => new MachineReboot(machine).CheckStarts(call.Cancelled)));
        Reads(SystemVerbs.Test, Answered<TestOrder>((order, call) => new MachineTrial(machine).Run(order, call.Cancelled)));
        Reads(SystemVerbs.FindPatch, (search, call) => new PatchReleases(machine.Files, machine.Time).Find(search, call.Cancelled));
        Reads(Verbs.ListMembers, (_, call) => Member(member => member.Peers(call.Cancelled)));
        Reads(Verbs.ListStartedMembers, (_, call) => Member(member => member.StartedPeers(call.Cancelled)));
        Reads(Verbs.DescribeDisk, (folder, _) =>
            Task.FromResult(new MemberDisk(OwnData.Size(machine.Files, folder), MemberSpace.FreeBytes(machine.Files, folder))));
        Locks(Verbs.AddMember, (peer, call) => Member(member => member.Add(peer, call.Cancelled)));
        Locks(Verbs.PromoteMember, (peer, call) => Member(member => member.Promote(peer, call.Cancelled)));
        Locks(Verbs.RemoveMember, (peer, call) => Member(member => member.Remove(peer, call.Cancelled)));
        Changes(Verbs.ImportImage, (_, call) => machine.Containers.Import(call.Attachment, call.Cancelled));
        Reads(Verbs.HasImage, (image, call) => machine.Containers.Has(image, call.Cancelled));
        Does(Verbs.PinImage, (reference, call) => machine.Containers.Pin(reference, call.Cancelled));
        Does(Verbs.RemoveImage, (reference, call) => machine.Containers.Remove(reference, call.Cancelled));
        Reads(Verbs.DescribeMember, (_, call) => restore.Read(call.Cancelled));
        Reads(RestoreVerbs.MemberStarts, (_, call) => restore.Starts(call.Cancelled));
        Reads(RestoreVerbs.ContactPeer, (address, call) =>
            Uri.TryCreate(address, UriKind.Absolute, out var peer) && peer.Port > 0
                ? machine.ContactPeer(peer, call.Cancelled)
                : Task.FromResult(PeerContact.Made));
        Reads(RestoreVerbs.CheckMachine, (_, call) => new RestoreChecks(machine).OfMachine(call.Cancelled));
        Reads(RestoreVerbs.CheckData, (demands, call) => new RestoreChecks(machine).OfData(demands, call.Cancelled));
        Locks(RestoreVerbs.CheckPrepared, (id, call) => restore.CheckPrepared(id, call.Cancelled));
        Reads(RestoreVerbs.CheckRelease, Answered<string>((release, call) => restoredRelease.Check(release, call.Cancelled)));
        Locks(RestoreVerbs.PrepareRelease, (order, call) => restoredRelease.Prepare(order, call.Progress, call.Cancelled));
        Locks(RestoreVerbs.SwitchRelease, (order, call) => restoredRelease.Switch(order, call.Progress, call.Cancelled));
        Locks(RestoreVerbs.AwaitWorker, (_, call) => restoredRelease.AwaitWorker(call.Cancelled));
        Locks(Verbs.TakeSnapshot, (order, call) => restore.TakeSnapshot(order, call.Progress, call.Cancelled));
        Reads(Verbs.ReadSnapshot, (part, call) => restore.ReadSnapshot(part, call.Cancelled));
        Locks(Verbs.PrepareRestore, (order, call) => restore.Prepare(order, call.Attachment, call.Progress, call.Cancelled));
        Locks(Verbs.TakeRestoreStep, (order, call) => restore.Take(order, call.Progress, call.Cancelled));
        Reads(Verbs.DrillRestore, (order, call) => new RestoreDrill(machine).Run(order, call.Attachment, call.Cancelled));
        Reads(Verbs.HashData, (revision, call) => Member(member => member.Hash(revision, call.Cancelled)));
        Reads(Verbs.ReadMember, (_, call) => LocalMember.Describe(machine.Files, machine.Time, call.Cancelled));
        Does(Verbs.ForgetHistory, (revision, call) => Member(member => member.Compact(revision, call.Cancelled)));
        Changes(Verbs.Defragment, (member, call) => new MemberDefragmentation(machine).Run(member, call.Progress, call.Cancelled));
        Locks(Verbs.MakeRoom, (_, call) => new MemberDefragmentation(machine).MakeRoom(call.Progress, call.Cancelled));
        Locks(Verbs.AllowWrites, (_, call) => Member(member => member.EndAlarms(AlarmType.NoSpace, call.Cancelled)));
        // A busy machine must learn of a restore most of all: it then refuses the remaining orders of its task.
        Reads(Verbs.EnterEpoch, (epoch, call) =>
        {
            RestoreEpoch.Check(machine.Files, call.Epoch);
            return Task.FromResult(RestoreEpoch.Enter(machine.Files, epoch));
        });
        Locks(Verbs.MarkHosts, (epoch, call) => Member(member => member.MarkHosts(epoch, call.Cancelled)));
        Reads(Verbs.StoredNodes, (_, call) => Member(member => member.StoredNodes(call.Cancelled)));
        Locks(Verbs.Remove, (order, call) => new HostRemover(machine, programs).Remove(order, call.Progress, call.Cancelled));
        AddRebuilding(new MachineSealing(machine), new MachineRebuild(machine, programs));

        async Task<Nothing> InstallPlugins(ReleasedProgram plugins, Call call)
        {
            var fetched = await releases.Fetch(plugins, call.Progress, call.Cancelled);
            await new CniPlugins(machine.Files).Install(plugins.Version, fetched, call.Cancelled);
            return Nothing.Value;
        }
    }

    /// <summary>Carries out orders until the other side ends.</summary>
    public async Task Serve(Stream orders, Stream replies, CancellationToken ct)
    {
        var reader = PipeReader.Create(orders, new StreamPipeReaderOptions(bufferSize: ReadSize));
        Reply(replies, Greeting());
        while (await Next(reader, ct) is { } order)
        {
            var attachment = new AttachedStream(reader.AsStream(leaveOpen: true), order.Attached);
            var call = new Call(text => Report(replies, text), attachment, order.Epoch, ct);
            var reply = await Answer(order, call);
            await attachment.CopyToAsync(Stream.Null, ct);
            Reply(replies, reply);
        }
    }

    public void Dispose()
    {
        _box.Dispose();
        _lock?.Dispose();
    }

    private void AddRebuilding(MachineSealing sealing, MachineRebuild rebuild)
    {
        Reads(RebuildVerbs.SealFiles, (_, call) => sealing.Current(call.Cancelled));
        Reads(RebuildVerbs.DescribeSealing, (question, call) => sealing.Describe(question, call.Cancelled));
        Reads(RebuildVerbs.SigningKey, (_, _) => Task.FromResult(sealing.SigningKey()));
        Notes(RebuildVerbs.SetSealing, sealing.Set);
        Reads(RebuildVerbs.DescribeRebuild, (_, call) => rebuild.Read(call.Cancelled));
        Reads(RebuildVerbs.LackedPrograms, (wanted, call) => rebuild.Lacked(wanted, call.Cancelled));
        Reads(RebuildVerbs.PeersByMember, (_, call) => Member(member => member.PeersByMember(call.Cancelled)));
        Locks(RebuildVerbs.NewSigningKey, (_, _) => Task.FromResult(sealing.NewSigningKey()));
        Locks(RebuildVerbs.Place, (order, call) => rebuild.Place(order, call.Progress, call.Cancelled));
        Locks(RebuildVerbs.StartHelpers, (_, call) => rebuild.StartHelpers(call.Progress, call.Cancelled));
        Locks(RebuildVerbs.JoinEtcd, (members, call) => rebuild.Join(members, call.Progress, call.Cancelled));
        Locks(RebuildVerbs.Finish, (_, call) => rebuild.Finish(call.Progress, call.Cancelled));
    }

    private void CheckIsOfCluster(string service)
    {
        var profile = ProfileFile.Read(_machine.Files);
        if (profile is not null || !ClusterProcesses.IsRunBy(service, _machine.Files))
        {
            AllowList.CheckService(service, profile);
        }
    }

    private async Task Restart(string service, Call call)
    {
        await new ServiceHealth(_machine).Restart(service, call.Cancelled);
        new RestartJournal(_machine.Files).Done(service);
    }

    private Reply Greeting() =>
        new() { Ready = _machine.Files.Read("/etc/hostname")?.Trim() ?? "", Epoch = RestoreEpoch.Read(_machine.Files) };

    private Task<T> Member<T>(Func<LocalMember, Task<T>> work) => LocalMember.Use(_machine.Files, _machine.Time, work);

    private async Task<Reply> Answer(Order order, Call call)
    {
        try
        {
            return _handlers.TryGetValue(order.Verb, out var handler)
                ? new Reply { Answer = await handler(order, call) }
                : new Reply { Error = $"this version of daytwo does not know how to '{order.Verb}'" };
        }
        catch (Exception e) when (e is HostException or PkiException or IOException or UnauthorizedAccessException or CryptographicException
            or JsonException)
        {
            var refusal = e as HostException;
            return new Reply { Error = e.Message, Busy = refusal is { Busy: true }, Reason = refusal?.Blocker.Reason };
        }
    }

    private void Reads<TOrder, TAnswer>(Verb<TOrder, TAnswer> verb, Func<TOrder, Call, Task<TAnswer>> work) =>
        _handlers[verb.Name] = async (order, call) =>
            JsonSerializer.SerializeToElement(await work(order.Content.Deserialize(verb.Order)!, call), verb.Answer);

    /// <summary>Takes the machine's lock, and leaves interrupted work as it is.</summary>
    /// <remarks>
    /// For orders that only prepare a change, and promise to restart nothing. And for repairs, which a broken service must not hold up:
    /// restores, rescues, making room in etcd, changes of its members, and wiping the machine.
    /// </remarks>
    private void Locks<TOrder, TAnswer>(Verb<TOrder, TAnswer> verb, Func<TOrder, Call, Task<TAnswer>> work) =>
        Reads(verb, async (order, call) =>
        {
            _lock ??= await MachineLock.Take(_machine.Files, call.Cancelled);
            RestoreEpoch.Check(_machine.Files, call.Epoch);
            return await work(order, call);
        });

    private void Locks<TOrder>(Verb<TOrder, Nothing> verb, Func<TOrder, Call, Task> work) => Locks<TOrder, Nothing>(verb, Answered(work));

    /// <summary>Takes the machine's lock, and finishes interrupted work first.</summary>
    private void Changes<TOrder, TAnswer>(Verb<TOrder, TAnswer> verb, Func<TOrder, Call, Task<TAnswer>> work) =>
        Locks(verb, async (order, call) =>
        {
            await _interrupted.FinishBefore(order, call.Progress, call.Cancelled);
            return await work(order, call);
        });

    /// <summary>A change without an answer.</summary>
    private void Does<TOrder>(Verb<TOrder, Nothing> verb, Func<TOrder, Call, Task> work) => Changes(verb, Answered(work));

    private static Func<TOrder, Call, Task<Nothing>> Answered<TOrder>(Func<TOrder, Call, Task> work) => async (order, call) =>
    {
        await work(order, call);
        return Nothing.Value;
    };

    /// <summary>Writes one small file, which no other order changes. So it needs no lock, and works while the machine is busy.</summary>
    private void Notes<TOrder>(Verb<TOrder, Nothing> verb, Action<TOrder> write) => Reads(verb, (order, _) =>
    {
        write(order);
        return Task.FromResult(Nothing.Value);
    });

    private static async ValueTask<Order?> Next(PipeReader reader, CancellationToken ct)
    {
        while (true)
        {
            var read = await reader.ReadAsync(ct);
            if (read.Buffer.PositionOf((byte)'\n') is { } end)
            {
                var order = Parse(read.Buffer.Slice(0, end));
                reader.AdvanceTo(read.Buffer.GetPosition(1, end));
                return order;
            }

            reader.AdvanceTo(read.Buffer.Start, read.Buffer.End);
            if (read.IsCompleted)
            {
                return null;
            }
        }
    }

    private static Order Parse(ReadOnlySequence<byte> line)
    {
        var json = new Utf8JsonReader(line);
        return JsonSerializer.Deserialize(ref json, HostsJson.Default.Order)!;
    }

    /// <summary>What was begun is finished, also when nobody listens any more.</summary>
    private static void Report(Stream replies, string text)
    {
        try
        {
            Reply(replies, new Reply { Progress = text });
        }
        catch (IOException)
        {
            // The end of the order will find out, too.
        }
    }

    private static void Reply(Stream replies, Reply reply)
    {
        replies.Write([.. JsonSerializer.SerializeToUtf8Bytes(reply, HostsJson.Default.Reply), (byte)'\n']);
        replies.Flush();
    }

    /// <summary>What an order comes with.</summary>
    private sealed record Call(Action<string> Progress, Stream Attachment, long Epoch, CancellationToken Cancelled);
}
