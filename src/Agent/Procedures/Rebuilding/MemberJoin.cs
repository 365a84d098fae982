using Daytwo.Agent.Machines;
using Daytwo.Agent.Machines.Members;
using Daytwo.Agent.Machines.Processes;
using Daytwo.Agent.Procedures.Members;
using Daytwo.AgentApi;
using Daytwo.Waiting;

namespace Daytwo.Agent.Procedures.Rebuilding;

/// <summary>Lets the etcd of a rebuilt machine join the others.</summary>
/// <remarks>
/// Its owner's files mostly tell etcd to found a cluster. It ignores that once it has data, so it runs once beside its unit, with the flags
/// of a member that joins. It has no vote meanwhile.
/// </remarks>
internal sealed class MemberJoin(Machine machine)
{
    private const string Unit = "daytwo-join.service";

    private static readonly string[] Needed =
        ["listen-peer-urls", "listen-client-urls", "advertise-client-urls", "quota-backend-bytes", "cipher-suites"];

    private static readonly string[] OfTls = ["cert", "key-file", "ca-file", "crl-file", "tls"];

    private readonly Poll _poll = new(machine.Time, TimeSpan.FromMilliseconds(500), TimeSpan.FromMinutes(10));

    /// <param name="members">The peer addresses of each member, this machine's among them.</param>
    /// <exception cref="HostException">etcd does not get the cluster's data.</exception>
    public async Task Run(string[] members, Action<string> progress, CancellationToken ct)
    {
        var setup = await MemberSetup.Read(machine, ct);
        if (await IsActive(setup.Unit, ct))
        {
            return;
        }

        progress("get the data from the other members of etcd");
        await (setup.Start.Binary is null ? JoinInPlace(setup, members, ct) : JoinBesideUnit(setup, members, progress, ct));
    }

    /// <summary>Without a binary to run, its own command gets the two flags that <c>kubeadm join</c> would have written.</summary>
    private async Task JoinInPlace(MemberSetup setup, string[] members, CancellationToken ct)
    {
        var etcd = machine.Components[setup.Unit];
        await etcd.Stop(ct);
        var path = etcd.Files.Single();
        var text = JoiningManifest.Of(path, machine.Files.Read(path)!, InitialCluster(setup, members));
        await machine.Files.Replace(new Dictionary<string, string> { [path] = text }, ct);
        new RebuildBlocks(machine, ProfileFile.Read(machine.Files)!).LiftOfEtcd();
        await etcd.Restart(ct);
        if (!await _poll.Until(() => Serves(ct), ct))
        {
            throw await NotJoined(setup.Unit, ct);
        }
    }

    private async Task JoinBesideUnit(MemberSetup setup, string[] members, Action<string> progress, CancellationToken ct)
    {
        if (!await IsActive(Unit, ct))
        {
            var start = setup.Start with { Words = Words(setup, members), Limits = [("MemoryMax", "infinity"), ("CPUWeight", "100")] };
            await machine.Services.RunBeside(Unit, start, setup.Start.NeededPaths.FirstOrDefault(machine.Files.HasFolder) ?? "/", ct);
        }

        await _poll.Until(async () => await Serves(ct) || !await IsActive(Unit, ct), ct);
        var hasJoined = await Serves(ct);
        if (await IsActive(Unit, ct))
        {
            await machine.Components[Unit].Stop(ct);
        }

        if (!hasJoined)
        {
            throw await NotJoined(Unit, ct);
        }

        progress("start " + setup.Unit);
        await machine.Components[setup.Unit].Restart(ct);
    }

    private async Task<HostException> NotJoined(string unit, CancellationToken ct) =>
        new($"etcd has not joined the others. The end of its log:\n{await machine.Components[unit].ReadLog(ct)}");

    /// <summary>The names of the others do not matter: etcd knows members by their peer addresses.</summary>
    private static string InitialCluster(MemberSetup setup, string[] members) => string.Join(',', members.SelectMany((peers, index) =>
        peers.Split(',').Select(peer => $"{(peers == setup.Peers ? setup.Name : $"other-member-{index}")}={peer}")));

    internal static string[] Words(MemberSetup setup, string[] members)
    {
        var kept = setup.Flags
            .Where(flag => Needed.Contains(flag.Key) || OfTls.Any(part => flag.Key.Contains(part, StringComparison.Ordinal)));
        return
        [
            setup.Start.Words[0], $"--name={setup.Name}", $"--data-dir={setup.Folder}", $"--wal-dir={setup.LogFolder}",
            $"--initial-advertise-peer-urls={setup.Peers}", "--initial-cluster-state=existing",
            $"--initial-cluster={InitialCluster(setup, members)}", .. kept.Select(flag => $"--{flag.Key}={flag.Value}"),
        ];
    }

    private async Task<bool> IsActive(string unit, CancellationToken ct) => (await machine.Components[unit].ReadState(ct)).Active;

    /// <summary>A member answers clients only once it has caught up with the log.</summary>
    private async Task<bool> Serves(CancellationToken ct)
    {
        try
        {
            return await LocalMember.Use(machine.Files, machine.Time, member => member.HasLeader(ct));
        }
        catch (HostException)
        {
            return false;
        }
    }
}
