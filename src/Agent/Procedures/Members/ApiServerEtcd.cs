using Daytwo.Agent.Machines;
using Daytwo.Agent.Machines.Members;
using Daytwo.Agent.Machines.Processes;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Members;
using Daytwo.Etcd;
using Daytwo.Waiting;

namespace Daytwo.Agent.Procedures.Members;

/// <summary>The etcd in which an apiserver keeps its objects, on whichever machines that runs.</summary>
/// <param name="api">The flags of kube-apiserver.</param>
internal sealed class ApiServerEtcd(Machine machine, IReadOnlyDictionary<string, string> api)
{
    /// <summary>Long enough for machines to start again after a power cut. A task that fails is repeated only much later.</summary>
    public static readonly TimeSpan TaskPatience = TimeSpan.FromMinutes(3);

    /// <summary>For how long to wait for a quorum. An apiserver still looks healthy for a while after its etcd has lost that.</summary>
    public TimeSpan Patience { get; init; }

    /// <summary>Below it, kube-apiserver keeps its objects. It does not end with a slash.</summary>
    public static string Prefix(IReadOnlyDictionary<string, string> api) =>
        ("/" + api.GetValueOrDefault("etcd-prefix", "registry").Trim('/')).TrimEnd('/');

    /// <summary>Does something with the machine's own member or, where it has none, with one that its apiserver uses.</summary>
    public static Task<T> UseNearest<T>(Machine machine, Func<LocalMember, Task<T>> work, CancellationToken ct)
    {
        if (ProfileFile.Read(machine.Files)?.Etcd is null && ClusterProcesses.FlagsOf("kube-apiserver", machine.Files) is { } api)
        {
            return new ApiServerEtcd(machine, api).Use(work, ct);
        }

        return LocalMember.Use(machine.Files, machine.Time, work);
    }

    /// <summary>Does something with the first member that works.</summary>
    /// <exception cref="HostException">None does.</exception>
    public async Task<T> Use<T>(Func<LocalMember, Task<T>> work, CancellationToken ct) =>
        await LocalMember.UseAt(await Working(ct), machine.Files, machine.Time, work);

    /// <exception cref="HostException">No member works.</exception>
    public Task<EtcdAccess> Working(CancellationToken ct) =>
        First(access => LocalMember.UseAt(access, machine.Files, machine.Time, member => member.Works(ct)), ct);

    /// <summary>Tries another certificate than the apiserver's, which need not work any more.</summary>
    /// <param name="certificate">PEM, as is <paramref name="key"/>.</param>
    /// <exception cref="HostException">No member accepts it.</exception>
    public Task LogIn(string certificate, string key, CancellationToken ct) =>
        First(access => LocalMember.UseAs(access, machine.Files, machine.Time, certificate, key, member => member.Works(ct)), ct);

    private static bool LacksQuorum(Exception e) =>
        e.InnerException is EtcdException { Failure: EtcdFailure.Timeout or EtcdFailure.NoLeader };

    private Task<EtcdAccess> First(Func<EtcdAccess, Task> ask, CancellationToken ct) =>
        new Poll(machine.Time, TimeSpan.FromSeconds(1), Patience).Retry(() => AskEach(ask), LacksQuorum, ct);

    private async Task<EtcdAccess> AskEach(Func<EtcdAccess, Task> ask)
    {
        Exception? noQuorum = null;
        var faults = new List<string>();
        var login = EtcdAccess.AsApiServer("", api);
        foreach (var server in api.GetValueOrDefault("etcd-servers", "").Split(',', StringSplitOptions.TrimEntries))
        {
            var hasScheme = server.Contains("://", StringComparison.Ordinal);
            var access = login with { Address = hasScheme ? server : $"{login.Scheme()}://{server}" };
            if (ClientAddresses.Parse(access.Address) is null)
            {
                faults.Add($"'{server}' is not an address of the form https://HOST:PORT");
                continue;
            }

            try
            {
                await ask(access);
                return access;
            }
            catch (HostException e)
            {
                faults.Add(e.Message);
                if (LacksQuorum(e))
                {
                    noQuorum = e.InnerException;
                }
            }
        }

        throw new HostException(
            $"no etcd in --etcd-servers of kube-apiserver can be read ({string.Join("; ", faults)}): repair etcd, or correct that flag",
            noQuorum);
    }
}
