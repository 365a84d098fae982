using Daytwo.AgentApi.Checking;
using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Crds.Pools;

namespace Daytwo.Status.Dashboard.Redacting;

/// <summary>Machines and pools of them without names and addresses.</summary>
internal static class RedactedMachines
{
    public static Host Of(Host host, Aliases names)
    {
        var status = host.Status;
        return new Host
        {
            Metadata = Redaction.Meta(host.Metadata, names.Of(host.Metadata.Name)),
            Spec = new HostSpec { Paused = host.Spec.Paused, RestoreEpoch = host.Spec.RestoreEpoch },
            Status = new HostStatus
            {
                Conditions = Redaction.Conditions(status.Conditions),
                Role = status.Role,
                KubernetesVersion = Release(status.KubernetesVersion)?.Insert(0, "v"),
                CertificatesExpireAt = status.CertificatesExpireAt,
                ReportedAt = status.ReportedAt,
                RestoreEpoch = status.RestoreEpoch,
                RebootRequired = status.RebootRequired,
                UnfinishedPackages = status.UnfinishedPackages?.Select(line => Redaction.Text(line) ?? "").ToArray(),
                Gaps = status.Gaps?.Select(line => Redaction.Text(line)!).ToArray(),
                MissingFixes = status.MissingFixes?.Select(line => Redaction.Text(line) ?? "").ToArray(),
                UpdatesItself = status.UpdatesItself,
                OperatingSystem = Distribution(status.OperatingSystem),
                KernelVersion = Release(status.KernelVersion),
                FreeDiskBytes = status.FreeDiskBytes,
                Etcd = status.Etcd is { } member ? Of(member) : null,
                Defragmentation = status.Defragmentation is { } run ? new() { CompletedAt = run.CompletedAt, Failed = run.Failed } : null,
                Repair = status.Repair is { } repair
                    ? new() { UnhealthySince = repair.UnhealthySince, Message = Redaction.Text(repair.Message) }
                    : null,
                Resources = status.Resources is { } resources ? Of(resources) : null,
                Programs = status.Programs?
                    .Select(program => new HostProgram { Name = RedactedSigns.Program(program.Name), Version = Release(program.Version) })
                    .ToArray(),
                Health = status.Health is { } health ? RedactedSigns.Of(health, names) : null,
                Obstacles = status.Obstacles?
                    .Where(obstacle => Jobs.All.Contains(obstacle.Job))
                    .Select(obstacle => new HostObstacle { Job = obstacle.Job, Message = Redaction.Text(obstacle.Message) ?? "" })
                    .ToArray(),
                Keys = status.Keys?.Select(key => new HostKey { Name = key.Name, Next = Redaction.Text(key.Next) }).ToArray(),
                Authorities = status.Authorities?
                    .Select(ca => new HostAuthority { Name = ca.Name, Successor = ca.Successor is null ? null : new() })
                    .ToArray(),
                KeyCopy = status.KeyCopy is { } copy ? Of(copy) : null,
                SealedFiles = status.SealedFiles is { } files
                    ? new HostSealedFiles
                    {
                        SealedAt = files.SealedAt,
                        HasRun = files.HasRun,
                        LeftOut = Redaction.Text(files.LeftOut),
                        NewlyLeftOut = Redaction.Text(files.NewlyLeftOut),
                        RebuildUnfinished = files.RebuildUnfinished,
                        Problem = Redaction.Text(files.Problem),
                    }
                    : null,
                // Files are often called after their machine.
                Certificates = status.Certificates?
                    .Select((certificate, index) => new HostCertificate
                    {
                        Path = $"certificate {index + 1}",
                        ExpiresAt = certificate.ExpiresAt,
                        Served = certificate.Served,
                    })
                    .ToArray(),
            },
        };
    }

    /// <summary>Private builds have the name of their maker behind the number.</summary>
    private static string? Release(string? version) =>
        version is null ? null : string.Concat(version.TrimStart('v').TakeWhile(letter => char.IsAsciiDigit(letter) || letter == '.'));

    private static HostEtcdMember Of(HostEtcdMember member) => new()
    {
        Role = member.Role is "Leader" or "Follower" or "Learner" ? member.Role : Redaction.Text(member.Role),
        DatabaseBytes = member.DatabaseBytes,
        InUseBytes = member.InUseBytes,
        QuotaBytes = member.QuotaBytes,
        LeaderChanges = member.LeaderChanges,
        DiskMilliseconds = member.DiskMilliseconds,
        Alarms = member.Alarms?.Select(alarm => alarm is "NOSPACE" or "CORRUPT" ? alarm : "an alarm").ToArray(),
        Fault = Redaction.Text(member.Fault),
    };

    private static HostResources Of(HostResources resources) => new()
    {
        Cpus = resources.Cpus,
        LoadHundredths = resources.LoadHundredths,
        MemoryBytes = resources.MemoryBytes,
        AvailableMemoryBytes = resources.AvailableMemoryBytes,
        Disks = resources.Disks?
            .Select(disk => new HostDisk
            {
                Program = RedactedSigns.Program(disk.Program),
                Folder = RedactedSigns.Folder(disk.Folder),
                SizeBytes = disk.SizeBytes,
                FreeBytes = disk.FreeBytes,
            })
            .ToArray(),
    };

    /// <summary>The page compares the digests, and does not show them.</summary>
    private static HostKeyCopy Of(HostKeyCopy copy) => new()
    {
        Sealed = Redaction.Text(copy.Sealed),
        Contents = copy.Contents,
        SealedAt = copy.SealedAt,
        RecoveryKey = copy.RecoveryKey,
        RecoveryKeySetAt = copy.RecoveryKeySetAt,
        Stored = copy.Stored,
        Problem = Redaction.Text(copy.Problem),
    };

    public static NodePool Of(NodePool pool, Aliases names) => new()
    {
        Metadata = Redaction.Meta(pool.Metadata, names.Of(nameof(NodePool), pool.Metadata.Name)),
        Spec = new NodePoolSpec { Min = pool.Spec.Min, Max = pool.Spec.Max, Paused = pool.Spec.Paused, Window = pool.Spec.Window },
        Status = new NodePoolStatus
        {
            Conditions = Redaction.Conditions(pool.Status.Conditions),
            Workers = pool.Status.Workers,
            Ready = pool.Status.Ready,
            PricePerHour = pool.Status.PricePerHour,
            Recent = pool.Status.Recent?.Select(change => new WorkerChange { Name = "a worker", At = change.At, Type = change.Type }).ToArray(),
        },
    };

    /// <summary>A company's own image may have its name in any other part.</summary>
    private static string? Distribution(string? system)
    {
        string[] known = ["Debian GNU/Linux ", "Ubuntu ", "Amazon Linux ", "Rocky Linux ", "AlmaLinux ", "Red Hat Enterprise Linux "];
        var name = known.FirstOrDefault(one => system?.StartsWith(one, StringComparison.Ordinal) == true);
        return name is null ? Redaction.Text(system) : name + Release(system![name.Length..]);
    }
}
