using Daytwo.Cli.CommandLine;
using Daytwo.Crds;

namespace Daytwo.Cli.Backups;

/// <summary>A page in Markdown that restores a cluster from one EtcdBackup. It names Secrets, and has nothing of their content.</summary>
/// <param name="specFile">What the commands call the spec of the cluster.</param>
internal sealed class Runbook(EtcdBackup backup, string specFile, DateTimeOffset now)
{
    private const string Fence = "```";
    private const string Data = "/var/lib/etcd";
    private const string Manifests = "/etc/kubernetes/manifests";
    private const string Keys = "/etc/kubernetes/pki";
    private const string Client = Keys + "/apiserver-etcd-client";
    private const string Stopped = "/etc/kubernetes/stopped";

    /// <summary>Also without <c>spec.continuous</c>, which may be added after the page is written.</summary>
    private static readonly string[] Latest = ["--at", "latest"];

    /// <summary>Names the key as <c>backup list</c> does; null when it is not known.</summary>
    public string? KeyId { get; init; }

    /// <summary>The machines of etcd; none where the cluster is not described.</summary>
    public IReadOnlyList<RunbookMember> Members { get; init; } = [];

    /// <summary>Whether Daytwo has built the cluster. Only then does <c>cluster apply</c> work.</summary>
    public bool IsBuilt { get; init; } = true;

    private IReadOnlyList<RunbookMember> MembersOrExample => Members.Count > 0 ? Members : [RunbookMember.Example];

    private IReadOnlyList<string> To => StoreWords.Of(backup.Spec, "--store");

    private string Apply => ShellWords.Line("daytwo", "cluster", "apply", "-f", specFile);

    public void Write(TextWriter text)
    {
        text.WriteLine($"# Restore the cluster from the EtcdBackup {backup.Metadata.Name}");
        text.WriteLine();
        text.WriteLine(
            $"Written on {now:yyyy-MM-dd} by `daytwo backup runbook`. Write it again when the EtcdBackup or the machines change.");
        Prepare(text);
        Section(
            text,
            "Find out what is broken",
            "A restore loses what was written since the backup. While one control plane machine has its data, "
            + "`daytwo restore plan --from-host` loses less.",
            ShellWords.Line("daytwo", "status", "--spec", specFile),
            ShellWords.Line(["daytwo", "backup", "list", .. To]));
        Section(text, "The machines answer ssh, and etcd's data is lost", "`plan` changes nothing.", Restore());
        if (IsBuilt)
        {
            AllMachinesLost(text);
        }
        else
        {
            AdoptedMachinesLost(text);
        }

        WriteByHand(text);
    }

    /// <summary>Only the restore that needs neither a spec nor agents.</summary>
    public void WriteByHand(TextWriter text)
    {
        WithoutSsh(text);
        ExchangeData(text);
    }

    private static void Section(TextWriter text, string title, string explanation, params IEnumerable<string> commands)
    {
        text.WriteLine($"\n## {title}");
        Step(text, explanation, commands);
    }

    private static void Step(TextWriter text, string explanation, params IEnumerable<string> commands) =>
        text.WriteLine($"\n{explanation}\n\n{Fence}sh\n{string.Join('\n', commands)}\n{Fence}");

    /// <summary>The data moves, and etcd keeps its flags: a static pod sees no other directory than the one that it mounts.</summary>
    private void ExchangeData(TextWriter text)
    {
        Step(
            text,
            "Stop the control plane on all machines: the first line for systemd units, the second for static pods. Wait until the third "
            + "prints nothing on any machine.",
            "systemctl stop kube-scheduler kube-controller-manager kube-apiserver etcd",
            $"cd {Manifests} && mkdir -p {Stopped} && mv etcd.yaml kube-apiserver.yaml kube-controller-manager.yaml kube-scheduler.yaml {Stopped}",
            "pgrep -x 'etcd|kube-apiserver'");
        Step(
            text,
            "Exchange the data on each member. The old data stays beside it. Do not change etcd's `--data-dir`: a static pod would start empty.",
            $"cd {Data} && chown -R --reference=. restored/member && {{ [ ! -e member ] || mv -T member \"member-before-$(date +%s)\"; }} "
            + "&& mv -T restored/member member && rmdir restored");
        Step(
            text,
            "Only if etcd has the flag `--wal-dir`, also exchange the log in that directory. With the old log, etcd crashes at its start.",
            $"cd WAL-DIR && new=$(ls {Data}/member/wal/*.wal) && old=$(mktemp -d before-XXXXXX) "
            + "&& find . -maxdepth 1 -name '*.wal' -exec mv -t \"$old\" {} + && mv \"$new\" .");
        Step(
            text,
            "Start etcd on all machines, as a unit or as a static pod.",
            "systemctl start --no-block etcd",
            $"mv {Stopped}/etcd.yaml {Manifests}");
        Step(
            text,
            "Go on only when every member shows a revision above the bump. These are kubeadm's files; elsewhere take those of "
            + "kube-apiserver's flags `--etcd-cafile`, `--etcd-certfile` and `--etcd-keyfile`.",
            $"etcdctl --endpoints https://127.0.0.1:2379 --cacert {Keys}/etcd/ca.crt --cert {Client}.crt "
            + $"--key {Client}.key endpoint status -w fields | grep Revision");
        string[] access = ["--cacert", Keys + "/etcd/ca.crt", "--cert", Client + ".crt", "--key", Client + ".key"];
        var endpoints = string.Join(',', MembersOrExample.Select(member => member.Endpoint));
        Step(
            text,
            "Restored changes can exceed etcd's quota. If `backup get` has applied any, compact them, with the same files.",
            ShellWords.Line(["daytwo", "etcd", "defragment", "--compact", "--endpoints", endpoints, .. access]));
        Step(
            text,
            "Start the rest on all machines.",
            "systemctl start kube-apiserver kube-controller-manager kube-scheduler",
            $"mv {Stopped}/*.yaml {Manifests}");
    }

    private static string Save(SecretReference secret, string key, string file)
    {
        var template = $"go-template={{{{index .data \"{key}\" | base64decode}}}}";
        var fetch = ShellWords.Line("kubectl", "get", "secret", secret.Name, "-n", Kinds.SecretsNamespace, "-o", template);
        // Pasted while the API is down, the line must not empty what may be the only copy.
        return $"{fetch} > {file}.new && mv {file}.new {file}";
    }

    private void Prepare(TextWriter text)
    {
        var (spec, s3) = (backup.Spec, backup.Spec.Store.S3);
        var needs =
            new List<string> { "- the binary `daytwo`, the spec of the cluster, an administrator's kubeconfig, and ssh to the machines" };
        var commands = new List<string> { "umask 077" };
        if (spec.Encryption is { KeySecret: var key })
        {
            needs.Add(
                $"- the backup key{(KeyId is null ? "" : " " + KeyId)} as `{StoreWords.KeyFile}`: without it nothing can be restored");
            commands.Add(Save(key, SecretKeys.EncryptionKey, StoreWords.KeyFile));
        }

        if (s3?.CaSecret is { } authority)
        {
            commands.Add(Save(authority, SecretKeys.CertificateAuthority, StoreWords.AuthorityFile));
        }

        needs.Add(s3 is null
            ? "- a way to mount the volume of the operator's directory under the same path"
            : "- credentials that read the bucket, in `AWS_ACCESS_KEY_ID` and `AWS_SECRET_ACCESS_KEY` or in an AWS profile");
        commands.Add(ShellWords.Line(["daytwo", "backup", "verify", .. To]));
        var explanation =
            $"Keep these outside the cluster, with this page. The last command shows that they are enough.\n\n{string.Join('\n', needs)}";
        Section(text, "Today, while the API works", explanation, commands);
    }

    private string[] Restore()
    {
        string[] source = [.. Latest, .. StoreWords.Of(backup.Spec, "--store"), "--spec", specFile];
        return
        [
            ShellWords.Line(["daytwo", "restore", "plan", .. source]),
            ShellWords.Line(["daytwo", "restore", "apply", .. source]),
            .. IsBuilt ? [Apply] : Array.Empty<string>(),
            "daytwo resume",
        ];
    }

    private void AllMachinesLost(TextWriter text)
    {
        const string Title = "All machines are lost";
        var store = StoreWords.WithoutKey(backup.Spec, "--keys");
        var keys = $"{Apply} {ShellWords.Line(store)} --recovery-key recovery.pem --identity \"$(daytwo cluster keys identity)\"";
        const string Start = "Start new machines with the old names and addresses. `recovery.pem` opens the cluster's keys.";
        if (backup.Status.Keys?.File is null)
        {
            string[] seal =
                ["daytwo", "cluster", "keys", "backup", "-f", specFile, "--recovery-key", "recovery.pub", "--store", .. store.Skip(1)];
            Section(
                text,
                "Today: store the cluster's keys",
                "**The store has no copy of them**, so the cluster cannot be restored on new machines. Keep `recovery.pem` offline.",
                "daytwo cluster keys new-recovery-key recovery.pem",
                ShellWords.Line(seal));
        }

        Section(text, Title, Start, Restore().Prepend(keys));
    }

    private void AdoptedMachinesLost(TextWriter text)
    {
        if (backup.Status.Machines?.Files is null)
        {
            var store = backup.Spec.Store.S3 is null ? ["--store", "s3://BUCKET/PREFIX"] : StoreWords.WithoutKey(backup.Spec, "--store");
            Section(
                text,
                "Today: make the kit",
                "**The store has no copy of the machines' keys and units**, so the cluster cannot be restored on new machines.",
                ShellWords.Line(["daytwo", "backup", "setup", "--spec", specFile, .. store, "--kit", "kit"]));
        }

        Section(
            text,
            "All machines are lost",
            "Start new machines with the old addresses. `kit` is the folder that `daytwo backup setup` has made.",
            ShellWords.Line(["daytwo", "restore", "apply", .. Latest, "--kit", "kit"]),
            "daytwo resume");
    }

    private void WithoutSsh(TextWriter text)
    {
        var members = MembersOrExample;
        var cluster = string.Join(',', members.Select(member => member.InCluster));
        string[] restore = ["etcdutl", "snapshot", "restore", "snapshot.db", "--bump-revision", "1000000000", "--mark-compacted"];
        string[] common = ["--initial-cluster", cluster, "--initial-cluster-token", "restored-1", "--data-dir", Data + "/restored"];
        Section(
            text,
            "Without ssh from here",
            "Copy the same `snapshot.db` to each member, and `etcdutl` and `etcdctl` of its release of etcd: machines with static pods "
            + $"have neither. Run the member's line there, as root. Compare names, addresses and the data directory `{Data}` with the flags of its etcd. "
            + "The bump must exceed every revision that the cluster has had. So if it was restored before, add the highest revision that you "
            + "know of to the 1000000000, on every member alike.",
            members.Select(
                member => ShellWords.Line([.. restore, "--name", member.Name, "--initial-advertise-peer-urls", member.Peers, .. common]))
                .Prepend(ShellWords.Line(["daytwo", "backup", "get", .. Latest, .. To, "--out", "snapshot.db"])));
    }
}
