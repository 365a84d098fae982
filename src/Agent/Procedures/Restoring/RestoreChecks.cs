using Daytwo.Agent.Machines;
using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Machines.Members;
using Daytwo.Agent.Machines.Processes;
using Daytwo.Agent.Machines.Programs;
using Daytwo.Agent.Machines.Services;
using Daytwo.Agent.Machines.Trials;
using Daytwo.Agent.Machines.Units;
using Daytwo.Agent.Procedures.Description;
using Daytwo.Agent.Procedures.KeyRotation;
using Daytwo.Agent.Procedures.Members;
using Daytwo.Agent.Procedures.Services;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Restoring;
using Daytwo.AgentApi.Trials;
using Daytwo.Etcd;
using Daytwo.Etcd.Tls;

namespace Daytwo.Agent.Procedures.Restoring;

/// <summary>Finds what would make a restore fail on this machine after the control plane has stopped. Changes nothing.</summary>
internal sealed class RestoreChecks(Machine machine)
{
    /// <summary>What would stop the restore of a snapshot taken now; nothing on a machine outside the control plane.</summary>
    public async Task<IReadOnlyList<string>> Obstacles(CancellationToken ct)
    {
        var obstacles = new ObstacleList();
        await obstacles.Try(async () =>
        {
            var parts = await ControlPlaneParts.Read(machine, ct);
            if (parts != ControlPlaneParts.None)
            {
                obstacles.Add((await OfMachine(ct)).Obstacles);
            }

            if (parts.HasMember)
            {
                var folder = (await MemberSetup.Read(machine, ct)).Folder;
                obstacles.Add(LackOfSpace(folder, OwnData.Size(machine.Files, folder), MemberSpace.FreeBytes(machine.Files, folder)));
            }

            if (parts.HasApi && obstacles.Sentences.Count == 0)
            {
                // It throws where a restore could not read the keys.
                _ = new StoredSecrets(await EncryptionFile.ReadWithRecalledKeys(machine, ct));
            }
        });
        return obstacles.Sentences;
    }

    /// <param name="folder">That of etcd's data.</param>
    /// <returns>Null when its disk has room for a snapshot of this size.</returns>
    public static string? LackOfSpace(string folder, long size, long freeBytes) =>
        MemberSpace.ObjectionToRestore(size, folder, freeBytes) is { } objection ? "this machine " + objection : null;

    /// <summary>What does not depend on the snapshot.</summary>
    public async Task<RestoreReadiness> OfMachine(CancellationToken ct)
    {
        var parts = await ExpectedParts(ct);
        var running = await machine.ReadProcesses(ct);
        var (obstacles, warnings) = (new ObstacleList(), new List<string>());
        if (parts.HasMember)
        {
            await obstacles.Try(() => CheckMember(obstacles, ct));
        }

        foreach (var client in parts.HasApi ? TrialRecord.ControlPlane : [])
        {
            var flags = FlagsOf(await StartOf(client, ct));
            obstacles.Add(await StartFaults(client, ct));
            obstacles.Add(StartFiles.Obstacles(client, flags, machine.Files));
            if (running[client]?.StartedAt is { } started)
            {
                warnings.AddRange(StartFiles.Untried(client, flags, started, machine.Files));
            }
        }

        var server = parts.HasApi ? await ApiServer(ct) : new ServiceStart([], "");
        obstacles.Add(await ExpiredCertificates(FlagsOf(server), ["etcd-certfile", "tls-cert-file"], ct));
        // Only where others chose the certificates, and nothing above explains a refusal.
        if (obstacles.Sentences.Count == 0 && ProfileFile.Read(machine.Files) is not { Adopted: false })
        {
            obstacles.Add(await RefusalOfEtcd(running, ct), await RefusalOfApiServer(running, ct));
        }

        var release = await ProgramVersion.Of(server, machine.Files, ct);
        if (new TrialFiles(machine.Files).Read() is { State: not TrialState.Committed, Programs: [_, ..] } trial)
        {
            release = trial.From[1..];
        }

        return new RestoreReadiness([.. obstacles.Sentences], [.. warnings], release, EtcdPrefix(server), parts.HasApi);
    }

    /// <summary>Below it, kube-apiserver keeps its objects in etcd.</summary>
    public async Task<string> EtcdPrefix(CancellationToken ct) => EtcdPrefix(await ApiServer(ct));

    /// <inheritdoc cref="DataRequirements.FitOf"/>
    public async Task<DataFit> OfData(SnapshotDemands demands, CancellationToken ct) => (await Requirements(ct)).FitOf(demands);

    public async Task<DataRequirements> Requirements(CancellationToken ct)
    {
        var parts = await ExpectedParts(ct);
        return new DataRequirements(
            parts.HasApi,
            parts.HasApi ? await EncryptionFile.ReadWithRecalledKeys(machine, ct) : null,
            parts.HasMember ? MemberSpace.Quota((await MemberSetup.Read(machine, ct)).Flags) : long.MaxValue);
    }

    private static Dictionary<string, string> FlagsOf(ServiceStart start) => ProgramFlags.Parse([.. start.Words.Skip(1)]);

    private static string EtcdPrefix(ServiceStart server) => ApiServerEtcd.Prefix(FlagsOf(server));

    /// <summary>A machine that is asked to restore and has no part lacks them all.</summary>
    private async Task<ControlPlaneParts> ExpectedParts(CancellationToken ct)
    {
        var parts = await ControlPlaneParts.Read(machine, ct);
        return parts == ControlPlaneParts.None ? ControlPlaneParts.Both : parts;
    }

    private async Task CheckMember(ObstacleList obstacles, CancellationToken ct)
    {
        obstacles.Add(await StartFaults("etcd", ct));
        var member = await MemberSetup.Read(machine, ct);
        obstacles.Add(StartFiles.Obstacles("etcd", member.Flags, machine.Files));
        obstacles.Add(RestorerRelease.Objection(await ProgramVersion.Of(member.Start, machine.Files, ct)));
        obstacles.Add(MountsInData(member));
        obstacles.Add(await ExpiredCertificates(member.Flags, ["cert-file", "peer-cert-file"], ct));
        if (member.LogFolder is { } log && MemberSpace.FreeBytes(machine.Files, log) is var free && free < 2 * MemberSpace.LogFileBytes)
        {
            obstacles.Add(
                $"the disk of {log} has {free >> 20} MiB left; "
                + $"{(2 * MemberSpace.LogFileBytes) >> 20} are needed for a second write-ahead log: free some");
        }
    }

    /// <summary>A restore repairs an etcd that does not work, but not one that does not let this machine see whether it does.</summary>
    private async Task<string?> RefusalOfEtcd(ClusterProcesses running, CancellationToken ct)
    {
        if (!machine.HasNetwork || running["etcd"] is null)
        {
            return null;
        }

        try
        {
            await LocalMember.Use(machine.Files, machine.Time, member => member.Works(ct));
            return null;
        }
        catch (HostException e)
        {
            var isRefusal = e.InnerException is EtcdTlsException or EtcdException
            {
                Failure: EtcdFailure.ClientCertificateRefused or EtcdFailure.ServerCertificateUntrusted or EtcdFailure.PermissionDenied,
            };
            return isRefusal
                ? $"this machine cannot log in to its etcd, so a restore could not see it work ({e.Message}): give etcd a --cert-file "
                    + "for servers and clients, of the CA in its --trusted-ca-file, that names an address where it listens, and restart it"
                : null;
        }
    }

    /// <summary>Only 401: what else is wrong with an apiserver may come from the data, even a 403.</summary>
    private async Task<string?> RefusalOfApiServer(ClusterProcesses running, CancellationToken ct)
    {
        var fault = running["kube-apiserver"] is { } server ? await machine.Components[server.Unit].Diagnose(ct) : null;
        return fault is { Status: 401 }
            ? $"this machine cannot log in to its kube-apiserver, so a restore could not see it work ({fault}): "
                + "put the key of the CA in --client-ca-file next to that file"
            : null;
    }

    private async Task<List<string>> StartFaults(string program, CancellationToken ct)
    {
        if (await MissingProgram(program, ct) is { } missing)
        {
            return [await MovedUnit.Objection(program, machine, ct) ?? missing];
        }

        return await new StartTrial(machine, program, await MemberSetup.UnitOf(program, machine, ct)) { IsForRestore = true }.Obstacles(ct);
    }

    private Task<ServiceStart> ApiServer(CancellationToken ct) => StartOf("kube-apiserver", ct);

    private async Task<ServiceStart> StartOf(string program, CancellationToken ct) =>
        await machine.Components[await MemberSetup.UnitOf(program, machine, ct)].ReadStart(ct);

    /// <summary>A restore renames the folder. That fails for a mount point, and takes a disk that is mounted inside along.</summary>
    private IEnumerable<string> MountsInData(MemberSetup member)
    {
        var data = MountTable.RealPath(machine.Files, member.Folder) + "/member/";
        return
            from mount in MountTable.Below(machine.Files, member.Folder)
            where (mount + "/").StartsWith(data, StringComparison.Ordinal)
            select $"{mount} is a mount point, and a restore replaces {member.Folder}/member as a whole: mount a disk for the data at "
                + $"{member.Folder}, and one for the log outside of {member.Folder}/member, named with --wal-dir";
    }

    /// <summary>Only those without which the API does not work: it does without those for kubelets and aggregated APIs.</summary>
    private async Task<IEnumerable<string>> ExpiredCertificates(
        IReadOnlyDictionary<string, string> flags, string[] names, CancellationToken ct)
    {
        var needed = names.Select(name => flags.GetValueOrDefault(name)).ToArray();
        return
            from certificate in (await DescriptionReader.Files(machine, ct)).Certificates
            where needed.Contains(certificate.Path) && certificate.NotAfter < machine.Time.GetUtcNow()
            select $"{certificate.Path} expired at {certificate.NotAfter:u}: renew it first with 'daytwo certs rescue'";
    }

    private async Task<string?> MissingProgram(string program, CancellationToken ct)
    {
        var unit = await MemberSetup.UnitOf(program, machine, ct);
        var start = await machine.Components[unit].ReadStart(ct);
        return start.Words switch
        {
            [] when start.Obstacles is [var first, ..] => first,
            [] => $"there is no {unit}, or it is masked; a restore must start {program}",
            [['/', ..] file, ..] when !machine.Files.Exists(file) => $"{unit} starts {file}, which is missing: install it",
            _ => null,
        };
    }
}
