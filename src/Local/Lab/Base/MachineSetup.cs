namespace Daytwo.Lab.Base;

/// <summary>
/// What a machine needs because it is a lab machine, which shares its kernel with others. Real hosts have none of it.
/// </summary>
internal static class MachineSetup
{
    /// <summary>Files that every machine has.</summary>
    internal static IReadOnlyDictionary<string, string> Common { get; } = new Dictionary<string, string>
    {
        // Cgroups that may be written, a kernel log, and the kernel settings that kubelet wants and must not set for the whole host:
        // it only reads them when they are right.
        ["/usr/local/sbin/lab-machine"] =
            """
            #!/bin/sh
            set -eu
            ln -sf /dev/null /dev/kmsg
            mount -o remount,bind,rw /sys/fs/cgroup
            for c in /sys/fs/cgroup/*/; do
              [ -L "${c%/}" ] || ! mountpoint -q "$c" || mount -o remount,bind,rw "$c"
            done
            for s in kernel/panic=10 kernel/panic_on_oops=1 vm/overcommit_memory=1; do
              f=/run/lab-sysctl/${s%=*}
              mkdir -p "${f%/*}"
              echo "${s#*=}" > "$f"
              mount --bind "$f" "/proc/sys/${s%=*}"
            done

            """,
        ["/etc/systemd/system/lab-machine.service"] =
            """
            [Unit]
            Description=What only a lab machine needs
            Before=containerd.service kubelet.service
            [Service]
            Type=oneshot
            RemainAfterExit=yes
            ExecStart=/usr/local/sbin/lab-machine
            [Install]
            WantedBy=multi-user.target

            """,
    };

    /// <summary>Settings of containerd and kubelet for machines that share a kernel, and may run where not everything is allowed.</summary>
    public static IReadOnlyDictionary<string, string> Worker { get; } = new Dictionary<string, string>
    {
        ["/etc/containerd/conf.d/lab.toml"] =
            """
            version = 3
            [plugins."io.containerd.cri.v1.runtime"]
              restrict_oom_score_adj = true

            """,
        ["/etc/kubernetes/kubelet.conf.d/50-lab.conf"] =
            """
            apiVersion: kubelet.config.k8s.io/v1beta1
            kind: KubeletConfiguration
            # The disk is the host's: how full it is must not end pods or delete images.
            evictionHard: {memory.available: 100Mi, nodefs.available: 1%, nodefs.inodesFree: 1%, imagefs.available: 1%, imagefs.inodesFree: 1%}
            imageGCHighThresholdPercent: 100

            """,
    };

    /// <summary>
    /// A DNS server for the names of the machines, on the machine that has it: what a cluster's own DNS asks for other names.
    /// </summary>
    public static IReadOnlyDictionary<string, string> Names { get; } = new Dictionary<string, string>
    {
        ["/etc/systemd/system/lab-names.service"] =
            """
            [Unit]
            Description=Names of the lab's machines
            After=network-online.target
            [Service]
            ExecStart=/usr/sbin/dnsmasq --keep-in-foreground --conf-file=/dev/null --no-resolv --domain=lab.internal --local=/lab.internal/ --expand-hosts
            Restart=on-failure
            [Install]
            WantedBy=multi-user.target

            """,
    };

    /// <summary>Image archives that machines of a NodePool give their containerd, because no registry can be reached.</summary>
    public const string Images = "/srv/images/";

    /// <summary>What cloud-init does on a real instance: runs the user data when the machine boots for the first time.</summary>
    public static IReadOnlyDictionary<string, string> FirstBoot(string userData) => new Dictionary<string, string>
    {
        ["/usr/local/sbin/lab-user-data"] = userData,
        ["/etc/systemd/system/lab-user-data.service"] =
            """
            [Unit]
            Description=User data of the instance
            After=network-online.target
            ConditionPathExists=!/var/lib/lab-user-data
            [Service]
            Type=oneshot
            ExecStartPre=/bin/touch /var/lib/lab-user-data
            ExecStart=/usr/local/sbin/lab-user-data
            TimeoutStartSec=infinity
            StandardOutput=journal+console
            [Install]
            WantedBy=multi-user.target

            """,
        ["/usr/local/sbin/lab-images"] =
            $"""
            #!/bin/sh
            until ctr version > /dev/null 2>&1; do sleep 0.5; done
            for archive in {Images}*.tar; do ctr --namespace k8s.io images import "$archive"; done

            """,
        ["/etc/systemd/system/lab-images.service"] =
            """
            [Unit]
            Description=Images of the lab
            [Service]
            Type=oneshot
            RemainAfterExit=yes
            ExecStart=/usr/local/sbin/lab-images
            TimeoutStartSec=infinity
            [Install]
            WantedBy=multi-user.target

            """,
    };

    /// <summary>Where the programs are that only a lab has.</summary>
    public const string Programs = "/usr/local/lib/lab/";

    /// <summary>An S3 server for backups, on the machine that has it: port 7070, the bucket <c>backups</c>.</summary>
    /// <param name="secret">The secret key that belongs to the access key <c>lab</c>.</param>
    public static IReadOnlyDictionary<string, string> Store(string secret) => new Dictionary<string, string>
    {
        ["/etc/systemd/system/lab-store.service"] =
            $"""
            [Unit]
            Description=S3 server of the lab
            After=network-online.target
            [Service]
            EnvironmentFile=/etc/lab-store_key
            ExecStartPre=/bin/mkdir -p /srv/buckets/backups
            ExecStart={Programs}versitygw --port :7070 --region lab posix /srv/buckets
            Restart=on-failure
            [Install]
            WantedBy=multi-user.target

            """,
        ["/etc/lab-store_key"] = $"ROOT_ACCESS_KEY=lab\nROOT_SECRET_KEY={secret}\n",
    };

    /// <summary>Writes files below a root folder. Those in <c>sbin</c> can be started; keys are private; units start at boot.</summary>
    internal static void Write(string root, IReadOnlyDictionary<string, string> files)
    {
        foreach (var (path, content) in files)
        {
            var target = root + path;
            Directory.CreateDirectory(Path.GetDirectoryName(target)!);
            File.Delete(target);
            File.WriteAllText(target, content);
            File.SetUnixFileMode(
                target,
                path.Contains("/sbin/", StringComparison.Ordinal) ? Mode("rwxr-xr-x")
                : path.EndsWith("_key", StringComparison.Ordinal) || path.Contains("/.ssh/", StringComparison.Ordinal) ? Mode("rw-------")
                : Mode("rw-r--r--"));
            if (content.Contains("WantedBy=multi-user.target", StringComparison.Ordinal))
            {
                var link = $"{root}/etc/systemd/system/multi-user.target.wants/{Path.GetFileName(path)}";
                Directory.CreateDirectory(Path.GetDirectoryName(link)!);
                File.Delete(link);
                File.CreateSymbolicLink(link, path);
            }
        }
    }

    /// <summary>A file mode as <c>ls</c> writes it.</summary>
    private static UnixFileMode Mode(string text) =>
        text.Index().Where(bit => bit.Item != '-').Aggregate(UnixFileMode.None, (mode, bit) => mode | (UnixFileMode)(1 << (8 - bit.Index)));
}
