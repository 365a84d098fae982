using System.Net;
using System.Net.Sockets;
using System.Runtime.InteropServices;
using Daytwo.AgentApi;

namespace Daytwo.Agent.Machines.Commands;

/// <summary>Sockets in another network namespace. A socket stays in the one where it was made, whichever thread uses it later.</summary>
public static partial class ForeignSockets
{
    private const int NewNetwork = 0x40000000;

    /// <param name="network">The file of the namespace.</param>
    /// <exception cref="HostException">There is no such namespace, or it may not be entered.</exception>
    /// <exception cref="SocketException">Nobody answers.</exception>
    public static async Task<Socket> Connect(string network, IPEndPoint target, CancellationToken ct)
    {
        var socket = await OnOwnThread(() =>
        {
            Enter(network);
            return new Socket(target.AddressFamily, SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
        });
        try
        {
            await socket.ConnectAsync(target, ct);
            return socket;
        }
        catch
        {
            socket.Dispose();
            throw;
        }
    }

    /// <summary>For work that changes its namespace. The thread ends there instead of returning.</summary>
    /// <remarks>Nobody awaits that thread: waking the thread pool may start a worker, which would inherit the namespace.</remarks>
    private static Task<T> OnOwnThread<T>(Func<T> work) => Task.Run(() =>
    {
        var done = new TaskCompletionSource<T>();
        var thread = new Thread(() =>
        {
            try
            {
                done.SetResult(work());
            }
            catch (Exception e)
            {
                done.SetException(e);
            }
        });
        thread.Start();
        thread.Join();
        return done.Task;
    });

    private static void Enter(string path)
    {
        try
        {
            using var handle = File.OpenHandle(path);
            if (SetNamespace((int)handle.DangerousGetHandle(), NewNetwork) != 0)
            {
                throw new HostException($"cannot enter {path}: {Marshal.GetLastPInvokeErrorMessage()}");
            }
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            throw new HostException($"cannot enter {path}: {e.Message}", e);
        }
    }

    [LibraryImport("libc", EntryPoint = "setns", SetLastError = true)]
    private static partial int SetNamespace(int file, int type);
}
