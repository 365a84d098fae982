using System.Security.Cryptography.X509Certificates;
using System.Text.RegularExpressions;
using Daytwo.Agent.Machines.Files;
using Daytwo.AgentApi.Description;
using Daytwo.AgentApi.Keys;
using Daytwo.Pki.Trust;
using Daytwo.Platforms;
using Daytwo.Streams;

namespace Daytwo.Agent.Procedures.Description;

/// <summary>Reads from the metrics of this machine's kube-apiserver which deprecated APIs were used.</summary>
internal static partial class DeprecationMetrics
{
    private const int MaxLineBytes = 1 << 20;

    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(10);

    /// <param name="server">Where the kube-apiserver listens; null when nowhere.</param>
    /// <returns>Null when it does not say, such as before the agent has the right to ask.</returns>
    public static async Task<IReadOnlyList<DeprecatedApi>?> Read(MachineFiles files, Uri? server, CancellationToken ct)
    {
        if (server is null || !files.Exists(KeyPaths.Agent))
        {
            return null;
        }

        using var identity = X509Certificate2.CreateFromPemFile(files.Locate(KeyPaths.Agent));
        using var handler = new SocketsHttpHandler();
        // This port of the machine belongs to the apiserver, and the key stays here.
        ServerTrust.Anyone().ApplyTo(handler.SslOptions);
        handler.SslOptions.ClientCertificates = [identity];
        using var http = Platform.Current.HttpClient(handler, Timeout);
        try
        {
            var limit = new SizeLimit("a line of the apiserver's metrics", MaxLineBytes, $"check what listens on port {server.Port}");
            using var metrics = new LimitedLines(await http.GetStreamAsync(new Uri(server, "/metrics"), ct), limit);
            return await Parse(metrics, ct);
        }
        catch (Exception e) when (
            e is HttpRequestException or IOException || (e is OperationCanceledException && !ct.IsCancellationRequested))
        {
            return null;
        }
    }

    public static async Task<IReadOnlyList<DeprecatedApi>> Parse(TextReader metrics, CancellationToken ct)
    {
        var found = new List<DeprecatedApi>();
        while (await metrics.ReadLineAsync(ct) is { } line)
        {
            if (line.StartsWith("apiserver_requested_deprecated_apis{", StringComparison.Ordinal))
            {
                var labels = Label().Matches(line).ToDictionary(label => label.Groups["name"].Value, label => label.Groups["value"].Value);
                if (labels.GetValueOrDefault("removed_release") is { Length: > 0 } release)
                {
                    found.Add(new DeprecatedApi(
                        DeprecatedApi.NameOf(labels.GetValueOrDefault("group"), labels.GetValueOrDefault("version"), labels.GetValueOrDefault("resource")),
                        release,
                        []));
                }
            }
        }

        return [.. found.DistinctBy(api => api.Name).OrderBy(api => api.Name, StringComparer.Ordinal)];
    }

    [GeneratedRegex("(?<name>[a-z_]+)=\"(?<value>[^\"]*)\"")]
    private static partial Regex Label();
}
