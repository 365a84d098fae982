using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Machines.Processes;
using Daytwo.AgentApi;
using Daytwo.Kubernetes.Credentials.Exec;

namespace Daytwo.Agent.Machines.Containers;

/// <summary>The <c>ctr</c> and the socket that belong to the containerd which runs this machine's pods.</summary>
internal sealed record ContainerdClient(string Program, string Socket)
{
    private const string DefaultSocket = "/run/containerd/containerd.sock";
    private const string Scheme = "unix://";

    private static readonly string[] OtherRuntimes = ["crio.sock", "cri-dockerd.sock"];

    /// <exception cref="HostException">There is no <c>ctr</c>, or kubelet uses another runtime.</exception>
    public static ContainerdClient Find(MachineFiles files)
    {
        var socket = FindSocket(files);
        return OtherRuntimes.Contains(Path.GetFileName(socket))
            ? throw new HostException(
                $"kubelet uses {socket}, and Daytwo can import images only into containerd: push Daytwo's image to your registry, and let "
                + "the nodes pull it with 'daytwo install --image'")
            : new ContainerdClient(FindProgram(files), socket);
    }

    private static string FindProgram(MachineFiles files)
    {
        var containerd = ClusterProcesses.ServiceOf("containerd", files);
        if (containerd is { Owner.IsRoot: true, Program: ['/', ..] server })
        {
            var beside = Path.Combine(Path.GetDirectoryName(server)!, "ctr");
            if (files.IsExecutable(beside) && IsAsSafeAs(beside, server, files))
            {
                return beside;
            }
        }

        return SearchPath.Find("ctr") ?? throw new HostException(
            $"there is no ctr next to {containerd?.Program ?? "containerd"} with the same owner, nor in PATH: put the one of containerd's "
            + "release there, or let the nodes pull Daytwo's image with 'daytwo install --image'");
    }

    /// <summary>An unpacked archive often belongs to a user. That user decides what containerd does as root anyway.</summary>
    private static bool IsAsSafeAs(string client, string server, MachineFiles files) =>
        FileTrail.IsSafeToRun(files, files.Locate(client))
        || (FileStatus.Of(files.Locate(client)) is { } own
            && FileStatus.Of(files.Locate(server)) is { } other
            && own.Kind != FileKind.Link
            && (own.Owner, own.Group, own.Mode) == (other.Owner, other.Group, other.Mode));

    /// <summary>Kubelet knows best: a machine with Docker has a second containerd.</summary>
    private static string FindSocket(MachineFiles files)
    {
        if (ClusterProcesses.FlagsOf("kubelet", files) is not { } flags)
        {
            return DefaultSocket;
        }

        var endpoint = flags.GetValueOrDefault("container-runtime-endpoint")
            ?? ProgramConfiguration.Field("containerRuntimeEndpoint", flags, files.Read);
        return string.IsNullOrEmpty(endpoint) ? DefaultSocket : endpoint.Replace(Scheme, "", StringComparison.Ordinal);
    }
}
