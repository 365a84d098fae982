using System.Runtime.Versioning;
using Daytwo.Cli.CommandLine;
using Daytwo.Cli.Operation;
using Daytwo.Cli.Platforms;
using Daytwo.Cli.Proof.Sandbox;
using Daytwo.Downloads;
using Daytwo.Install.Manifests;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Transport;
using Daytwo.LocalCluster.Servers;
using ClusterConnection = Daytwo.Kubernetes.Configuration.ClusterConnection;

namespace Daytwo.Cli.Rules;

/// <summary>The apiservers that a comparison asks: those of a cluster, or of a control plane started for it.</summary>
internal sealed class ComparisonPlace : IAsyncDisposable
{
    private const int LocalApiServers = 2;

    private readonly List<HttpApiTransport> _transports = [];

    private ComparisonPlace(LocalControlPlane? plane, IEnumerable<ClusterConnection> connections, TimeProvider time)
    {
        Plane = plane;
        Webhooks = plane is not null && OperatingSystem.IsLinux() ? new LocalWebhooks(plane.ApiServers[0].Kubeconfig, plane.Folder) : null;
        var apiservers = new List<Apiserver>();
        foreach (var connection in connections)
        {
            var transport = new HttpApiTransport(connection, time);
            _transports.Add(transport);
            apiservers.Add(new Apiserver(connection.Servers[0].GetLeftPart(UriPartial.Authority), new KubernetesClient(transport)));
        }

        ApiServers = apiservers;
    }

    /// <summary>Null for a cluster that was there before.</summary>
    public LocalControlPlane? Plane { get; }

    /// <summary>Null for a cluster that was there before, which has webhooks of its own or none.</summary>
    public LocalWebhooks? Webhooks { get; }

    public IReadOnlyList<Apiserver> ApiServers { get; }

    /// <summary>The binaries that were started for the comparison, with their versions.</summary>
    public IReadOnlyList<string> Programs => OperatingSystem.IsLinux() && Plane is not null ? Plane.Programs : [];

    /// <summary>The end of the log of <see cref="Webhooks"/>.</summary>
    public string? WebhookLog => OperatingSystem.IsLinux() ? Webhooks?.LogTail : null;

    public KubernetesClient Client => ApiServers[0].Client;

    /// <param name="addresses">Its apiservers; none for the address of the connection.</param>
    public static ComparisonPlace Of(ClusterConnection connection, IReadOnlyList<string> addresses, TimeProvider time)
    {
        var servers = addresses
            .Select(address =>
                Uri.TryCreate(address, UriKind.Absolute, out var url) && url.Scheme == Uri.UriSchemeHttps
                    ? url
                    : throw new CliException($"--apiserver: '{address}' is not an address; write it as https://HOST:PORT", ExitCode.Usage)
            )
            .ToList();
        return new ComparisonPlace(
            null, servers.Count == 0 ? [connection] : servers.Select(url => connection with { Servers = [url] }), time);
    }

    /// <summary>Starts a control plane and installs the kinds.</summary>
    public static Task<ComparisonPlace> Local(Surroundings around, CancellationToken ct) =>
        OperatingSystem.IsLinux() ? Start(around, ct) : throw LinuxOnly.Refusal("--local");

    [SupportedOSPlatform("linux")]
    private static async Task<ComparisonPlace> Start(Surroundings around, CancellationToken ct)
    {
        around.Error.WriteLine("starting etcd, two kube-apiservers, controller-manager, scheduler and webhooks on 127.0.0.1 …");
        var plane = await LocalControlPlane.Start(ProgramCatalog.FromEnvironment(), LocalApiServers, around.Time, ct);
        var place = new ComparisonPlace(
            plane, plane.ApiServers.Select(api => ClusterOptions.Connection(api.Kubeconfig, around.Time)), around.Time);
        try
        {
            var applier = new ManifestApplier(place.Client, around.Time);
            await applier.ApplyKinds(ct);
            await LocalWebhooks.Install(applier, ct);
            place.Webhooks!.Start();
            return place;
        }
        catch
        {
            await place.DisposeAsync();
            throw;
        }
    }

    public async ValueTask DisposeAsync()
    {
        if (OperatingSystem.IsLinux() && Webhooks is not null)
        {
            await Webhooks.DisposeAsync();
        }

        foreach (var transport in _transports)
        {
            transport.Dispose();
        }

        if (OperatingSystem.IsLinux() && Plane is not null)
        {
            await Plane.DisposeAsync();
        }
    }
}
