using System.Globalization;
using System.Security.Cryptography;
using Daytwo.Cli.CommandLine;
using Daytwo.Cli.Operation;
using Daytwo.Crds;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Transport;
using Daytwo.Runtime.Election;
using Microsoft.Extensions.Logging.Abstractions;

namespace Daytwo.Cli.Clusters;

/// <summary>The right to stop parts of the control plane, one after the other, while nobody else does.</summary>
internal static class ControlPlaneTurn
{
    /// <summary>Users learn after this time what they wait for.</summary>
    private static readonly TimeSpan Silence = TimeSpan.FromSeconds(2);

    /// <summary>Long enough for a service to restart. A holder that died is overtaken after 15 seconds.</summary>
    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(2);

    /// <summary>Who this process is, for people who wonder what holds the Lease.</summary>
    public static string Identity(string purpose) => string.Create(
        CultureInfo.InvariantCulture,
        $"{purpose} by {Environment.UserName} on {Environment.MachineName}, {Convert.ToHexStringLower(RandomNumberGenerator.GetBytes(3))}");

    /// <returns>Null when the API does not answer or Daytwo is not installed: then the machines' own locks must do.</returns>
    /// <exception cref="CliException">Something else has it; nothing was changed.</exception>
    public static async Task<IAsyncDisposable?> Take(IApiTransport transport, string identity, Surroundings around, CancellationToken ct)
    {
        var client = new KubernetesClient(transport);
        var lease = new LeaseReference(Kinds.SecretsNamespace, Kinds.ControlPlaneLease, identity);
        try
        {
            if ((await client.Get(Namespace.Resource, null, Kinds.SecretsNamespace, ct)).OrNull() is null)
            {
                return null;
            }

            var services = ProcessServices.Create(around, NullLoggerFactory.Instance);
            if (await Turn.Take(client, lease, services, Silence, ct) is { } free)
            {
                return free;
            }

            if (await Turn.Holder(client, lease, ct) is { } other)
            {
                around.Error.WriteLine($"waiting for '{other}', which is changing the control plane");
            }

            if (await Turn.Take(client, lease, services, Timeout, ct) is { } turn)
            {
                return turn;
            }

            throw new CliException(await Turn.Holder(client, lease, ct) is { } holder
                ? $"'{holder}' is changing the control plane; wait until it has finished ('kubectl -n {lease.Namespace} get lease {lease.Name}' shows it)"
                : $"cannot take the Lease {lease.Namespace}/{lease.Name}; check that you may create and update Leases there");
        }
        catch (ApiUnreachableException)
        {
            return null;
        }
    }
}
