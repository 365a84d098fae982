using Daytwo.AgentApi.Checking;
using Daytwo.AgentApi.Joining;
using Daytwo.AgentApi.Keys;
using Daytwo.AgentApi.State;
using Daytwo.Bootstrap.Adopting;
using Daytwo.Bootstrap.Rebuilding;
using Daytwo.Bootstrap.Spec;
using Daytwo.Cli.Clusters;
using Daytwo.Cli.CommandLine;
using Daytwo.Crds;
using Daytwo.Install;
using Daytwo.Kubernetes;
using Daytwo.Operator.EtcdClients;
using Daytwo.Storage;
using Daytwo.Waiting;

namespace Daytwo.Cli.Kits;

/// <summary><c>backup setup</c> with a spec: etcd's data, and the files of the machines.</summary>
/// <param name="specText">The kit gets it as the user wrote it.</param>
/// <param name="mayReplace">Whether the machines may stop sealing for another kit.</param>
internal sealed class MachineScope(Surroundings around, ClusterSpec spec, string specText, string[] furtherPaths, bool mayReplace)
    : ISetupScope
{
    private static readonly TimeSpan FirstReports = TimeSpan.FromMinutes(2);

    private readonly SealingSetup _sealing = new(around, spec, furtherPaths);

    public string? Cluster => spec.Name;

    public async Task<SetupFindings> Check(KubernetesClient client, Kit? kit, CancellationToken ct)
    {
        var findings = await Survey(ct);
        _sealing.Check(kit, mayReplace);
        await AwaitAgents(client, ct);
        return findings;
    }

    public KitPages Pages(EtcdBackup backup, BucketAddress store) =>
        new(specText, KitRunbook.Of(spec, store));

    public async Task Prepare(KubernetesClient client, WantedBackup backup, Kit kit, IObjectStore store, CancellationToken ct)
    {
        if (backup.Present is null && await backup.Find(EtcdClientDecisions.SecretName, ct) is null)
        {
            await EtcdClientSecret.Create(spec, around.Machines(spec.Ssh).Open, new Installer(client, around.Time), ct);
        }

        await _sealing.Run(kit, store, ct);
    }

    public async Task<string> Prove(KubernetesClient client, EtcdBackup backup, CancellationToken ct)
    {
        var first = new FirstBackup(client, around);
        var snapshot = await first.Take(backup, ct);
        await first.AwaitTest(backup, snapshot, ct);
        await first.AwaitCopies(backup, [.. ClusterRebuild.Sealed(spec).Select(machine => machine.Name)], ct);
        return snapshot.Id!;
    }

    public string Summary(Kit kit) =>
        $"Whoever has {kit.Folder} owns the cluster: keep it offline, on two media. On the worst day, follow {kit.RunbookFile}";

    /// <summary>Right after an installation they have not reported yet, and no restore test could run.</summary>
    private async Task AwaitAgents(KubernetesClient client, CancellationToken ct)
    {
        var wanted = ClusterRebuild.Sealed(spec).Select(machine => machine.Name).ToArray();
        var silent = await new Poll(around.Time, TimeSpan.FromSeconds(1), FirstReports).Until(Silent, names => names.Length == 0, ct);
        if (silent.Length > 0)
        {
            throw new CliException($"the agent of {string.Join(", ", silent)} has never reported; 'daytwo status' shows why. Nothing was changed");
        }

        async Task<string[]> Silent()
        {
            var hosts = await client.ListIfInstalled(Kinds.Hosts, ct);
            return [.. wanted.Except(hosts.Where(host => host.Status.ReportedAt is not null).Select(host => host.Metadata.Name))];
        }
    }

    private async Task<SetupFindings> Survey(CancellationToken ct)
    {
        var (members, authority) = (Array.Empty<string>(), (string?)null);
        var check = new CheckRun(around, spec)
        {
            Surveyed = survey =>
            {
                if (survey.Connections.Facts.FirstOrDefault(machine => machine.Value.Profile is null).Key is { } bare)
                {
                    throw new CliException(
                        $"{bare} has no agent: run 'daytwo install --spec cluster.yaml' first. If it is a new machine in the place of a "
                        + $"lost one, run '{new MachineAdvice(IsAdopted: true).Replace(bare)}' instead");
                }

                members = [.. survey.Members.Select(member => new EtcdEndpoints(member).Remote).OfType<Uri>().Select(EtcdEndpoints.Text)];
                authority = survey.CertificatesOf(Authority.Cluster);
                return _sealing.Survey(survey, isForNewKit: mayReplace, ct);
            },
        };
        var verdicts = await check.Run([Jobs.Agents, Jobs.Backup, Jobs.Drill, Jobs.Restore], ct);
        if (verdicts.Any(verdict => verdict.Obstacles.Count > 0))
        {
            CheckText.Write(around.Error, verdicts);
            throw new CliException("nothing was changed; remove the causes above, and run the command again");
        }

        var identity = KeyIdentity.Of(authority ?? throw new CliException("no kube-apiserver names the cluster's CA with --client-ca-file"));
        return new SetupFindings(members, EtcdClientDecisions.SecretName, new KitSubject(spec.Name, identity));
    }
}
