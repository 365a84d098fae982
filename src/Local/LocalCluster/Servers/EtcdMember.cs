using Daytwo.LocalCluster.Pki;
using Daytwo.LocalCluster.Processes;

namespace Daytwo.LocalCluster.Servers;

/// <summary>One etcd process, which can be killed and started again on its data.</summary>
public sealed class EtcdMember : LocalServer
{
    private readonly string _program;
    private readonly string _authority;
    private readonly KeyPairFiles _server;
    private readonly KeyPairFiles _client;
    private readonly TimeProvider _time;
    private readonly IReadOnlyList<string> _extra;
    private string _initialCluster = "";

    internal EtcdMember(
        string program,
        string name,
        string directory,
        int clientPort,
        int peerPort,
        string authority,
        KeyPairFiles server,
        KeyPairFiles client,
        TimeProvider time,
        IReadOnlyList<string> extra)
    {
        (_program, _authority, _server, _client, _time, _extra) = (program, authority, server, client, time, extra);
        Name = name;
        Directory = directory;
        ClientUrl = $"https://127.0.0.1:{clientPort}";
        PeerUrl = $"https://127.0.0.1:{peerPort}";
    }

    public string Name { get; }

    /// <summary>The data directory.</summary>
    public string Directory { get; }

    public string ClientUrl { get; }

    public string PeerUrl { get; }

    /// <summary>For the next start.</summary>
    internal Dictionary<string, string> Variables { get; } = [];

    /// <summary>Starts the member again on the data it has.</summary>
    public override Task Restart(CancellationToken ct) => Start(_initialCluster, ct);

    internal async Task Start(string initial, CancellationToken ct)
    {
        _initialCluster = initial;
        Process = ChildProcess.Start(_program, [.. Arguments(), .. _extra], Directory + ".log", Variables);
        using var http = LocalHttp.Client(_authority, _client);
        await Readiness.Await(
            Process,
            async t => (await http.GetAsync(new Uri(ClientUrl + "/health"), t)).IsSuccessStatusCode,
            TimeSpan.FromSeconds(60),
            _time,
            ct);
    }

    private string[] Arguments() =>
        [
            $"--name={Name}", $"--data-dir={Directory}", "--log-level=warn", "--logger=zap", $"--listen-client-urls={ClientUrl}",
            $"--advertise-client-urls={ClientUrl}", $"--listen-peer-urls={PeerUrl}", $"--initial-advertise-peer-urls={PeerUrl}",
            $"--initial-cluster={_initialCluster}", "--client-cert-auth", $"--trusted-ca-file={_authority}",
            $"--cert-file={_server.Certificate}", $"--key-file={_server.Key}", "--peer-client-cert-auth",
            $"--peer-trusted-ca-file={_authority}", $"--peer-cert-file={_server.Certificate}", $"--peer-key-file={_server.Key}",
        ];
}
