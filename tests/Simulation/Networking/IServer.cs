using System.Net;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using Daytwo.Simulation.Scheduling;

namespace Daytwo.Simulation.Networking;

/// <summary>What listens on a port.</summary>
internal interface IServer
{
    Process Process { get; }

    /// <summary>The certificate that it shows, with those that it sends along; none where clients need not check one.</summary>
    X509Certificate2Collection Certificates(int port) => [];

    /// <summary>Why it ends the handshake of a client; null if it does not.</summary>
    string? RefusalOf(X509Certificate2Collection client) => null;

    /// <summary>Whether the answer to a watch goes on flowing.</summary>
    bool Streams => true;

    Task<HttpResponseMessage> Answer(Call call);
}

/// <summary>One HTTP request, as a server sees it.</summary>
internal sealed record Call(Process Client, HttpRequestMessage Request, byte[] Body, X509Certificate2Collection Login)
{
    public Uri Address => Request.RequestUri!;

    public string Path => Address.AbsolutePath;

    public static HttpResponseMessage Reply(int status, string text = "", string type = "text/plain") =>
        new((HttpStatusCode)status) { Content = new StringContent(text, Encoding.UTF8, type) };
}
