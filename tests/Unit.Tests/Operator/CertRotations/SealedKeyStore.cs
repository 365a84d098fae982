using Daytwo.Crds;
using Daytwo.Crds.Backups;
using Daytwo.Crds.Backups.Status;
using Daytwo.Crds.Hosts;
using Daytwo.Operator.MachineCopies;

namespace Daytwo.Unit.Tests.Operator.CertRotations;

/// <summary>The sealed copies of a <see cref="KeyedCluster"/>: what machines report, and what an EtcdBackup has stored of that.</summary>
/// <param name="hasKit">Otherwise Daytwo has built the cluster, and only its keys are sealed.</param>
internal sealed class SealedKeyStore(bool hasKit)
{
    private readonly Dictionary<string, HostKey> _reported = [];
    private HostKey[] _stored = [];

    public bool Works { get; set; } = true;

    public EtcdBackup Backup { get; private set; } = new() { Spec = new EtcdBackupSpec { Schedule = "@hourly" } };

    /// <summary>Whether the machines would come back with this key.</summary>
    public bool Trusts(string key) => _stored.All(copy => copy.Trusted!.Contains(key));

    /// <summary>Whether the machines would come back with this key in use.</summary>
    public bool Uses(string key) => _stored.All(copy => copy.Active == key);

    /// <param name="isChanging">The copy for a kit is then the one from before.</param>
    public HostStatus Report(string machine, HostStatus status, HostKey files, bool isChanging)
    {
        var key = _reported[machine] = hasKit && isChanging ? _reported[machine] : files;
        var text = $"{key.Active} {string.Join(' ', key.Trusted!)}";
        return hasKit
            ? status with { SealedFiles = new HostSealedFiles { Sealed = text, SealedAt = DateTimeOffset.UnixEpoch, HasRun = true } }
            : status with { KeyCopy = new HostKeyCopy { Sealed = text, Contents = text } };
    }

    public void Store(IReadOnlyList<Host> hosts)
    {
        if (!Works)
        {
            return;
        }

        _stored = hasKit ? [.. _reported.Values] : [_reported[hosts[0].Metadata.Name]];
        var status = hasKit
            ? new EtcdBackupStatus { Machines = new StoredMachines { Files = [.. hosts.Select(host => ReportedFiles.Of(host)!.Name)] } }
            : new EtcdBackupStatus { Keys = new StoredKeys { Contents = hosts[0].Status.KeyCopy!.Contents } };
        Backup = Backup with { Status = status };
    }
}
