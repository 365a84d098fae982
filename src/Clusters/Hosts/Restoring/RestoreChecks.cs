using Daytwo.Hosts.Description;
using Daytwo.Hosts.Files;
using Daytwo.Hosts.Keys;
using Daytwo.Hosts.Members;
using Daytwo.Hosts.Services;

namespace Daytwo.Hosts.Restoring;

/// <summary>Finds what would make a restore fail on this machine after the control plane has stopped. Changes nothing.</summary>
internal sealed class RestoreChecks(Machine machine)
{
    /// <summary>What writes to etcd, in the order in which it starts.</summary>
    public static IReadOnlyList<string> Clients { get; } = ["kube-apiserver", "kube-controller-manager", "kube-scheduler"];

    /// <summary>What does not depend on the snapshot.</summary>
    public async Task<RestoreReadiness> OfMachine(CancellationToken ct)
    {
        var obstacles = new List<string>();
        string[] programs = ["etcd", .. Clients];
        foreach (var program in programs)
        {
            if (await MissingProgram(program, ct) is { } missing)
            {
                obstacles.Add(missing);
            }
            else if (await StartFlags.Unknown((await StartOf(program, ct)).Words, machine.Files, ct) is { } unknown)
            {
                obstacles.Add($"{program} would not start with the flags of its unit: {unknown}. Correct the unit first");
            }
        }

        var member = await MemberSetup.Read(machine, ct);
        var server = await ApiServer(ct);
        obstacles.AddRange(StartFiles.Obstacles("etcd", member.Flags, machine.Files));
        var running = await ClusterProcesses.Read(machine.Files, machine.Services, ct);
        var warnings = new List<string>();
        foreach (var client in Clients)
        {
            var flags = FlagsOf(await StartOf(client, ct));
            obstacles.AddRange(StartFiles.Obstacles(client, flags, machine.Files));
            if (running[client]?.StartedAt is { } started)
            {
                warnings.AddRange(StartFiles.Untried(client, flags, started, machine.Files));
            }
        }

        obstacles.AddRange(MountsInData(member));
        obstacles.AddRange(await ExpiredCertificates(member.Flags, FlagsOf(server), ct));
        if (member.LogFolder is { } log && MemberSpace.FreeBytes(machine.Files, log) is var free && free < 2 * MemberSpace.LogFileBytes)
        {
            obstacles.Add(
                $"the disk of {log} has {free >> 20} MiB left; "
                + $"{(2 * MemberSpace.LogFileBytes) >> 20} are needed for a second write-ahead log: free some");
        }

        var release = server.Words.Count == 0 ? "" : await ProgramVersion.Of(server.Words[0], machine.Files, ct);
        return new RestoreReadiness([.. obstacles], [.. warnings], release, EtcdPrefix(server));
    }

    /// <summary>Below it, kube-apiserver keeps its objects in etcd.</summary>
    public async Task<string> EtcdPrefix(CancellationToken ct) => EtcdPrefix(await ApiServer(ct));

    /// <summary>Whether kube-apiserver could read the data, with the retired keys that a restore recalls, and etcd could hold it.</summary>
    /// <exception cref="HostException">The EncryptionConfiguration is not valid.</exception>
    public async Task<DataFit> OfData(SnapshotDemands demands, CancellationToken ct)
    {
        var keys = new StoredSecrets(await EncryptionFile.ReadWithRecalledKeys(machine, ct));
        var missing = new List<MissingKey>();
        foreach (var sample in demands.Samples)
        {
            if (keys.Missing(sample) is { } key)
            {
                missing.Add(new MissingKey(sample.Kind, key));
            }
        }

        var quota = MemberSpace.Quota((await MemberSetup.Read(machine, ct)).Flags);
        // The branches above the leaves.
        var size = demands.DefragmentedBytes + (demands.DefragmentedBytes / 100);
        var tooLarge = $"the data takes {size >> 20} MiB without its history, and etcd's quota is {quota >> 20}: "
            + "raise --quota-backend-bytes on every control plane machine";
        return new DataFit([.. missing], size >= quota ? tooLarge : null);
    }

    private static Dictionary<string, string> FlagsOf(ServiceStart start) => ProgramFlags.Parse([.. start.Words.Skip(1)]);

    private static string EtcdPrefix(ServiceStart server) => "/" + FlagsOf(server).GetValueOrDefault("etcd-prefix", "registry").Trim('/');

    private Task<ServiceStart> ApiServer(CancellationToken ct) => StartOf("kube-apiserver", ct);

    private async Task<ServiceStart> StartOf(string program, CancellationToken ct) =>
        await machine.Services.ReadStart(await MemberSetup.UnitOf(program, machine, ct), ct);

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
        IReadOnlyDictionary<string, string> etcd, IReadOnlyDictionary<string, string> server, CancellationToken ct)
    {
        string?[] needed =
        [
            etcd.GetValueOrDefault("cert-file"), etcd.GetValueOrDefault("peer-cert-file"),
            server.GetValueOrDefault("etcd-certfile"), server.GetValueOrDefault("tls-cert-file"),
        ];
        return
            from certificate in (await DescriptionReader.Files(machine, ct)).Certificates
            where needed.Contains(certificate.Path) && certificate.NotAfter < machine.Time.GetUtcNow()
            select $"{certificate.Path} expired at {certificate.NotAfter:u}: renew it first with 'daytwo certs rescue'";
    }

    private async Task<string?> MissingProgram(string program, CancellationToken ct)
    {
        var unit = await MemberSetup.UnitOf(program, machine, ct);
        return (await machine.Services.ReadStart(unit, ct)).Words switch
        {
            [] => $"there is no {unit}, or it is masked; a restore must start {program}",
            [['/', ..] file, ..] when !machine.Files.Exists(file) => $"{unit} starts {file}, which is missing: install it",
            _ => null,
        };
    }
}

/// <summary>How a control plane machine is prepared for any restore.</summary>
/// <param name="Obstacles">A sentence for each, with the remedy.</param>
/// <param name="Warnings">What may be an obstacle, and could not be checked.</param>
/// <param name="KubernetesVersion">Of its kube-apiserver, such as <c>1.36.3</c>; empty when that does not say.</param>
/// <param name="EtcdPrefix">Below it, kube-apiserver keeps its objects in etcd.</param>
internal sealed record RestoreReadiness(string[] Obstacles, string[] Warnings, string KubernetesVersion, string EtcdPrefix);

/// <summary>How the data of a snapshot fits a control plane machine.</summary>
/// <param name="TooLarge">Why etcd cannot hold it, with the remedy; null when it can.</param>
internal sealed record DataFit(MissingKey[] Missing, string? TooLarge)
{
    /// <summary>The keys without which the API does not work.</summary>
    public string[] Essential() => [.. Missing.Where(key => key.Kind != StoredKind.Optional).Select(key => key.Name).Distinct()];

    /// <returns>Why kube-apiserver cannot read it; null when it can.</returns>
    public string? Unreadable()
    {
        if (Essential() is not { Length: > 0 } keys)
        {
            return null;
        }

        var what = Missing.Any(key => key.Kind == StoredKind.Secret) ? "Secrets" : "objects";
        return $"kube-apiserver cannot read the {what} of the snapshot, and would never become ready: "
            + $"they need {string.Join(" and ", keys)}, which neither its --encryption-provider-config nor the retired keys have";
    }

    /// <summary>Everything that makes a restore fail, a sentence each.</summary>
    public IEnumerable<string> Problems() => new[] { Unreadable(), TooLarge }.OfType<string>();
}

/// <summary>What kube-apiserver lacks to read a kind of objects.</summary>
/// <param name="Name">Such as "the key key1 (aesgcm)".</param>
internal sealed record MissingKey(StoredKind Kind, string Name);
