using System.IO.Pipelines;
using System.Text;
using Daytwo.Agent.Procedures.Protocol;
using Daytwo.Bootstrap.Building;
using Daytwo.Bootstrap.Spec;
using Daytwo.Cli.Clusters;
using Daytwo.Cli.Programs;
using Daytwo.Kubernetes.Configuration;
using Daytwo.Kubernetes.Transport;
using Daytwo.Simulation.Networking;
using Daytwo.Simulation.Scheduling;

namespace Daytwo.Simulation.Machines;

/// <summary>The machines as commands reach them. Each session is a process of the real agent on its machine.</summary>
internal sealed class Ssh(World world) : IMachines, IProgramSource
{
    /// <summary>How long ssh waits for a machine that does not answer.</summary>
    private const int PatienceSeconds = 15;

    public async Task<HostSession> Open(MachineSpec machine, CancellationToken ct)
    {
        var (client, computer) = (Process.Current, world.Computers.Last(one => one.Address == machine.Address));
        await client.Sleep(Network.Links(null, computer) ? 0.3 : PatienceSeconds, ct);
        if (!Network.Links(null, computer))
        {
            throw SshErrors.ConnectionLost(machine.Name, $"ssh: connect to host {machine.Address} port 22: Connection timed out");
        }

        // The real connection first brings its own binary.
        var own = DownloadSite.Binary("daytwo", Version("daytwo", null));
        computer.Disk.Install(Daytwo.Agent.Machines.Programs.ProgramStore.Folder + DownloadSite.Digest(own), own);
        // The agent writes without await, so a full pipe would block the only thread.
        var (orders, replies) = (new Pipe(), new Pipe(new PipeOptions(pauseWriterThreshold: 0)));
        var agent = computer.Spawn("ssh", isDaytwo: true);
        agent.Start(() => Serve(agent, orders.Reader.AsStream(), replies.Writer.AsStream()));
        agent.AtEnd(() => client.After(TimeSpan.FromSeconds(computer.IsOn ? 0 : PatienceSeconds), EndSsh));
        client.AtEnd(() => agent.After(TimeSpan.Zero, () => orders.Writer.Complete()));
        var session = new HostSession(
            machine.Name,
            new Orders(orders.Writer, client, computer),
            HostSession.Lines(replies.Reader.AsStream()),
            () => Task.FromResult("Connection closed by remote host"),
            Close);
        await session.Greet(ct);
        return session;

        void EndSsh()
        {
            replies.Writer.Complete();
            orders.Reader.Complete(new IOException("Broken pipe"));
        }

        async ValueTask Close()
        {
            await orders.Writer.CompleteAsync();
            for (var waited = 0; agent.IsAlive && waited < 50; waited++)
            {
                await client.Sleep(0.1, CancellationToken.None);
            }
        }
    }

    public ApiLink Link(ClusterSpec spec, ClusterConnection connection, TimeProvider time, string? except = null)
    {
        var others = spec.Controllers.Where(one => except is not null && one.Name != except)
            .Select(one => new Uri($"https://{one.Address}:6443"));
        return new ApiLink(new HttpApiTransport(connection with { Servers = [.. connection.Servers, .. others] }, time));
    }

    public IProgramSource Programs(ProgramFinder finder) => this;

    public Task<ProgramFile> Find(string name, string? version, CancellationToken ct)
    {
        var binary = DownloadSite.Binary(name, Version(name, version));
        var path = Path.Combine(world.Home, DownloadSite.Digest(binary));
        if (!File.Exists(path))
        {
            File.WriteAllText(path, binary);
        }

        return Task.FromResult(new ProgramFile(name, path, DownloadSite.Digest(binary)));
    }

    private static string Version(string name, string? wanted) =>
        name == "daytwo" ? "0.1.0" : wanted ?? throw new NotSupportedException($"no version of {name} is named");

    private static async Task Serve(Process process, Stream orders, Stream replies)
    {
        try
        {
            using var agent = new HostAgent(process.Computer!.AsSeenBy(process));
            await agent.Serve(orders, replies, CancellationToken.None);
        }
        catch (EndOfStreamException)
        {
            // The command has died while it sent a file. The real program then exits with a message that nobody reads.
        }
        catch (InvalidOperationException) when (!process.IsAlive)
        {
            // The agent was killed between two awaits, and its pipe is closed. A real one writes nothing more.
        }

        process.Kill();
    }

    /// <summary>Each order is a step of its command, and takes time.</summary>
    private sealed class Orders(PipeWriter pipe, Process client, Computer machine) : Streams.ForwardStream(FileAccess.Write)
    {
        public override async ValueTask WriteAsync(ReadOnlyMemory<byte> buffer, CancellationToken cancellationToken = default)
        {
            client.World.Crashes.Step(client, $"orders {VerbOf(buffer)} of {machine}", machine);
            await client.World.Network.Travel(client, cancellationToken);
            await pipe.WriteAsync(buffer, cancellationToken);
        }

        private static string VerbOf(ReadOnlyMemory<byte> written)
        {
            var start = Encoding.UTF8.GetString(written.Span[..Math.Min(80, written.Length)]);
            return start.Split('"') is ["{", "verb", _, var verb, ..] ? verb : "a file";
        }
    }
}
