using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using System.Text;
using Daytwo.AgentApi;

namespace Daytwo.Agent.Machines.Commands;

/// <summary>
/// What the procedures of a machine ask of Linux besides files. The simulation replaces it for its whole process, so no code under test
/// can start a real program or kill a real process.
/// </summary>
internal class Kernel
{
    public static Kernel Current { get; set; } = new();

    /// <summary>Runs a program to its end.</summary>
    /// <exception cref="HostException">It cannot be started.</exception>
    public virtual Task<(int Code, string Output, string Error)> Run(
        string program, IEnumerable<string> arguments, Stream? input, CancellationToken ct) =>
        Command.Finish(program, arguments, input, ct);

    /// <summary>Sends SIGKILL. A process that has already exited is no error.</summary>
    public virtual void Kill(int id)
    {
        try
        {
            using var process = Process.GetProcessById(id);
            process.Kill();
        }
        catch (Exception e) when (e is ArgumentException or InvalidOperationException)
        {
            // It has just exited.
        }
    }

    /// <summary>Locks a file until the result is disposed, or this process ends.</summary>
    /// <exception cref="IOException">Another process has a lock on it.</exception>
    public virtual FileStream Lock(string path) => new(path, FileMode.Open, FileAccess.ReadWrite, FileShare.None);

    /// <summary>Opens a TCP connection from another network namespace, and closes it again.</summary>
    /// <param name="network">The file of that namespace.</param>
    public virtual async Task ConnectFrom(string network, IPEndPoint target, CancellationToken ct) =>
        (await ForeignSockets.Connect(network, target, ct)).Dispose();

    /// <summary>Writes a request to a Unix socket, and reads all that comes back.</summary>
    public virtual async Task<string> AskSocket(string path, string request, CancellationToken ct)
    {
        using var socket = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
        await socket.ConnectAsync(new UnixDomainSocketEndPoint(path), ct);
        // A socket that is half closed no longer counts as connected, and would get no stream.
        using var answer = new StreamReader(new NetworkStream(socket));
        await socket.SendAsync(Encoding.ASCII.GetBytes(request), ct);
        socket.Shutdown(SocketShutdown.Send);
        return await answer.ReadToEndAsync(ct);
    }
}
