using System.Text.Json.Nodes;
using Daytwo.Soak.Checker;
using Daytwo.Soak.Sequences;

namespace Daytwo.Soak.Driving;

/// <summary>Operations that are commands of <c>daytwo</c>. One that fails or is refused is given again.</summary>
internal sealed class Commands(Lab lab, Watch watch, Ledger ledger)
{
    private static readonly TimeSpan Recovery = TimeSpan.FromMinutes(8);

    public Task Defragment(Errand errand) => Give(errand, ["etcd", "defragment", "--spec", lab.Spec, "--kubeconfig", lab.Kubeconfig]);

    /// <summary>It only succeeds without findings.</summary>
    public Task Rehearse(Errand errand) => Give(errand, ["upgrade", "rehearse", errand.Step.Detail, "--kubeconfig", lab.Kubeconfig]);

    public async Task Reboot(Errand errand)
    {
        var machine = errand.Step.Machine;
        var before = await Boot();
        await Give(errand, ["reboot", machine, "--kubeconfig", lab.Kubeconfig]);
        Errand.Require(await Boot() != before, "the command has succeeded, and the machine has not rebooted");
        // As a try that has failed advises.
        if (Machines.Workers.Contains(machine))
        {
            await errand.Until(() => lab.Kubectl(["uncordon", machine], errand.Ct));
        }

        Task<string> Boot() => errand.Until(() => lab.Ssh(machine, "cat /proc/sys/kernel/random/boot_id", errand.Ct));
    }

    /// <summary>Repairs are on only for this step: they would end accidents early.</summary>
    public async Task Repair(Errand errand)
    {
        var (machine, ct) = (errand.Step.Machine, errand.Ct);
        await UntilWell(Machines.Workers, ct);
        await errand.Until(() => lab.Ssh(machine, "systemctl stop kubelet", ct));
        await errand.Until(async () =>
        {
            await Allow("{after: 1s}");
            var isLeftToPerson = await lab.Kubectl(["get", "node", machine, "-o", "jsonpath={.spec.unschedulable}"], ct) == "true";
            await lab.Ssh(machine, isLeftToPerson ? "systemctl start kubelet" : "systemctl is-active kubelet", ct);
            errand.Say(isLeftToPerson ? "an upgrade has cordoned it, so it is started by hand" : "its kubelet runs again");
        });
        await UntilWell(Machines.Workers, ct);
        await errand.Until(() => Allow("null"));

        Task Allow(string repair) => lab.Kubectl(["patch", "host", machine, "--type=merge", "-p", $"spec: {{repair: {repair} }}"], ct);
    }

    /// <summary>The service starts with it, and is out of reach.</summary>
    public async Task ApplyWrongFlag(Errand errand)
    {
        var (program, ct) = (errand.Step.Detail, errand.Ct);
        var (flag, machines) = program == "kubelet" ? ("address", Machines.Workers) : ("bind-address", Machines.ControlPlane);
        var (spec, wrong) = (await File.ReadAllTextAsync(lab.Spec, ct), $"{lab.Folder}/wrong.yaml");
        await File.WriteAllTextAsync(wrong, spec.Replace("\nflags:\n", $"\nflags:\n  {program}: {{{flag}: 127.0.0.1}}\n", StringComparison.Ordinal), ct);
        await errand.Until(async () =>
        {
            var ran = await lab.Daytwo(["cluster", "apply", "-f", wrong, "--kubeconfig", lab.Kubeconfig], ct);
            Errand.Require(ran.Code == 0 || ran.Error.Contains("has rolled back", StringComparison.Ordinal), ran.LastWords);
        });
        foreach (var machine in machines)
        {
            var unit = await errand.Until(() => lab.Ssh(machine, $"systemctl cat {program}", ct));
            Errand.Require(!unit.Contains($"--{flag}=", StringComparison.Ordinal), $"{machine} has kept the flag");
        }

        await UntilWell(machines, ct);
    }

    public async Task Replace(Errand errand)
    {
        var (machine, ct) = (errand.Step.Machine, errand.Ct);
        await UntilWell(Machines.RoleOf(machine), ct);
        var startAnew = errand.Step.Detail == Step.StartAnew;
        if (!startAnew)
        {
            await new Disks(lab).Lose(machine, ct);
            errand.Say("the machine is lost, and a new one runs");
        }

        await errand.Until(async () =>
        {
            string[] replace = ["cluster", "replace", machine, "-f", lab.Spec, "--kubeconfig", lab.Kubeconfig];
            var ran = await lab.Daytwo(startAnew ? [.. replace, "--start-anew"] : replace, ct);
            // The advice for a machine that an earlier try has set up in part.
            startAnew |= ran.Error.Contains("--start-anew", StringComparison.Ordinal);
            ran.Required();
        });
        if (Machines.Workers.Contains(machine))
        {
            // A lab reaches no registry.
            await errand.Until(() => lab.Ssh(machine, "for image in /srv/images/*.tar; do ctr -n k8s.io images import $image; done", ct));
        }

        await UntilWell(Machines.RoleOf(machine), ct);
    }

    /// <summary>As docs/guides/restore-etcd.md has it.</summary>
    public async Task Restore(Errand errand)
    {
        string[] source =
        [
            "--from", Store.Address, "--s3-endpoint", Lab.StoreUrl, "--s3-path-style",
            "--encryption-key", lab.BackupKey, "--spec", lab.Spec,
        ];
        await ledger.Audit(errand.Ct);
        string[] latest = errand.Step.Detail == Step.Moment ? ["--at", "latest"] : [await NewestVerified(errand, source[..^2])];
        var plan = JsonNode.Parse(await Give(errand, ["restore", "plan", .. latest, .. source, "-o", "json"]))!;
        var (snapshot, revision) = ((string)plan["snapshot"]!, (long)plan["revision"]!);
        errand.Say($"announces that it keeps revision {revision}, of {snapshot}");

        // Exactly what was announced: by now there may be something later.
        string[] announced = plan["base"] is null ? [snapshot] : ["--at", $"{revision}"];
        ledger.RestoreBegins(revision);
        await Give(errand, ["restore", "apply", .. announced, .. source, "--yes"]);
        ledger.RestoreEnded();
        errand.Say("the data is back");

        await Give(errand, ["cluster", "apply", "-f", lab.Spec, "--kubeconfig", lab.Kubeconfig]);
        await errand.Until(async () =>
        {
            (await lab.Daytwo(["resume", "--yes", "--kubeconfig", lab.Kubeconfig], errand.Ct)).Required();
            // A machine that reports the restore late needs another 'resume'.
            await Clock.Wait(TimeSpan.FromSeconds(15), errand.Ct);
            var status = await lab.Status(errand.Ct);
            Errand.Require(
                status.Output != "" && !status.Output.Contains("daytwo resume", StringComparison.Ordinal), "status asks for 'resume'");
        });
        foreach (var machine in Machines.ControlPlane)
        {
            await errand.Until(() => lab.Ssh(machine, "rm -rf /var/lib/etcd/restore-*", errand.Ct));
        }

        await UntilWell(Machines.ControlPlane, errand.Ct);
    }

    private async Task<string> NewestVerified(Errand errand, string[] store)
    {
        var snapshots = JsonNode.Parse(await Give(errand, ["backup", "list", .. store, "-o", "json"]))!["snapshots"]!.AsArray();
        return (string)snapshots.Where(row => row!["verifiedAt"] is not null).MaxBy(row => (DateTimeOffset)row!["createdAt"]!)!["id"]!;
    }

    private Task<string> Give(Errand errand, string[] words) => errand.Until(async () => (await lab.Daytwo(words, errand.Ct)).Required());

    private Task UntilWell(string[] machines, CancellationToken ct) => watch.Until(fault => machines.Contains(fault.Machine), Recovery, ct);
}
