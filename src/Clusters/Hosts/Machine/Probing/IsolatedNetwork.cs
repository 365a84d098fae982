using System.Net;
using System.Net.Sockets;
using System.Runtime.InteropServices;
using System.Text;
using Microsoft.Win32.SafeHandles;

namespace Daytwo.Hosts.Probing;

/// <summary>A network namespace with only loopback. It has no name, so it goes with the last process that uses it.</summary>
internal sealed partial class IsolatedNetwork : IDisposable
{
    private const nuint GetFlags = 0x8913;
    private const nuint SetFlags = 0x8914;
    private const int RequestLength = 40;
    private const int FlagsOffset = 16;
    private const byte Up = 1;

    private readonly SafeFileHandle _namespace;

    private IsolatedNetwork(SafeFileHandle handle) => _namespace = handle;

    /// <summary>The file by which root enters it.</summary>
    public string Path => $"/proc/{Environment.ProcessId}/fd/{_namespace.DangerousGetHandle()}";

    /// <exception cref="HostException">There can be none, or it has a way out.</exception>
    public static Task<IsolatedNetwork> Create() => ForeignSockets.OnOwnThread(() =>
    {
        if (Unshare(ForeignSockets.NewNetwork) != 0)
        {
            throw new HostException($"this machine allows no network namespace ({Marshal.GetLastPInvokeErrorMessage()}), so nothing was started");
        }

        using var socket = new Socket(AddressFamily.InterNetwork, SocketType.Dgram, ProtocolType.Udp);
        Flags(socket, SetFlags, "lo", Up);
        // Modules such as ipip put a device into every namespace. It is down, and only root could change that.
        var devices = File.ReadLines("/proc/thread-self/net/dev").Skip(2).Select(line => line.Split(':')[0].Trim());
        string[] up = [.. devices.Where(device => (Flags(socket, GetFlags, device, 0) & Up) != 0)];
        return up is ["lo"]
            ? new IsolatedNetwork(File.OpenHandle("/proc/thread-self/ns/net"))
            : throw new HostException($"a new network namespace has the interfaces '{string.Join(", ", up)}' and not only loopback, so nothing was started");
    });

    /// <summary>Connects to that port of its loopback.</summary>
    public async ValueTask<Stream> Connect(DnsEndPoint target, CancellationToken ct) =>
        new NetworkStream(await ForeignSockets.Connect(Path, new IPEndPoint(IPAddress.Loopback, target.Port), ct), ownsSocket: true);

    public void Dispose() => _namespace.Dispose();

    private static byte Flags(Socket socket, nuint operation, string device, byte flags)
    {
        var request = new byte[RequestLength];
        Encoding.UTF8.GetBytes(device, request);
        request[FlagsOffset] = flags;
        return Control(socket.SafeHandle, operation, request) == 0
            ? request[FlagsOffset]
            : throw new HostException($"the state of {device} in a new network namespace is unknown: {Marshal.GetLastPInvokeErrorMessage()}");
    }

    [LibraryImport("libc", EntryPoint = "unshare", SetLastError = true)]
    private static partial int Unshare(int flags);

    [LibraryImport("libc", EntryPoint = "ioctl", SetLastError = true)]
    private static partial int Control(SafeSocketHandle socket, nuint operation, Span<byte> request);
}
