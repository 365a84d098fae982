using System.Globalization;
using System.Security.Cryptography;
using Daytwo.Bootstrap.Objects;
using Daytwo.Cli.CommandLine;
using Daytwo.Cli.Operation;
using Daytwo.Crds;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Transport;
using Daytwo.Runtime.Election;
using Microsoft.Extensions.Logging.Abstractions;

namespace Daytwo.Cli.Clusters;

/// <summary>The right to stop parts of the control plane, one after the other, while nothing else does. A Lease records it.</summary>
internal sealed class ControlPlaneTurn : IAsyncDisposable
{
    public const string LeaseName = $"{Kinds.SecretsNamespace}/{Kinds.ControlPlaneLease}";

    /// <summary>Users learn after this time what they wait for.</summary>
    private static readonly TimeSpan Silence = TimeSpan.FromSeconds(2);

    /// <summary>Long enough for a service to restart. A holder that died is overtaken after 15 seconds.</summary>
    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(2);

    private static readonly ApiRight[] Rights =
    [
        new("get", Lease.Resource.Type) { Namespace = Kinds.SecretsNamespace, Name = Kinds.ControlPlaneLease },
        new("create", Lease.Resource.Type) { Namespace = Kinds.SecretsNamespace },
        new("update", Lease.Resource.Type) { Namespace = Kinds.SecretsNamespace, Name = Kinds.ControlPlaneLease },
    ];

    private Turn? _turn;

    private ControlPlaneTurn(Turn? turn) => (_turn, Lost) = (turn, turn?.Lost ?? CancellationToken.None);

    /// <summary>For work that needs no Lease, or continues without it.</summary>
    public static ControlPlaneTurn None { get; } = new(null);

    public bool IsHeld => _turn is not null;

    /// <summary>Cancelled when the Lease was taken away, or could not be renewed in time.</summary>
    public CancellationToken Lost { get; }

    /// <summary>Who this process is, for people who wonder what holds the Lease.</summary>
    public static string Identity(string purpose) => string.Create(
        CultureInfo.InvariantCulture,
        $"{purpose} by {Environment.UserName} on {Environment.MachineName}, {Convert.ToHexStringLower(RandomNumberGenerator.GetBytes(3))}");

    /// <summary>Waits for the Lease. A request that the API refuses or does not answer is an exception.</summary>
    /// <returns><see cref="None"/> when Daytwo is not installed, so that there is neither a Lease nor an operator.</returns>
    /// <exception cref="CliException">Something else has it.</exception>
    public static async Task<ControlPlaneTurn> Take(IApiTransport transport, string identity, Surroundings around, CancellationToken ct)
    {
        var client = new KubernetesClient(transport);
        if ((await client.Get(Namespace.Resource, null, Kinds.SecretsNamespace, ct)).OrNull() is null)
        {
            return None;
        }

        await ApiRight.Require(client, Rights, ct);
        var lease = new LeaseReference(Kinds.SecretsNamespace, Kinds.ControlPlaneLease, identity);
        var services = ProcessServices.Create(around, NullLoggerFactory.Instance);
        if (await Turn.Take(client, lease, services, Silence, ct) is { } free)
        {
            return new ControlPlaneTurn(free);
        }

        if (await Turn.Holder(client, lease, ct) is { } other)
        {
            around.Error.WriteLine($"waiting for '{other}', which is changing the control plane");
        }

        if (await Turn.Take(client, lease, services, Timeout, ct) is { } turn)
        {
            return new ControlPlaneTurn(turn);
        }

        if (await Turn.Holder(client, lease, ct) is { } holder)
        {
            throw new CliException(
                $"'{holder}' is changing the control plane; wait until it has finished "
                + $"('kubectl -n {lease.Namespace} get lease {lease.Name}' shows it)");
        }

        throw new ApiUnreachableException($"the API has not stored the Lease {LeaseName} within {Timeout.TotalSeconds:0} s");
    }

    /// <summary>Call it before each step. A step is not cancelled: half a restart is worse than a whole one.</summary>
    /// <exception cref="CliException">The Lease is lost.</exception>
    public void StopIfLost()
    {
        if (Lost.IsCancellationRequested)
        {
            throw new CliException(
                $"the Lease {LeaseName} was taken away or could not be renewed, so something else may be changing the control plane. "
                + "Stopped before the next step; run the command again to continue");
        }
    }

    /// <summary>Releases the Lease; a second call does nothing.</summary>
    public async ValueTask DisposeAsync()
    {
        if (Interlocked.Exchange(ref _turn, null) is { } turn)
        {
            await turn.DisposeAsync();
        }
    }
}
