using System.Net;
using System.Net.Http.Headers;
using System.Net.Sockets;
using System.Text;
using Daytwo.Crds;
using Daytwo.Kubernetes.Results;
using Daytwo.Operator.Secrets;
using Daytwo.Pki.Trust;

namespace Daytwo.Operator.Receivers;

/// <summary>Posts to the URL in a Secret, once.</summary>
/// <remarks>
/// Guarantees: a call ends within <see cref="Limit"/>; no connection goes to a link-local address; no redirect is followed; nothing of
/// the URL or the answer leaves this class, not even in an exception.
/// </remarks>
public sealed class ReceiverCaller(NamedSecrets secrets, ReceiverNetwork network, TimeProvider time)
{
    public static readonly TimeSpan Limit = TimeSpan.FromSeconds(10);

    /// <param name="json">The body; null for none.</param>
    /// <returns>Null when the receiver took the call.</returns>
    public async Task<ReceiverFailure?> Post(SecretReference secret, string? json, CancellationToken ct)
    {
        using var timeout = new CancellationTokenSource(Limit, time);
        using var limited = CancellationTokenSource.CreateLinkedTokenSource(ct, timeout.Token);
        Receiver receiver;
        try
        {
            receiver = Receiver.Of(await secrets.Get(secret, limited.Token));
        }
        catch (SecretProblemException e)
        {
            return new ReceiverFailure(e.Reason, e.Message);
        }
        catch (Exception e) when (!ct.IsCancellationRequested)
        {
            var cause = e is ApiErrorException ? e.Message : "the Kubernetes API did not answer";
            return new ReceiverFailure("SecretUnreadable", $"The Secret {secret.Name} could not be read: {cause}");
        }

        using (receiver)
        {
            try
            {
                return await Send(receiver, json, limited.Token);
            }
            catch (Exception e)
            {
                // Exceptions of the network name the host and quote the answer, so only their kind goes on.
                ct.ThrowIfCancellationRequested();
                return timeout.IsCancellationRequested ? ReceiverFailure.TimedOut : FailureOf(e);
            }
        }
    }

    private static ReceiverFailure FailureOf(Exception exception) => exception switch
    {
        NotConnectedException refusal => refusal.Failure,
        { InnerException: NotConnectedException refusal } => refusal.Failure,
        HttpRequestException { HttpRequestError: HttpRequestError.SecureConnectionError } => ReceiverFailure.Untrusted,
        _ => ReceiverFailure.Unreachable,
    };

    private async Task<ReceiverFailure?> Send(Receiver receiver, string? json, CancellationToken ct)
    {
        // Checked here, and not only when connecting: with a proxy, the connection goes to the proxy.
        var addresses = await AllowedAddresses(receiver.Url.IdnHost, ct);
        using var handler = new SocketsHttpHandler
        {
            AllowAutoRedirect = false,
            UseCookies = false,
            UseProxy = network.Proxy is not null && !receiver.Url.IsLoopback,
            Proxy = network.Proxy,
            MaxResponseDrainSize = 0,
            ConnectCallback = (context, stop) => Connect(context.DnsEndPoint, stop),
        };
        new ServerTrust(receiver.Authorities).ApplyTo(handler.SslOptions);
        using var http = new HttpMessageInvoker(handler, disposeHandler: false);
        using var request = new HttpRequestMessage(HttpMethod.Post, receiver.Url);
        request.Headers.Authorization = receiver.Login;
        request.Headers.UserAgent.Add(new ProductInfoHeaderValue("daytwo", null));
        request.Content = json is null ? null : new StringContent(json, Encoding.UTF8, "application/json");
        using var response = await http.SendAsync(request, ct);
        await using var answer = await response.Content.ReadAsStreamAsync(ct);
        var body = new byte[ReceiverAnswers.MaxBodyBytes];
        var length = await answer.ReadAtLeastAsync(body, body.Length, throwOnEndOfStream: false, ct);
        return ReceiverAnswers.Judge((int)response.StatusCode, body.AsSpan(0, length));

        async ValueTask<Stream> Connect(DnsEndPoint peer, CancellationToken stop)
        {
            // A second lookup of the receiver could give other addresses than those that were checked.
            var isReceiver = peer.Host.Equals(receiver.Url.IdnHost, StringComparison.OrdinalIgnoreCase);
            return await network.Connect(isReceiver ? addresses : await AllowedAddresses(peer.Host, stop), peer.Port, stop);
        }
    }

    private async Task<IPAddress[]> AllowedAddresses(string host, CancellationToken ct)
    {
        IPAddress[] addresses;
        try
        {
            addresses = IPAddress.TryParse(host, out var literal) ? [literal] : await network.Resolve(host, ct);
        }
        catch (SocketException)
        {
            addresses = [];
        }

        if (addresses.Length == 0)
        {
            throw new NotConnectedException(ReceiverFailure.NameUnresolved);
        }

        return addresses.Any(LinkLocal.Contains) ? throw new NotConnectedException(ReceiverFailure.AddressRefused) : addresses;
    }

    /// <summary>Carries a failure out of the connect callback, which cannot return one.</summary>
    private sealed class NotConnectedException(ReceiverFailure failure) : Exception(failure.Message)
    {
        public ReceiverFailure Failure => failure;
    }
}
