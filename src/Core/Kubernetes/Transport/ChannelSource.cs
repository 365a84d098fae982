using System.Security.Cryptography;
using Daytwo.Kubernetes.Configuration;
using Daytwo.Kubernetes.Credentials;
using Daytwo.Pki;
using Daytwo.Pki.Pem;
using Daytwo.Pki.Trust;

namespace Daytwo.Kubernetes.Transport;

/// <summary>Gives each server's channel for the current client certificate and trust, and replaces it when either was renewed.</summary>
/// <param name="taken">Hears of each channel that requests will take from now on.</param>
internal sealed class ChannelSource(
    ClusterConnection connection, HttpTransportOptions options, TimeProvider time, Action<HttpChannel> taken) : IDisposable
{
    private readonly Lock _lock = new();
    private readonly RereadClock _clock = new(time);
    private readonly (HttpChannel? Channel, long Since)[] _current = new (HttpChannel?, long)[connection.Servers.Count];
    private ServerTrust? _trust;
    private byte[] _trustDigest = [];
    private bool _disposed;

    /// <summary>A channel that stays open until the caller releases it.</summary>
    public HttpChannel Use(int server, ClientCertificate? certificate)
    {
        lock (_lock)
        {
            ObjectDisposedException.ThrowIf(_disposed, this);
            RefreshTrust();
            var (channel, since) = _current[server];
            var isOld = options.HealthInterval is not null && time.GetElapsedTime(since) >= options.ConnectionLifetime;
            if (channel is null || isOld || !channel.IsMadeWith(_trust, certificate))
            {
                channel = new HttpChannel(connection, server, _trust, certificate, options);
                Install(channel);
            }

            channel.Use();
            return channel;
        }
    }

    /// <summary>A channel with a connection of its own, which no request takes. The caller releases it.</summary>
    public HttpChannel Open(int server, ClientCertificate? certificate)
    {
        lock (_lock)
        {
            return new HttpChannel(connection, server, _trust, certificate, options);
        }
    }

    /// <summary>Lets requests to its server take a channel from <see cref="Open"/>.</summary>
    public void Take(HttpChannel channel)
    {
        lock (_lock)
        {
            if (!_disposed)
            {
                channel.Use();
                Install(channel);
            }
        }
    }

    /// <summary>Gives the channel no more requests. Those it has go on.</summary>
    public void Retire(HttpChannel channel)
    {
        lock (_lock)
        {
            if (_current[channel.Server].Channel == channel)
            {
                _current[channel.Server] = default;
                channel.Release();
            }
        }
    }

    public void Dispose()
    {
        lock (_lock)
        {
            _disposed = true;
            foreach (var (channel, _) in _current)
            {
                channel?.Release();
            }

            Array.Clear(_current);
        }
    }

    private void Install(HttpChannel channel)
    {
        _current[channel.Server].Channel?.Release();
        _current[channel.Server] = (channel, time.GetTimestamp());
        taken(channel);
    }

    private void RefreshTrust()
    {
        if (connection.CertificateAuthority is not { } source || connection.InsecureSkipTlsVerify || !_clock.IsDue)
        {
            return;
        }

        try
        {
            var pem = source.Read();
            _clock.HaveRead();
            var digest = SHA256.HashData(pem);
            if (!digest.AsSpan().SequenceEqual(_trustDigest))
            {
                _trust = Trust(source.Name, pem);
                _trustDigest = digest;
            }
        }
        catch (ConfigurationException) when (_trust is not null)
        {
            // In the middle of a renewal: the last good authorities serve on.
        }
    }

    private static ServerTrust Trust(string name, byte[] pem)
    {
        try
        {
            return new ServerTrust(AuthorityBundle.From(PemDocument.Read(name, pem)));
        }
        catch (PkiException e)
        {
            throw new ConfigurationException($"the certificate authority cannot be used: {e.Message}", e);
        }
    }
}
