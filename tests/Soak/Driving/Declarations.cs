using System.Collections.Concurrent;
using System.Text.Json.Nodes;
using Daytwo.Soak.Checker;
using Daytwo.Soak.Sequences;
using k8s;

namespace Daytwo.Soak.Driving;

/// <summary>
/// Operations that the operator does for an object. Each round applies the object again if a restore has taken it away. That Daytwo calls
/// one complete is not enough: the machines must show it.
/// </summary>
internal sealed class Declarations(Lab lab, Api api)
{
    private readonly ConcurrentQueue<Step> _rotated = [];

    public async Task Upgrade(Errand errand)
    {
        var (release, ct) = (errand.Step.Detail, errand.Ct);
        await errand.Until(async () =>
        {
            await RequireComplete(release, $"version: {release}, trial: 30s", ct);
            foreach (var machine in Machines.ControlPlane)
            {
                var runs = (await api.At(machine).Version.GetCodeAsync(ct)).GitVersion;
                Errand.Require(runs == release, $"it is complete, and kube-apiserver on {machine} is {runs}");
            }

            foreach (var machine in Machines.Workers)
            {
                var runs = (await api.Balanced.CoreV1.ReadNodeAsync(machine, cancellationToken: ct)).Status.NodeInfo.KubeletVersion;
                Errand.Require(runs == release, $"it is complete, and kubelet on {machine} is {runs}");
            }
        });
    }

    /// <summary>The object stays, because a restore could bring it back anyway. An accident may undo the trial first.</summary>
    public Task TryAndUndo(Errand errand) => errand.Until(async () =>
    {
        var (release, ct) = (errand.Step.Detail, errand.Ct);
        var upgrade = await Attended(NameOf(errand.Step), $"version: {release}, trial: 24h", ct);
        var phase = (string?)upgrade["status"]?["phase"];
        Errand.Require(phase is "Trial" or "Undone", Progress(upgrade));
        if (phase == "Trial")
        {
            string[] way = errand.Step.Number % 2 == 0 ? ["--kubeconfig", lab.Kubeconfig] : ["--spec", lab.Spec];
            (await lab.Daytwo(["upgrade", "undo", .. way], ct)).Required();
        }

        foreach (var machine in Machines.ControlPlane)
        {
            var runs = (await api.At(machine).Version.GetCodeAsync(ct)).GitVersion;
            Errand.Require(runs != release, $"it is undone, and kube-apiserver on {machine} is {runs}");
        }
    });

    /// <summary>Each machine has an archive in a folder. The load balancer is left out, because it also has the store.</summary>
    public Task UpdateSystems(Errand errand) => errand.Until(async () =>
    {
        var (version, name, ct) = (errand.Step.Number, NameOf(errand.Step), errand.Ct);
        string[] machines = [.. Machines.ControlPlane, .. Machines.Workers];
        var publish =
            $$"""
            mkdir -p /srv/soak/tree/DEBIAN; cd /srv/soak
            build() {
              printf 'Package: soak\nVersion: %s\nArchitecture: all\nMaintainer: nobody\nDescription: a test\n' $1 > tree/DEBIAN/control
              dpkg-deb -Znone --build tree $1.deb
            }
            dpkg --status soak || { build 0; dpkg --install 0.deb; }
            ! grep -x 'Filename: {{version}}.deb' Packages || exit 0
            printf '#!/bin/sh\ntouch /run/reboot-required\n' > tree/DEBIAN/postinst; chmod +x tree/DEBIAN/postinst
            build {{version}}
            echo 'deb [trusted=yes] copy:/srv/soak ./' > /etc/apt/sources.list
            { cat tree/DEBIAN/control; stat --printf 'Filename: %n\nSize: %s\nSHA256: ' {{version}}.deb
              sha256sum {{version}}.deb | cut -c -64; } > Packages
            """;
        // In each round, because a machine may have been replaced.
        await Task.WhenAll(machines.Select(machine => lab.Ssh(machine, publish, ct)));
        var upgrade = await RequireComplete(name, $"system: {{updates: All}}, reboot: IfRequired, hosts: [{string.Join(", ", machines)}]", ct);
        foreach (var machine in machines)
        {
            if (await lab.Ssh(machine, "dpkg-query -Wf '${Version}' soak; [ ! -e /run/reboot-required ] || echo +", ct) != $"{version}")
            {
                var host = await lab.Get($"host/{machine}", ct);
                var isNew = (DateTimeOffset?)host?["metadata"]!["creationTimestamp"] > (DateTimeOffset?)upgrade["status"]!["startedAt"];
                Errand.Require(isNew, $"it is complete, and {machine} lacks its update or its reboot");
            }
        }
    });

    public Task Renew(Errand errand) => Changing(errand, "/etc/kubernetes/pki/apiserver.pem", async () =>
    {
        var moment = $"{Clock.Now:yyyy-MM-dd'T'HH:mm:ss'Z'}";
        await errand.Until(async () =>
        {
            await lab.Apply(Yaml("CertRotation", "certificates", $"renewIssuedBefore: \"{moment}\""), errand.Ct);
            var rotation = await lab.Get("certrotation/certificates", errand.Ct) ?? throw new SoakException("a restore has taken it away");
            var isDone = IsCurrent(rotation) && (int?)rotation["status"]?["due"] == 0;
            Errand.Require(isDone && (string?)Condition(rotation, "Ready")?["status"] == "True", Progress(rotation));
        });
    });

    public async Task Rotate(Errand errand)
    {
        var file = errand.Step.Detail switch
        {
            "Encryption" => "/etc/kubernetes/encryption.yaml",
            "ServiceAccounts" => "/etc/kubernetes/pki/service-account.key",
            "Etcd" => "/etc/etcd/pki/ca.crt",
            "FrontProxy" => "/etc/kubernetes/pki/front-proxy-ca.crt",
            _ => "/etc/kubernetes/pki/ca.crt",
        };
        await Changing(errand, file, () => errand.Until(() => Advance(errand.Step, errand.Ct)));
        _rotated.Enqueue(errand.Step);
    }

    /// <summary>A restore can take a finished rotation back to where it waited for its user.</summary>
    public async Task FinishRestoredRotations(Errand restore)
    {
        foreach (var step in _rotated)
        {
            if (await restore.Until(() => lab.Get($"certrotation/{NameOf(step)}", restore.Ct)) is not null)
            {
                await restore.Until(() => Advance(step, restore.Ct));
            }
        }
    }

    /// <summary>Each pod needs a machine of its own, and the taint keeps others away, which would keep an idle machine alive.</summary>
    public Task ChangePool(Errand errand) => errand.Until(async () =>
    {
        var (size, ct) = (errand.Step.Detail, errand.Ct);
        var pool = await File.ReadAllTextAsync($"{lab.Folder}/nodepool.yaml", ct);
        await lab.Apply(
            $$$"""
            {{{pool.Replace("idleTimeout: 1m", "idleTimeout: 20s\n  taints: [{key: soak, effect: NoSchedule}]", StringComparison.Ordinal)}}}
            ---
            apiVersion: apps/v1
            kind: Deployment
            metadata: {name: pooled}
            spec:
              replicas: {{{size}}}
              selector: {matchLabels: {app: pooled}}
              template:
                metadata: {labels: {app: pooled}}
                spec:
                  nodeSelector: {daytwo.dev/capacity: on-demand}
                  tolerations: [{key: soak, operator: Exists}]
                  terminationGracePeriodSeconds: 1
                  containers: [{name: a, image: "daytwo.dev/lab/pause:1", resources: {requests: {cpu: 1200m}} }]
            """,
            ct);
        var pods =
            (await api.Balanced.AppsV1.ReadNamespacedDeploymentAsync("pooled", "default", cancellationToken: ct)).Status.ReadyReplicas ?? 0;
        var nodes = (await api.Balanced.CoreV1.ListNodeAsync(cancellationToken: ct)).Items.Count - Machines.Workers.Length;
        var machines = Directory.GetDirectories($"{lab.Folder}/machines", "i-*").Length;
        Errand.Require(
            new[] { pods, nodes, machines }.All(count => $"{count}" == size), $"{pods} pods, {nodes} Nodes, {machines} machines");
    });

    private static string NameOf(Step step) => $"step-{step.Number}";

    private static string Yaml(string kind, string name, string spec) =>
        $"---\n{{apiVersion: daytwo.dev/v1alpha1, kind: {kind}, metadata: {{name: {name}}}, spec: {{{spec}}}}}";

    private static bool IsCurrent(JsonNode item) => (long?)item["status"]?["observedGeneration"] == (long?)item["metadata"]!["generation"];

    private static JsonNode? Condition(JsonNode item, string type) =>
        item["status"]?["conditions"]?.AsArray().FirstOrDefault(condition => (string?)condition!["type"] == type);

    private static string Progress(JsonNode item) => (string?)Condition(item, "Ready")?["message"] ?? "the operator has not seen it yet";

    private async Task<JsonNode> RequireComplete(string name, string spec, CancellationToken ct)
    {
        var upgrade = await Attended(name, spec, ct);
        await RetryIf((string?)upgrade["status"]?["phase"] == "Undone", upgrade, ct);
        Errand.Require((string?)Condition(upgrade, "Complete")?["status"] == "True", Progress(upgrade));
        return upgrade;
    }

    /// <summary>Does what a NodeUpgrade asks of its user.</summary>
    private async Task<JsonNode> Attended(string name, string spec, CancellationToken ct)
    {
        var upgrade = await Declared("NodeUpgrade", name, spec, ct);
        await RetryIf((upgrade["status"]?["failure"] ?? upgrade["status"]?["run"]?["obstacle"]) is not null, upgrade, ct);
        await AcceptPendingPods(upgrade, ct);
        return upgrade;
    }

    private async Task RetryIf(bool hasFailed, JsonNode upgrade, CancellationToken ct)
    {
        if (hasFailed && IsCurrent(upgrade))
        {
            // Any change of the spec tries again.
            var metadata = upgrade["metadata"]!;
            await Patch($"nodeupgrade/{metadata["name"]}", $"\"maxFailedRequests\": {900_000 + (long)metadata["generation"]!}", ct);
            throw new SoakException($"retried after a failure: {Progress(upgrade)}");
        }
    }

    /// <summary>A pod of the pool fits on no other node. The upgrade asks whether it may be Pending meanwhile, and it may.</summary>
    private async Task AcceptPendingPods(JsonNode upgrade, CancellationToken ct)
    {
        var asked = (upgrade["status"]?["blockers"]?.AsArray() ?? [])
            .Select(blocker => (string)blocker!["name"]!)
            .Where(name => name.StartsWith("Capacity/", StringComparison.Ordinal))
            .ToArray();
        if (asked.Length > 0)
        {
            var all = (upgrade["spec"]!["acknowledge"]?.AsArray() ?? []).Select(name => (string)name!).Union(asked);
            var names = string.Join(", ", all.Select(name => $"\"{name}\""));
            await Patch($"nodeupgrade/{upgrade["metadata"]!["name"]}", $"\"acknowledge\": [{names}]", ct);
        }
    }

    /// <summary>Does what the docs ask of the user, and fails until the rotation is complete.</summary>
    private async Task Advance(Step step, CancellationToken ct)
    {
        var field = step.Kind == Kind.KeyRotation ? "key" : "authority";
        var rotation = await Declared("CertRotation", NameOf(step), $"{field}: {step.Detail}", ct);
        var phase = (string?)rotation["status"]?["authority"]?["phase"];
        // Tokens of pods would hold the old key for 48 minutes. Only the encryption key goes by itself.
        if (phase == "Overlapping" && step.Detail != "Encryption" && (bool?)rotation["spec"]!["distrustOld"] != true)
        {
            if (step.Detail == "Cluster")
            {
                (await lab.Daytwo(["certs", "rescue", "-f", lab.Spec, "--kubeconfig", lab.Kubeconfig], ct)).Required();
            }
            else if (step.Detail == "Etcd")
            {
                (await lab.Daytwo(["install", "--spec", lab.Spec, "--kubeconfig", lab.Kubeconfig], ct)).Required();
            }

            await Patch($"certrotation/{NameOf(step)}", "\"distrustOld\": true", ct);
        }

        // A restore may have brought it back as it was before its first step.
        var wasDone = rotation["status"]?["conditions"]?.AsArray().Any(condition => (string?)condition?["reason"] == "AlreadyDone") == true;
        Errand.Require(phase == "Complete" || wasDone, $"{phase}: {Progress(rotation)}");
    }

    private async Task<JsonNode> Declared(string kind, string name, string spec, CancellationToken ct)
    {
        if (await lab.Get($"{kind}/{name}", ct) is { } found)
        {
            return found;
        }

        await lab.Apply(Yaml(kind, name, spec), ct);
        throw new SoakException($"{kind} {name} is created");
    }

    private Task<string> Patch(string what, string field, CancellationToken ct) =>
        lab.Kubectl(["patch", what, "--type=merge", "-p", $"{{\"spec\": {{{field}}}}}"], ct);

    /// <summary>Does work after which a file must be another on every control plane machine.</summary>
    private async Task Changing(Errand errand, string file, Func<Task> work)
    {
        var before = await Digests();
        await work();
        Errand.Require(
            !before.Intersect(await Digests()).Any(), $"it is complete, and a control plane machine has the same {file} as before");

        Task<string[]> Digests() =>
            Task.WhenAll(Machines.ControlPlane.Select(machine => errand.Until(() => lab.Ssh(machine, $"sha256sum {file}", errand.Ct))));
    }
}
