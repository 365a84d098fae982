using Daytwo.Soak.Sequences;

namespace Daytwo.Soak.Driving;

/// <summary>Gives a new lab what a run needs: a login from inside its network, a workload, and a continuous backup.</summary>
internal static class Preparation
{
    /// <param name="space">The namespace for the run's writes.</param>
    public static async Task Run(Lab lab, string space, CancellationToken ct)
    {
        if (!File.Exists(lab.Kubeconfig))
        {
            var outside = await File.ReadAllTextAsync($"{lab.Folder}/kubeconfig", ct);
            var relay = $"127.0.0.1:{await File.ReadAllTextAsync($"{lab.Folder}/api-port", ct)}";
            await WritePrivate(
                lab.Kubeconfig, outside.Replace(relay, $"{Machines.Address(Machines.Balancer)}:6443", StringComparison.Ordinal), ct);
        }

        await WritePrivate(lab.BackupKey, await lab.Secret("etcd-backup-key", "encryption.key", ct), ct);
        await lab.Apply(
            $$"""
            apiVersion: v1
            kind: Namespace
            metadata: {name: {{space}} }
            ---
            apiVersion: apps/v1
            kind: Deployment
            metadata: {name: web}
            spec:
              replicas: 3
              selector: {matchLabels: {app: web} }
              template:
                metadata: {labels: {app: web} }
                spec:
                  terminationGracePeriodSeconds: 1
                  containers: [{name: a, image: "daytwo.dev/lab/pause:1"}]
            ---
            {{await File.ReadAllTextAsync($"{lab.Folder}/backup.yaml", ct)}}
              continuous: {interval: 10s, keep: 2h}
            """,
            ct);
    }

    private static async Task WritePrivate(string path, string text, CancellationToken ct)
    {
        var options = new FileStreamOptions
        {
            Mode = FileMode.Create,
            Access = FileAccess.Write,
            UnixCreateMode = UnixFileMode.UserRead | UnixFileMode.UserWrite,
        };
        await using var file = new StreamWriter(path, options);
        await file.WriteAsync(text.AsMemory(), ct);
    }
}
