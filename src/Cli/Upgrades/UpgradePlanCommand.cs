using System.CommandLine;
using System.Text.Json.Serialization;
using Daytwo.AgentApi.Joining;
using Daytwo.Cli.Clusters;
using Daytwo.Cli.CommandLine;
using Daytwo.Cli.Hosts;
using Daytwo.Cli.Upgrades.Releases;
using Daytwo.Crds;
using Daytwo.Crds.Upgrades;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Requests;
using Daytwo.Kubernetes.Results;
using Daytwo.Operator.Hosts;
using Daytwo.Operator.NodeUpgrades;
using Daytwo.Operator.NodeUpgrades.Trials;
using Daytwo.Platforms;
using Daytwo.Status;

namespace Daytwo.Cli.Upgrades;

/// <summary><c>daytwo upgrade plan</c>.</summary>
internal static class UpgradePlanCommand
{
    public static Command Create(Surroundings around)
    {
        var (cluster, output) = (new ClusterOptions(), CommonOptions.Output());
        var release = new Argument<string?>("VERSION")
        {
            Description = "The release, such as v1.36.3. Without it, the command names the releases that can follow",
            Arity = ArgumentArity.ZeroOrOne,
        };
        var to = new ValueOption<string?>("--to", "VERSION", "The same as VERSION");
        var via = new ValueOption<string?>("--via", "VERSION,…", "As spec.via: a release of each minor version in between");
        var offline = new Option<bool>("--offline") { Description = "Do not ask dl.k8s.io or a mirror which releases exist" };
        var command = new Command("plan", "Show what a NodeUpgrade would do and what would block it; changes nothing; exits 1 if blocked")
        {
            release, to, via, offline, output,
        };
        command.Validators.Add(result =>
        {
            string[] wanted = [.. new[] { result.GetValue(release), result.GetValue(to) }.OfType<string>()];
            if (wanted.Length > 1 || (wanted.Length == 0 && result.GetValue(via) is not null))
            {
                result.AddError("name one release, such as 'daytwo upgrade plan v1.36.3'");
            }
            else
            {
                ReleaseArgument.Check(result, [.. wanted, .. result.GetValue(via)?.Split(',') ?? []]);
            }
        });
        cluster.AddTo(command);
        return command.WithExamples("daytwo upgrade plan", "daytwo upgrade plan v1.37.1").Reads(async (parsed, ct) =>
        {
            using var transport = around.Api(cluster.Connection(parsed, around.Time), around.Time);
            using var http = new HttpClient(Platform.Current.HttpHandler(new SocketsHttpHandler()));
            var client = new KubernetesClient(transport);
            var (machines, releases) = await Observe(client, parsed.GetValue(offline) ? null : http, around, ct);
            var printer = around.Printer(parsed.GetValue(output));
            if (ReleaseArgument.Parse(parsed.GetValue(release) ?? parsed.GetValue(to)) is not { } version)
            {
                if (machines.ClusterUnknown is { } unknown)
                {
                    throw new CliException(unknown, ExitCode.Failed);
                }

                if (machines.All.OpenTrial() is { } open)
                {
                    ClusterCommand.Warn(around, TrialText.Blocking(open));
                }

                var next = await NextReleases.Find(machines.All, releases, ct);
                printer.Print(next, UpgradesJson.Default.NextReleases, next.Write);
                return ExitCode.Success;
            }

            var between = parsed.GetValue(via)?.Split(',').Select(one => $"v{ReleaseArgument.Parse(one)}").ToArray();
            var spec = new NodeUpgradeSpec { Version = $"v{version}", Via = between };
            var report = await Plan(spec, machines, releases, client, around.Time.GetUtcNow(), ct);
            printer.Print(report, UpgradesJson.Default.PlanReport, text =>
            {
                report.Write(text, around.Ink);
                report.WriteManifest(text, spec);
            });
            return report is { Blockers: [], Held: [] } ? ExitCode.Success : ExitCode.Failed;
        });
    }

    /// <summary>The machines as the operator will see them, and where they fetch their binaries.</summary>
    /// <param name="http">Null when no server may be asked.</param>
    private static async Task<(FilteredHosts Machines, IReleases Releases)> Observe(
        KubernetesClient client, HttpClient? http, Surroundings around, CancellationToken ct)
    {
        var reported = await ReportedHosts.Read(client, ct);
        if (reported.Source.Refusal is { Kind: ApiErrorKind.Forbidden } refusal)
        {
            around.Error.WriteLine($"this plan believes the machines about their roles, and the operator will not: {refusal.Message}");
            return (new FilteredHosts(reported.Unfiltered, null), new UncheckedReleases("you may not read which mirror the cluster has"));
        }

        var cluster = RecordedCluster.Read(reported.Source.Items.SingleOrDefault());
        var machines = HostFilter.Apply(reported.Unfiltered, cluster);
        if (http is not null && cluster?.Mirror is { } mirror)
        {
            if (await WithLogin(client, reported.Source.Items[0], mirror, ct) is not { } address)
            {
                var secret = $"{JoinOrder.Namespace}/{MirrorLogin.SecretName}";
                return (machines, new UncheckedReleases($"the mirror's login in the Secret {secret} cannot be read"));
            }

            cluster = cluster with { Mirror = address };
        }

        return (machines, Source(cluster, machines.All, http));
    }

    /// <returns>Null when the login is missing, or is not for this user's eyes.</returns>
    private static async Task<string?> WithLogin(KubernetesClient client, ConfigMap description, string mirror, CancellationToken ct)
    {
        try
        {
            return await MirrorLogin.Add(client, description, mirror, ct);
        }
        catch (ApiErrorException e) when (e.Error.Kind == ApiErrorKind.Forbidden)
        {
            return null;
        }
    }

    private static IReleases Source(RecordedCluster? cluster, IReadOnlyList<Host> hosts, HttpClient? http)
    {
        var mirror = cluster?.Mirror;
        if (mirror is ['/', ..])
        {
            return new FolderReleases(mirror, hosts);
        }

        if (http is null)
        {
            return new UncheckedReleases("--offline was given");
        }

        if (mirror is not null && !(Uri.TryCreate(mirror, UriKind.Absolute, out var address) && address.Scheme is "http" or "https"))
        {
            return new UncheckedReleases("'mirror' in cluster.yaml is neither a folder nor an https:// address");
        }

        return new ServedReleases(http, mirror) { Digests = cluster?.Digests };
    }

    private static async Task<PlanReport> Plan(
        NodeUpgradeSpec spec, FilteredHosts machines, IReleases releases, KubernetesClient client, DateTimeOffset now, CancellationToken ct)
    {
        if (machines.ClusterUnknown is { } unknown)
        {
            return PlanReport.Refused("Cluster", unknown);
        }

        if (machines.All.OpenTrial() is { } open)
        {
            var hasOwner = (await client.ListIfInstalled(Kinds.NodeUpgrades, ct)).Any(upgrade => upgrade.Status.Trial?.Id == open.Id);
            return PlanReport.Refused("Trial", hasOwner ? TrialText.Blocking(open) : TrialText.Abandoned(open));
        }

        var nodes = (await client.List(Node.Resource, new ListRequest(), ct)).Required().All;
        var load = await ClusterLoad.Read(client, nodes, ct);
        var report = await new WholeWay(machines.All, load, releases, now).Plan(spec.Version, spec.Via, ct);
        if (report.Steps.Count == 0)
        {
            return report;
        }

        var seen = new ClusterObjects
        {
            Leases = await StatusReader.List(client, Lease.Resource, ct, Kinds.SecretsNamespace),
            Deployments = await StatusReader.Deployment(client, ct),
            NodeUpgrades = await StatusReader.List(client, Kinds.NodeUpgrades, ct),
        };
        var backups = await StatusReader.List(client, Kinds.EtcdBackups, ct);
        report = report with
        {
            Waits = [.. UpgradeWaits.Of(seen, spec.Version, now)],
            ApiDowntime = ApiDowntime.Of(report.Steps, machines.All),
            Backup = BackupCheck.Of(backups, now),
        };
        if (!report.NeedsSnapshot || backups.Missing is not null)
        {
            return report;
        }

        var managed = UnmanagedObjects.Problem(seen, Kinds.EtcdBackups.Type) is null ? backups.Items : [];
        return report.With(FreshSnapshot.For(new NodeUpgrade { Metadata = new() { Name = spec.Version }, Spec = spec }, managed, now));
    }
}

[JsonSourceGenerationOptions(PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase)]
[JsonSerializable(typeof(PlanReport))]
[JsonSerializable(typeof(NextReleases))]
internal sealed partial class UpgradesJson : JsonSerializerContext;
