using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Crds.Snapshots;
using Daytwo.Kubernetes.Objects;
using Daytwo.Status;
using Daytwo.Status.Dashboard;

namespace Daytwo.Unit.Tests.Cli.Dashboard;

/// <summary>As many objects as the page is made for.</summary>
internal static class LargeCluster
{
    private const int Machines = 300;
    private const int Certificates = 5000;
    private const int Snapshots = 2000;

    public static PageInput Create(DateTimeOffset now)
    {
        var sample = SampleCluster.Read(SampleCluster.Yaml);
        var model = sample.Objects.Hosts.Items[0].Status;
        return sample with
        {
            Now = now,
            Objects = sample.Objects with
            {
                Hosts = new Listed<Host>([.. Enumerable.Range(0, Machines).Select(index => Machine(index, now, model))]),
            },
            Snapshots = new Listed<EtcdSnapshot>([.. Enumerable.Range(0, Snapshots).Select(index => Snapshot(index, now))]),
        };
    }

    private static Host Machine(int index, DateTimeOffset now, HostStatus model)
    {
        var name = index < 3 ? $"controller-{index}" : $"worker-{index:000}.eu-central-1.example.internal";
        var count = (Certificates / Machines) + (index < Certificates % Machines ? 1 : 0);
        return new Host
        {
            Metadata = new ObjectMeta { Name = name, Uid = $"{index}" },
            Status = new HostStatus
            {
                Role = index < 3 ? HostRole.Controller : HostRole.Worker,
                KubernetesVersion = "v1.36.3",
                OperatingSystem = "Debian GNU/Linux 13 (trixie)",
                KernelVersion = "6.12.48+deb13-amd64",
                FreeDiskBytes = 21474836480,
                Resources = model.Resources,
                Programs = model.Programs,
                ReportedAt = now,
                CertificatesExpireAt = now.AddDays(20 + index),
                Certificates =
                [
                    .. Enumerable.Range(0, count).Select(file => new HostCertificate
                    {
                        Path = $"/var/lib/kubernetes/certificates/{name}-{file}.pem",
                        Subject = $"CN=system:node:{name}",
                        Issuer = "CN=Kubernetes",
                        SerialNumber = $"{index:x8}{file:x8}",
                        Fingerprint = $"{index:x8}{file:x8}",
                        ExpiresAt = now.AddDays(20 + index + file),
                    }),
                ],
            },
        };
    }

    private static EtcdSnapshot Snapshot(int index, DateTimeOffset now) => new()
    {
        Metadata = new ObjectMeta { Name = $"prod-{index}", Uid = $"s{index}" },
        Spec = new EtcdSnapshotSpec { BackupName = "prod", Id = $"prod-{index}" },
        Status = new EtcdSnapshotStatus { CreatedAt = now.AddMinutes(-10 * index) },
    };
}
