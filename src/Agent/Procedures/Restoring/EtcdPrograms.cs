using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Machines.Programs;
using Daytwo.Agent.Procedures.Sandboxing;
using Daytwo.AgentApi;

namespace Daytwo.Agent.Procedures.Restoring;

/// <summary>The programs in the machine's store that turn a snapshot into an etcd, by their SHA-256.</summary>
/// <param name="Restorer">etcdutl.</param>
/// <param name="Server">etcd; null when none was fetched.</param>
internal sealed record EtcdPrograms(string Restorer, string? Server)
{
    /// <summary>Where a job finds etcd. It finds etcdutl where the store would have it.</summary>
    public const string Etcd = SandboxPaths.Programs + "etcd";

    /// <param name="ownServer">The file of the machine's member; null to take the fetched etcd.</param>
    /// <exception cref="HostException">One is missing.</exception>
    public void CopyTo(JobFolder folder, MachineFiles files, string? ownServer)
    {
        var server = ownServer ?? ProgramStore.PathOf(Server ?? throw new HostException("no etcd was fetched, and this machine has no member"));
        Copy(server, Etcd);
        Copy(ProgramStore.PathOf(Restorer), ProgramStore.PathOf(Restorer));

        void Copy(string from, string to) =>
            folder.CopyProgram(files.Exists(from) ? files.Locate(from) : throw new HostException($"{from} is missing"), to);
    }
}
