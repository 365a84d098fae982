using System.Net;

namespace Daytwo.Kubernetes.Transport;

/// <summary>Bounds of <see cref="HttpApiTransport"/>; the defaults are right unless a test wants others.</summary>
public sealed record HttpTransportOptions
{
    /// <summary>From sending to the end of the answer; of a watch, to its headers. The API's own bound is 60 s.</summary>
    public TimeSpan RequestTimeout { get; init; } = TimeSpan.FromSeconds(65);

    /// <summary>To connect, TLS included.</summary>
    public TimeSpan ConnectTimeout { get; init; } = TimeSpan.FromSeconds(10);

    /// <summary>After this long without a byte, a ping checks whether an open connection is still alive…</summary>
    public TimeSpan PingDelay { get; init; } = TimeSpan.FromSeconds(30);

    /// <summary>…and after this long without an answer it is closed.</summary>
    public TimeSpan PingTimeout { get; init; } = TimeSpan.FromSeconds(15);

    /// <summary>After this long a connection takes no new requests, so that balancers and names that moved are noticed.</summary>
    public TimeSpan ConnectionLifetime { get; init; } = TimeSpan.FromMinutes(10);

    /// <summary>
    /// How often each connection asks its apiserver whether it works; null for never. For programs that keep running: an apiserver
    /// without its etcd member answers pings, keeps watches open and silent, and lets requests time out.
    /// </summary>
    public TimeSpan? HealthInterval { get; init; }

    public string UserAgent { get; init; } = "daytwo";

    /// <summary>Opens the connection to a server where it cannot be reached directly, as through an SSH tunnel; null for TCP.</summary>
    public Func<DnsEndPoint, CancellationToken, ValueTask<Stream>>? Connect { get; init; }
}
