using System.Net.Security;
using System.Net.Sockets;
using System.Security.Authentication;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using Daytwo.Simulation.Judges;
using Daytwo.Simulation.Scheduling;

namespace Daytwo.Simulation.Networking;

/// <summary>Stands in for a <see cref="SocketsHttpHandler"/>: it keeps connections and checks certificates, but encrypts nothing.</summary>
internal sealed class HttpConnections(Process client, SocketsHttpHandler settings, TimeSpan timeout) : HttpMessageHandler
{
    private readonly Dictionary<string, Route> _open = [];

    private X509Certificate2Collection Login => field ??= settings.SslOptions switch
    {
        { ClientCertificateContext: { } context } => [context.TargetCertificate, .. context.IntermediateCertificates],
        { ClientCertificates: { } plain } => [.. plain.OfType<X509Certificate2>()],
        _ => [],
    };

    protected override async Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken)
    {
        using var limit = new CancellationTokenSource(timeout, client);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(limit.Token, cancellationToken);
        try
        {
            return await Observed(request, either.Token);
        }
        catch (OperationCanceledException) when (limit.IsCancellationRequested)
        {
            throw new TaskCanceledException(
                $"The request was canceled due to the configured HttpClient.Timeout of {timeout.TotalSeconds} seconds elapsing.");
        }
        catch (IOException e)
        {
            _open.Remove(request.RequestUri!.Authority);
            throw new HttpRequestException(HttpRequestError.Unknown, "An error occurred while sending the request.", e);
        }
    }

    protected override void Dispose(bool disposing)
    {
        if (disposing)
        {
            settings.Dispose();
        }

        base.Dispose(disposing);
    }

    /// <summary>Tells the judges while a decision may be waiting for an answer, and whether the API gives one.</summary>
    private async Task<HttpResponseMessage> Observed(HttpRequestMessage request, CancellationToken ct)
    {
        var isToApi = request.RequestUri!.AbsolutePath.StartsWith("/api", StringComparison.Ordinal);
        if (!isToApi && !Cloud.Ec2.IsAboutInstances(request))
        {
            return await Exchange(request, ct);
        }

        HttpResponseMessage? response = null;
        client.Readings.BeginRequest();
        try
        {
            return response = await Exchange(request, ct);
        }
        finally
        {
            client.Readings.EndRequest();
            if (isToApi && (response is null || (int)response.StatusCode >= 500))
            {
                client.World.Hindrances.Note(client);
            }
        }
    }

    private async Task<HttpResponseMessage> Exchange(HttpRequestMessage request, CancellationToken ct)
    {
        var address = request.RequestUri!;
        if (!_open.TryGetValue(address.Authority, out var route) || route.IsReset)
        {
            _open[address.Authority] = route = await Connect(address, request.Headers.Host?.Split(':')[0] ?? address.Host, ct);
        }

        var call = new Call(client, request, request.Content is null ? [] : await request.Content.ReadAsByteArrayAsync(ct), Login);
        NoteStep(call, "sends");
        await route.Pass(client, ct);
        var answering = route.Server.Answer(call);
        while (!answering.IsCompleted)
        {
            await Task.WhenAny(answering, client.World.Network.NextChange).WaitAsync(ct);
            await route.Pass(client, ct);
        }

        var response = await Checked(answering);
        // To a server whose clock is behind, good certificates are not valid yet.
        if ((int)response.StatusCode == 401 && route.Server.Process.Computer?.ClockError < TimeSpan.Zero)
        {
            client.World.Hindrances.Note(client);
        }

        NoteStep(call, "has sent");
        await route.Pass(client, ct);
        var source = response.IsSuccessStatusCode ? Source.Of(request, route.Server) : null;
        if (response.Content is WatchContent watch)
        {
            response.Content = new StreamContent(new WatchAnswer(watch.Events, route, client, source));
            response.Content.Headers.ContentType = watch.Headers.ContentType;
        }
        else if (source is not null && !address.Query.Contains("Selector=", StringComparison.Ordinal))
        {
            await response.Content.LoadIntoBufferAsync(ct);
            client.Readings.Note(source, await response.Content.ReadAsByteArrayAsync(ct));
        }

        response.RequestMessage = request;
        return response;
    }

    /// <summary>Signs of life are no steps: they would use up nearly all crashes.</summary>
    private void NoteStep(Call call, string when)
    {
        var (request, address) = (call.Request, call.Address);
        var isRoutine =
            address.Port == 2379 || address.AbsolutePath.Contains("/leases") || address.Query.Contains("fieldManager=daytwo-agent");
        if (request.Method != HttpMethod.Get && request.Method != HttpMethod.Head
            && (!isRoutine || address.AbsolutePath.Contains("/hosttasks")))
        {
            var action = address.Host == Cloud.Ec2.Host ? Encoding.UTF8.GetString(call.Body).Split('&')[0] : "";
            client.World.Crashes.Step(client, $"{when} {request.Method} {address.Host}{address.AbsolutePath}{action}");
        }
    }

    /// <summary>A mistake in a simulated server must not pass for a fault of the network.</summary>
    private async Task<HttpResponseMessage> Checked(Task<HttpResponseMessage> answering)
    {
        if (answering.Exception is { } mistake)
        {
            client.World.Check(Rule.NothingCrashes, $"a simulated server failed: {mistake.InnerException}");
        }

        return await answering;
    }

    private async Task<Route> Connect(Uri address, string serverName, CancellationToken ct)
    {
        using var limit = new CancellationTokenSource(settings.ConnectTimeout, client);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(limit.Token, ct);
        try
        {
            var route = await client.World.Network.Dial(client, address.Host, address.Port, either.Token);
            if (route.IsSilent || route.IsReset)
            {
                await route.Pass(client, either.Token);
            }

            Handshake(route, serverName);
            return route;
        }
        catch (OperationCanceledException) when (limit.IsCancellationRequested)
        {
            throw new TaskCanceledException(
                "The operation was canceled.",
                    new TimeoutException("A connection could not be established within the configured ConnectTimeout."));
        }
        catch (SocketException e)
        {
            throw new HttpRequestException(HttpRequestError.ConnectionError, $"{e.Message} ({address.Authority})", e);
        }
        catch (Exception e) when (e is not OperationCanceledException)
        {
            throw new HttpRequestException(HttpRequestError.SecureConnectionError, "The SSL connection could not be established.", e);
        }
    }

    private void Handshake(Route route, string serverName)
    {
        if (route.Server.Certificates(route.Port) is [var leaf, ..] shown)
        {
            var roots = settings.SslOptions.CertificateChainPolicy?.CustomTrustStore ?? [];
            var isTrusted = roots.Count > 0 && Trust.Refusal(shown, roots, client, route.Server.Process) is null;
            var errors = isTrusted ? SslPolicyErrors.None : SslPolicyErrors.RemoteCertificateChainErrors;
            errors |= !isTrusted || leaf.MatchesHostname(serverName) ? 0 : SslPolicyErrors.RemoteCertificateNameMismatch;
            if (!(settings.SslOptions.RemoteCertificateValidationCallback?.Invoke(this, leaf, null, errors) ?? errors == 0))
            {
                throw new AuthenticationException("The remote certificate is invalid.");
            }
        }

        if (route.Server.RefusalOf(Login) is { } alert)
        {
            throw new AuthenticationException($"tlsv1 alert {alert}");
        }
    }
}
