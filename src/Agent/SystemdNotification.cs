using System.Net.Sockets;

namespace Daytwo.Agent;

/// <summary>Reports to systemd, which started the process and waits until it is ready.</summary>
internal static class SystemdNotification
{
    /// <summary>Does nothing when nobody waits.</summary>
    public static void Ready()
    {
        if (Environment.GetEnvironmentVariable("NOTIFY_SOCKET") is not { Length: > 0 } path)
        {
            return;
        }

        using var socket = new Socket(AddressFamily.Unix, SocketType.Dgram, ProtocolType.Unspecified);
        // A name that begins with @ is not in the file system.
        socket.SendTo("READY=1"u8, new UnixDomainSocketEndPoint(path[0] == '@' ? '\0' + path[1..] : path));
    }
}
