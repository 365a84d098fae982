using Daytwo.Kubernetes.Configuration;
using Daytwo.Kubernetes.Credentials;

namespace Daytwo.Kubernetes.Transport;

/// <summary>Asks the apiserver behind a channel whether it works, and moves to another one when it does not.</summary>
/// <remarks>
/// Guarantee: a channel is abandoned only after two failed checks in a row, and only for a new connection whose apiserver has just said
/// that it works. So when all apiservers fail, or one stops as planned, requests and watches stay where they are.
/// </remarks>
/// <param name="moved">Hears of the server that has taken over.</param>
internal sealed class ChannelHealth(
    ClusterConnection connection, ChannelSource channels, RequestWriter requests, TimeProvider time, Action<int> moved)
{
    /// <summary>An apiserver gives its etcd member two seconds.</summary>
    internal static readonly TimeSpan CheckLimit = TimeSpan.FromSeconds(2.5);

    /// <summary>Behind a balancer or a Service, a new connection may well lead to the same apiserver again.</summary>
    private const int Candidates = 3;

    private static readonly ApiRequest Check = new(HttpMethod.Get, "/readyz?exclude=shutdown") { Accept = "*/*" };

    private enum Health
    {
        Unknown,
        Works,
        Fails,
    }

    /// <summary>Ends when the channel is closed or abandoned.</summary>
    public async Task Watch(HttpChannel channel, TimeSpan interval)
    {
        try
        {
            while (!channel.Abandoned.IsCancellationRequested)
            {
                await Task.Delay(interval, time, channel.Closed).ConfigureAwait(false);
                if (await Ask(channel, channel.Closed).ConfigureAwait(false) == Health.Fails)
                {
                    await TryToLeave(channel).ConfigureAwait(false);
                }
            }
        }
        catch (Exception e) when (e is OperationCanceledException or ObjectDisposedException && channel.Closed.IsCancellationRequested)
        {
            // Nothing uses the channel any more.
        }
    }

    private async Task TryToLeave(HttpChannel failing)
    {
        var ct = failing.Closed;
        if (await CurrentCredential(ct).ConfigureAwait(false) is not { } credential)
        {
            return;
        }

        HttpChannel[] candidates =
        [
            .. Enumerable.Range(failing.Server + 1, Math.Max(Candidates, connection.Servers.Count))
                .Select(server => channels.Open(server % connection.Servers.Count, credential.Certificate)),
        ];
        try
        {
            var answers = await Task.WhenAll(candidates.Append(failing).Select(channel => Ask(channel, ct))).ConfigureAwait(false);
            var working = Array.IndexOf(answers, Health.Works);
            if (answers[^1] == Health.Fails && working >= 0)
            {
                channels.Take(candidates[working]);
                channels.Retire(failing);
                moved(candidates[working].Server);
                await failing.Abandon().ConfigureAwait(false);
            }
        }
        finally
        {
            Array.ForEach(candidates, candidate => candidate.Release());
        }
    }

    private async Task<Health> Ask(HttpChannel channel, CancellationToken ct)
    {
        if (await CurrentCredential(ct).ConfigureAwait(false) is not { } credential)
        {
            return Health.Unknown;
        }

        using var deadline = new Deadline(CheckLimit, time, CancellationToken.None, ct);
        using var request = requests.Write(connection.Servers[channel.Server], Check, credential.BearerToken);
        try
        {
            using var answer = await channel.Send(request, deadline.Token).ConfigureAwait(false);
            return (int)answer.StatusCode switch
            {
                200 => Health.Works,
                >= 500 => Health.Fails,
                _ => Health.Unknown,
            };
        }
        catch (Exception e) when (ConnectionFailure.IsOne(e, ct))
        {
            // An apiserver that stops as planned refuses new connections while it still answers on the old ones.
            return e is OperationCanceledException ? Health.Fails : Health.Unknown;
        }
    }

    /// <returns>Null while it cannot be had; the requests of the program say why.</returns>
    private async Task<Credential?> CurrentCredential(CancellationToken ct)
    {
        try
        {
            return await connection.Credentials.Get(ct).ConfigureAwait(false);
        }
        catch (ConfigurationException)
        {
            return null;
        }
    }
}
