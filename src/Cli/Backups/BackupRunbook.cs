using System.CommandLine;
using Daytwo.AgentApi.Joining;
using Daytwo.Cli.CommandLine;
using Daytwo.Crds;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Results;
using Daytwo.Operator.EtcdBackups.Operations;
using Daytwo.Operator.Secrets;
using Daytwo.Status;

namespace Daytwo.Cli.Backups;

/// <summary><c>daytwo backup runbook</c>.</summary>
internal static class BackupRunbook
{
    public static Command Create(Surroundings around)
    {
        var chosen = new ChosenBackup(around);
        var spec = SpecOption.Optional("What the commands call the spec of the cluster; it is not read");
        spec.DefaultValueFactory = _ => "cluster.yaml";
        var command =
            new Command("runbook", "Print the commands for the day when the API is gone, with this cluster's values and no secret");
        chosen.AddTo(command);
        command.Options.Add(spec);
        return command
            .WithExamples("daytwo backup runbook > restore.md", "daytwo backup runbook --backup prod --spec prod.yaml > restore.md")
            .Reads(async (parsed, ct) =>
            {
                using var api = chosen.Connect(parsed);
                var client = new KubernetesClient(api);
                var backup = await chosen.Find(parsed, client, ct);
                var cluster = await Description(client, around.Error, ct);
                var runbook = new Runbook(backup, parsed.GetValue(spec)!, around.Time.GetUtcNow())
                {
                    KeyId = await KeyId(client, backup, around.Error, ct),
                    Members = cluster is null ? [] : await Members(client, cluster, ct),
                    IsBuilt = cluster is { IsAdopted: false },
                };
                runbook.Write(around.Output);
                return ExitCode.Success;
            });
    }

    /// <summary>For a user who may not read Hosts, members are named after their machines.</summary>
    private static async Task<RunbookMember[]> Members(KubernetesClient client, RecordedCluster cluster, CancellationToken ct)
    {
        var hosts = (await StatusReader.List(client, Kinds.Hosts, ct)).Items;
        var machines = cluster.Etcd is { Count: > 0 } own ? own : cluster.Controllers;
        return [.. machines.Select(machine => RunbookMember.Of(machine, hosts.FirstOrDefault(host => host.Metadata.Name == machine.Name)))];
    }

    private static async Task<string?> KeyId(KubernetesClient client, EtcdBackup backup, TextWriter warnings, CancellationToken ct)
    {
        try
        {
            using var key =
                await new SecretReader(new NamedSecrets(client, Kinds.SecretsNamespace) { Reader = "You" }).ReadKey(backup.Spec, ct);
            return key?.Id.ToString();
        }
        catch (SecretProblemException e)
        {
            warnings.WriteLine($"daytwo: warning: the runbook does not say which key it needs. {e.Message}");
            return null;
        }
    }

    private static async Task<RecordedCluster?> Description(KubernetesClient client, TextWriter warnings, CancellationToken ct)
    {
        try
        {
            return await RecordedCluster.Read(client, ct);
        }
        catch (ApiErrorException e) when (e.Error.Kind == ApiErrorKind.Forbidden)
        {
            warnings.WriteLine($"daytwo: warning: the runbook does not name the machines: {e.Error.Message}");
            return null;
        }
    }
}
