using System.Net.Sockets;
using System.Runtime.InteropServices;
using System.Text;
using Daytwo.AgentApi;

namespace Daytwo.Agent.Procedures.Sandboxing;

/// <summary>A network namespace with only loopback. It has no name, so it goes with the last process that uses it.</summary>
internal static partial class LoopbackNetwork
{
    private const nuint GetFlags = 0x8913;
    private const nuint SetFlags = 0x8914;
    private const int RequestLength = 40;
    private const int FlagsOffset = 16;
    private const byte Up = 1;

    /// <summary>Moves this thread into a new one.</summary>
    /// <exception cref="HostException">There can be none, or it has a way out.</exception>
    public static void Enter()
    {
        SystemCalls.Unshare(SystemCalls.NewNetwork, "a network namespace");
        using var socket = new Socket(AddressFamily.InterNetwork, SocketType.Dgram, ProtocolType.Udp);
        Flags(socket, SetFlags, "lo", Up);
        // Modules such as ipip put a device into every namespace. It is down, and only root could change that.
        var devices = File.ReadLines("/proc/thread-self/net/dev").Skip(2).Select(line => line.Split(':')[0].Trim());
        string[] up = [.. devices.Where(device => (Flags(socket, GetFlags, device, 0) & Up) != 0)];
        if (up is not ["lo"])
        {
            throw new HostException($"a new network namespace has the interfaces '{string.Join(", ", up)}' and not only loopback");
        }
    }

    private static byte Flags(Socket socket, nuint operation, string device, byte flags)
    {
        var request = new byte[RequestLength];
        Encoding.UTF8.GetBytes(device, request);
        request[FlagsOffset] = flags;
        return Control(socket.SafeHandle, operation, request) == 0
            ? request[FlagsOffset]
            : throw new HostException($"the state of {device} in a new network namespace is unknown: {Marshal.GetLastPInvokeErrorMessage()}");
    }

    [LibraryImport("libc", EntryPoint = "ioctl", SetLastError = true)]
    private static partial int Control(SafeSocketHandle socket, nuint operation, Span<byte> request);
}
