using Daytwo.Pki.Trust;
using Daytwo.Waiting;

namespace Daytwo.Bench.Restoring;

/// <summary>Asks an API ten times a second whether it is ready, to see when and for how long it was away.</summary>
internal sealed class ApiAbsence : IAsyncDisposable
{
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(100);

    /// <summary>An API that is only slow, beside three members that restore on the same cores, is not away.</summary>
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(5);

    private readonly CancellationTokenSource _ended = new();
    private readonly long _begun = TimeProvider.System.GetTimestamp();
    private readonly Task _watching;
    private TimeSpan _last;

    private ApiAbsence(Uri ready) => _watching = Watch(ready);

    /// <summary>From the beginning until the last answer before the longest time without one.</summary>
    public TimeSpan Began { get; private set; }

    /// <summary>The longest time between two answers.</summary>
    public TimeSpan Longest { get; private set; }

    /// <param name="port">On the loopback, where the API's balancer listens.</param>
    public static ApiAbsence Of(int port) => new(new Uri($"https://127.0.0.1:{port}/readyz"));

    /// <summary>Waits for the next answer: the balancer may find the apiservers only after the restore has finished.</summary>
    public Task Back(CancellationToken ct)
    {
        var asked = TimeProvider.System.GetElapsedTime(_begun);
        return new Poll(TimeProvider.System, Pause).Until(() => _last > asked, ct);
    }

    public async ValueTask DisposeAsync()
    {
        await _ended.CancelAsync();
        await _watching;
        _ended.Dispose();
    }

    private async Task Watch(Uri ready)
    {
        using var handler = new SocketsHttpHandler();
        ServerTrust.Anyone().ApplyTo(handler.SslOptions);
        using var client = new HttpClient(handler) { Timeout = Timeout };
        while (!_ended.IsCancellationRequested)
        {
            if (await Answers(client, ready))
            {
                var now = TimeProvider.System.GetElapsedTime(_begun);
                if (now - _last > Longest)
                {
                    (Began, Longest) = (_last, now - _last);
                }

                _last = now;
            }

            await Task.Delay(Pause, TimeProvider.System, CancellationToken.None);
        }
    }

    private static async Task<bool> Answers(HttpClient client, Uri ready)
    {
        try
        {
            using var answer = await client.GetAsync(ready);
            return answer.IsSuccessStatusCode;
        }
        catch (Exception e) when (e is HttpRequestException or OperationCanceledException)
        {
            return false;
        }
    }
}
