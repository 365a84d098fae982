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
using Daytwo.Waiting;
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

    /// <summary>The operator may first restart something on each of the other machines.</summary>
    private static readonly TimeSpan RemovalTimeout = TimeSpan.FromMinutes(6);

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
    /// <param name="leaving">The machine that the caller removes; a Lease that is held only for its task is taken over.</param>
    /// <returns><see cref="None"/> when Daytwo is not installed, so that there is neither a Lease nor an operator.</returns>
    /// <exception cref="CliException">Something else has it.</exception>
    public static async Task<ControlPlaneTurn> Take(
        IApiTransport transport, string identity, Surroundings around, CancellationToken ct, LeavingMachine? leaving = null)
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

        var limit = leaving is null ? Timeout : RemovalTimeout;
        var turn = leaving is null
            ? await Turn.Take(client, lease, services, limit, ct)
            : await new Poll(around.Time, TimeSpan.Zero, limit).Until(() => TakeOver(leaving), taken => taken is not null, ct);
        if (turn is not null)
        {
            return new ControlPlaneTurn(turn);
        }

        if (await Turn.Holder(client, lease, ct) is { } holder)
        {
            throw new CliException(
                $"'{holder}' is changing the control plane; wait until it has finished "
                + $"('kubectl -n {lease.Namespace} get lease {lease.Name}' shows it)");
        }

        throw new ApiUnreachableException($"the API has not stored the Lease {LeaseName} within {limit.TotalSeconds:0} s");

        // Asked anew for each try: the operator may finish a step on another machine, and then give the next one to the dead one.
        async Task<Turn?> TakeOver(LeavingMachine machine)
        {
            var stranded = await machine.StrandedHolder(client, lease, around.Time, ct);
            if (stranded is not null)
            {
                around.Error.WriteLine($"taking over from '{stranded}', which only waits for a task on {machine.Name}");
            }

            return await Turn.Take(client, lease with { Predecessors = stranded }, services, Silence, ct);
        }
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
