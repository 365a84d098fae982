using System.Security.Cryptography.X509Certificates;
using Daytwo.Simulation.Networking;
using Daytwo.Simulation.Services;

namespace Daytwo.Simulation.Etcd;

/// <summary>A member of etcd. Like the real one, it reads its CAs at the start, and its own certificates for each connection.</summary>
internal sealed class EtcdServer(Launch launch) : Daemon(launch)
{
    private X509Certificate2Collection _authorities = [];
    private readonly HashSet<EtcdServer> _connected = [];

    public EtcdCluster Cluster { get; private set; } = null!;

    public Member Member { get; private set; } = null!;

    public bool HasQuorum => IsResponsive && Cluster.Members.Contains(Member) && Cluster.Voters.Count(Reaches) >= Cluster.Majority;

    public override bool Streams => HasQuorum;

    protected override int[] Ports => [2379, 2380];

    public override async Task Start()
    {
        _authorities = Pem("trusted-ca-file");
        var folder = new DataFolder(Computer, Flag("data-dir")!);
        var peer = Flag("initial-advertise-peer-urls")!;
        if (folder.Open(peer, Setting) is not var (cluster, member))
        {
            Exit("the member has been permanently removed from the cluster, or was never added");
            return;
        }

        (Cluster, Member) = (cluster, member);
        (member.Name, member.ClientAddress) = (Flag("name")!, Flag("advertise-client-urls")!);
        cluster.Servers.Add(this);
        Process.AtEnd(() => cluster.Servers.Remove(this));
        Process.AtEnd(() => folder.Save(cluster));
        Every(1, LeaveIfRemoved);
        await base.Start();
        while (!HasQuorum)
        {
            await Process.Sleep(0.5);
        }

        folder.Save(cluster);
    }

    public override X509Certificate2Collection Certificates(int port) =>
        port == 2379 ? Pem("cert-file", "key-file") : Pem("peer-cert-file", "peer-key-file");

    public override string? RefusalOf(X509Certificate2Collection client) => Refusal(client, Scheduling.Process.Current);

    public string? Refusal(X509Certificate2Collection client, object owner) => Trust.Refusal(client, _authorities, Process, owner);

    public override Task<HttpResponseMessage> Answer(Call call) => new EtcdCalls(this).Answer(call);

    /// <summary>Certificates count only when two members connect.</summary>
    private bool Reaches(EtcdServer other)
    {
        if (other == this)
        {
            return true;
        }

        if (!Network.Links(Computer, other.Computer) || Computer.IsSplitOff || other.Computer.IsSplitOff)
        {
            _connected.Remove(other);
            return false;
        }

        if (!_connected.Contains(other) && Accepts(other) && other.Accepts(this))
        {
            _connected.Add(other);
        }

        return _connected.Contains(other);
    }

    private string Setting(string flag) => Flag(flag) ?? Launch.Variables["ETCD_" + flag.Replace('-', '_').ToUpperInvariant()];

    private bool Accepts(EtcdServer other) => Refusal(other.Pem("peer-cert-file"), other.Process) is null;

    private void LeaveIfRemoved()
    {
        if (!Cluster.Members.Contains(Member))
        {
            Exit("the member has been permanently removed from the cluster");
        }
    }
}
