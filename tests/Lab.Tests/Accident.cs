namespace Daytwo.Lab.Tests;

/// <summary>An accident in a lab with six machines: how it happens, what <c>daytwo status</c> must say, and how it is repaired.</summary>
/// <param name="Subject">Of the one concern that is a cause, such as <c>Host c1</c>.</param>
/// <param name="Says">A pattern for what follows the subject in the first line.</param>
/// <param name="Cause">A script for the administrator's computer, which has daytwo, kubectl and ssh.</param>
/// <param name="Repair">Another, which can be repeated, and runs at the end in any case.</param>
internal sealed record Accident(string Subject, string Says, string Cause, string Repair)
{
    private const string DropIn = "accident.conf";

    /// <summary>What the command does that status prints with the cause.</summary>
    public Printed Command { get; init; } = Printed.Repairs;

    /// <summary>Whether status needs <c>--spec</c>.</summary>
    public bool TakesApiDown { get; init; }

    public static Accident Stopped(string machine, string unit) =>
        new($"Host {machine}", $"{unit} is not running", On(machine, $"systemctl stop {unit}"), On(machine, Start(unit)));

    /// <remarks>The unit of containerd also has the shims of all pods; HAProxy works in a child of its main process.</remarks>
    public static Accident Frozen(string machine, string unit) => new(
        $"Host {machine}",
        $"{unit} is frozen",
        On(machine, $"systemctl kill --signal=STOP --kill-whom={(unit == "containerd" ? "main" : "all")} {unit}"),
        On(machine, $"systemctl kill --signal=CONT {unit} || true; {Start(unit)}"));

    public static Accident Crashing(string machine, string unit) =>
        Changed(machine, unit, "ExecStartPre=/bin/false") with { Subject = $"Host {machine}", Says = $"{unit} keeps crashing" };

    public static Accident Masked(string machine, string unit) => new(
        $"Host {machine}",
        $"{unit} is masked",
        On(machine, $"systemctl mask --now {unit}"),
        On(machine, $"systemctl unmask {unit}; {Start(unit)}"));

    /// <summary>A file is lost while its program runs on.</summary>
    public static Accident Missing(string machine, string file) => new(
        $"Host {machine}",
        $"{Path.GetFileName(file)}.* is missing",
        On(machine, $"mv {file} {file}.moved"),
        On(machine, $"[ ! -e {file}.moved ] || mv {file}.moved {file}"))
    {
        Command = Printed.ShowsMore,
    };

    public static Accident ReadOnly(string machine, string folder) => new(
        $"Host {machine}",
        "is read-only",
        On(machine, $"mount --bind {folder} {folder}; mount -o remount,bind,ro {folder}"),
        On(machine, $"if grep -q ' {folder} [^ ]* ro,' /proc/mounts; then umount --lazy {folder}; fi"))
    {
        Command = Printed.ShowsMore,
    };

    public static Accident MisspeltBalancer() => new(
        "Host lb",
        "refuses its configuration",
        On("lb", "sed -i s/leastconn/leastcnon/ /etc/haproxy/haproxy.cfg"),
        On("lb", "sed -i s/leastcnon/leastconn/ /etc/haproxy/haproxy.cfg"))
    {
        Command = Printed.ShowsMore,
    };

    public static Accident LostScheduler(string machine)
    {
        return new($"Host {machine}", "kube-scheduler .* cannot read the cluster", Port("6443/:6444"), Port("6444/:6443"))
        {
            Command = Printed.ShowsMore,
        };

        string Port(string change) =>
            On(machine, $"sed -i s/:{change}/ /etc/kubernetes/kube-scheduler.kubeconfig; systemctl restart kube-scheduler");
    }

    public static Accident Cordoned(string nodes) =>
        new("Node w0", "is cordoned, as are all Nodes", $"kubectl cordon {nodes}", $"kubectl uncordon {nodes}")
        {
            Command = Printed.ShowsMore,
        };

    /// <summary>From outside, an agent that does nothing looks like a machine that is off.</summary>
    public static Accident OfAgent(Accident accident) => accident with { Says = "its agent has not reported" };

    public static Accident Off(string machine) =>
        new($"Host {machine}", "If it is off, start it", $"daytwo lab cut-power --name $LAB {machine}", "daytwo lab up --name $LAB --bare")
        {
            Command = Printed.NeedsTheMachine,
        };

    public static Accident CutOff(string machine, string says, params string[] addresses) =>
        Firewall(machine, says, $"ip saddr {{ {string.Join(", ", addresses)} }}", $"ip daddr {{ {string.Join(", ", addresses)} }}");

    /// <param name="incoming">Which packets are dropped, as is <paramref name="outgoing"/>.</param>
    public static Accident Firewall(string machine, string says, string incoming, string outgoing) => new(
        $"Host {machine}",
        says,
        On(
            machine,
            $$"""
            nft -f - <<END
            table ip accident {
              chain incoming { type filter hook prerouting priority -400; {{incoming}} drop; }
              chain outgoing { type filter hook postrouting priority -400; {{outgoing}} drop; }
            }
            END
            """),
        On(machine, "nft add table ip accident; nft delete table ip accident"))
    {
        Command = Printed.ShowsMore,
    };

    /// <summary>etcd moves to a small disk in memory, which is filled. The repair moves it back, as to a larger disk.</summary>
    public static Accident FullEtcdDisk(string machine) => new(
        $"Host {machine}",
        @"the disk of etcd \(/var/lib/etcd\) is full",
        On(
            machine,
            """
            systemctl stop etcd
            cp -a /var/lib/etcd /var/lib/etcd.moved
            mount -t tmpfs -o size=400m accident /var/lib/etcd
            cp -a /var/lib/etcd.moved/. /var/lib/etcd; rm -r /var/lib/etcd.moved
            systemctl start etcd
            cat /dev/zero > /var/lib/etcd/filler || true
            """),
        On(
            machine,
            $"""
            if mountpoint -q /var/lib/etcd; then
              systemctl stop etcd
              rm -f /var/lib/etcd/filler; cp -a /var/lib/etcd /var/lib/etcd.moved
              umount /var/lib/etcd; rm -r /var/lib/etcd; mv /var/lib/etcd.moved /var/lib/etcd
            fi
            {Start("etcd")}
            """))
    {
        Command = Printed.ShowsMore,
    };

    public static Accident NoOperator() => new("Operator daytwo-operator", "no operator", Operators(0), Operators(2));

    public static Accident StoreAway() =>
        Stopped("lb", "lab-store") with { Subject = "EtcdBackup lab", Says = "StoreUnreachable", Command = Printed.ShowsMore };

    public static Accident StoreRefusing()
    {
        var changed = Changed("lb", "lab-store", "EnvironmentFile=/run/accident-login");
        var login = On("lb", "echo ROOT_SECRET_KEY=another > /run/accident-login");
        return changed with { Subject = "EtcdBackup lab", Says = "CredentialsInvalid", Cause = login + changed.Cause };
    }

    /// <summary>Restarts a service with one more setting.</summary>
    private static Accident Changed(string machine, string unit, string setting)
    {
        var folder = $"/run/systemd/system/{unit}.service.d";
        var restart = $"systemctl daemon-reload; systemctl reset-failed {unit}; systemctl restart --no-block {unit}";
        return new Accident(
            "",
            "",
            On(machine, $"mkdir -p {folder}; printf '[Service]\\n{setting}\\n' > {folder}/{DropIn}; {restart}"),
            On(machine, $"if [ -e {folder}/{DropIn} ]; then rm {folder}/{DropIn}; {restart}; fi"))
        {
            Command = Printed.ShowsMore,
        };
    }

    private static string Start(string unit) => $"systemctl start --no-block {unit}";

    private static string Operators(int count) => $"kubectl -n daytwo-system scale deployment daytwo-operator --replicas={count}";

    private static string On(string machine, string script) => $"ssh {machine} sh -e <<'SCRIPT'\n{script}\nSCRIPT\n";
}

internal enum Printed
{
    /// <summary>Nothing else is needed.</summary>
    Repairs,

    /// <summary>It must work, and a person has to repair what it shows.</summary>
    ShowsMore,

    /// <summary>It cannot work before the repair, such as starting the machine.</summary>
    NeedsTheMachine,
}
