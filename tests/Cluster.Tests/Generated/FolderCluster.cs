using System.Collections.Concurrent;
using System.Net;
using System.Net.Security;
using System.Security.Cryptography;
using Daytwo.Agent.Procedures.Protocol;
using Daytwo.Bootstrap.Building;
using Daytwo.Bootstrap.Spec;
using Daytwo.Cli.Clusters;
using Daytwo.Cli.CommandLine;
using Daytwo.Cli.Programs;
using Daytwo.Downloads;
using Daytwo.HandBuilt.Labs;
using Daytwo.HandBuilt.Layout;
using Daytwo.HandBuilt.Traits;
using Daytwo.LocalCluster.Processes;
using static Daytwo.HandBuilt.Traits.Trait;
using ClusterConnection = Daytwo.Kubernetes.Configuration.ClusterConnection;
using LocalPrograms = Daytwo.Tests.Support.RealPrograms.Programs;

namespace Daytwo.Cluster.Tests.Generated;

/// <summary>
/// A generated cluster without machines, for commands that change nothing. etcd is real, and the other programs are
/// <see cref="HealthPort"/>s. It needs an <see cref="OwnNetwork"/>.
/// </summary>
internal sealed class FolderCluster : IMachines, IProgramSource, IAsyncDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("daytwo-generated-");
    private readonly ConcurrentDictionary<(Server, int), int> _ports = new();
    private readonly Dictionary<IPEndPoint, HealthPort> _listeners = [];
    private readonly List<ChildProcess> _members = [];

    public FolderCluster(Trait[] traits)
    {
        Assert.True(OwnNetwork.IsEntered);
        // Daytwo reads files with the rights of the services' users.
        _folder.UnixFileMode |= UnixFileMode.OtherExecute;
        var site = new Site(OwnNetwork.Prefix, DateTimeOffset.UtcNow.AddDays(-1))
        {
            Port = (server, usual) => _ports.GetOrAdd((server, usual), _ => FreePort.Take()),
        };
        Blueprint = new Blueprint(traits, site);
    }

    public Blueprint Blueprint { get; }

    public FolderMachine[] Machines { get; private set; } = [];

    public string EtcdRelease { get; private set; } = "";

    /// <summary>How kube-apiserver reaches etcd, as options of etcdctl and of Daytwo.</summary>
    public string[] EtcdOptions
    {
        get
        {
            var (files, flags) = (Machines[0].Files, Machines[0].Server["kube-apiserver"].Flags);
            return
            [
                "--endpoints", string.Join(',', Blueprint.Members.Select(Blueprint.EtcdUrl)),
                "--cacert", files.Locate(flags["etcd-cafile"]),
                "--cert", files.Locate(flags["etcd-certfile"]),
                "--key", files.Locate(flags["etcd-keyfile"]),
            ];
        }
    }

    public string PathOf(string file) => Path.Combine(_folder.FullName, file);

    public async Task Start()
    {
        var etcd = LocalPrograms.Require("etcd", Blueprint.Has(OlderEtcd) ? "etcd-v3.5" : null);
        var etcdctl = LocalPrograms.Require("etcdctl").Path;
        EtcdRelease = $"{await ProgramVersion.Of(etcd, CancellationToken.None)}";
        Machines = [.. Blueprint.Servers.Select(server => new FolderMachine(Blueprint, server, PathOf(server.Name), EtcdRelease))];
        await Task.WhenAll(Machines.Select(machine => machine.Create()));
        foreach (var machine in Machines.Where(machine => Blueprint.Members.Contains(machine.Server)))
        {
            StartMember(etcd.Path, machine);
        }

        OpenPorts();
        string[] client = [etcdctl, "--dial-timeout=30s", "--command-timeout=30s", .. EtcdOptions];
        await Shell.Until(() => Shell.Run([.. client, "endpoint", "health"]), minutes: 1);
        (await Shell.Run([.. client, "put", "/registry/namespaces/kube-system", "{}"])).Required();
        if (Blueprint.Has(ForeignEtcdKeys))
        {
            (await Shell.Run([.. client, "put", EtcdMember.ForeignKey, "{}"])).Required();
        }
    }

    /// <summary>Runs a command line in this process.</summary>
    public async Task<Outcome> Run(params string[] words)
    {
        using var output = new StringWriter();
        using var error = new StringWriter();
        var around = new Surroundings(output, TextWriter.Synchronized(error), TimeProvider.System, false, false, _ => null)
        {
            Machines = _ => this,
        };
        var code = await CommandRun.Invoke(words, around);
        return new Outcome(string.Join(' ', words), code, output.ToString(), error.ToString());
    }

    /// <summary>A machine answers only at the address that ssh knows.</summary>
    public Task<HostSession> Open(MachineSpec machine, CancellationToken ct) =>
        Machines.Single(one => one.Server.SshAddress == (machine.Ssh ?? machine.Address)).Connect(machine.Name, ct);

    public ApiLink Link(ClusterSpec spec, ClusterConnection connection, TimeProvider time, string? except = null) =>
        throw new InvalidOperationException("this cluster has no API");

    public IProgramSource Programs(ProgramFinder finder) => this;

    /// <summary>Plans name programs, and start none.</summary>
    public Task<ProgramFile> Find(string name, string? version, CancellationToken ct) =>
        Task.FromResult(new ProgramFile(name, "/dev/null", Convert.ToHexStringLower(SHA256.HashData([]))));

    public async ValueTask DisposeAsync()
    {
        await Task.WhenAll(_members.Select(member => member.Kill()));
        foreach (var server in _members.Concat<IAsyncDisposable>(_listeners.Values))
        {
            await server.DisposeAsync();
        }

        _folder.Delete(recursive: true);
    }

    private void StartMember(string etcd, FolderMachine machine)
    {
        var flags = machine.Server["etcd"].Flags
            .Select(flag => $"--{flag.Key}={(flag.Value.StartsWith('/') ? machine.Files.Locate(flag.Value) : flag.Value)}");
        string[] quick = ["--unsafe-no-fsync", "--heartbeat-interval=100", "--election-timeout=1000"];
        _members.Add(ChildProcess.Start(etcd, [.. flags, .. quick], PathOf(machine.Server.Name + ".log")));
    }

    private void OpenPorts()
    {
        var api = Tls(Blueprint.Controllers[0], "kubernetes");
        foreach (var server in Blueprint.Controllers)
        {
            Listen(server.Address, Blueprint.ApiPort(server), api, Blueprint.Has(BoundApiServer), Blueprint.Has(NoAnonymousRequests));
            Listen(server.Address, _ports[(server, 10257)], api);
            Listen(server.Address, _ports[(server, 10259)], api);
        }

        foreach (var node in Blueprint.Nodes)
        {
            Listen(node.Address, _ports[(node, 10250)], Tls(node, "kubelet"), Blueprint.Has(BoundKubelet), refusesAnonymous: true);
            Listen(node.Address, _ports[(node, 10248)], null, Blueprint.Has(BoundKubelet));
            Listen(node.Address, _ports[(node, 10256)], null);
        }

        foreach (var proxy in Blueprint.Controllers.Union(Blueprint.Nodes).Select(client => new Uri(Blueprint.ApiUrl(client))))
        {
            Listen(proxy.Host, proxy.Port, api, isBound: true, Blueprint.Has(NoAnonymousRequests));
        }
    }

    private SslServerAuthenticationOptions Tls(Server server, string name)
    {
        var (pki, stem) = (Blueprint.Pki, $"{Certificates.Folder}/{name}");
        return HealthPort.Tls(server.Files[pki.CertificateFile(stem)].Text, server.Files[pki.KeyFile(stem)].Text, pki.Trusted);
    }

    /// <param name="isBound">Whether it listens on this address alone, and not on 127.0.0.1.</param>
    private void Listen(string address, int port, SslServerAuthenticationOptions? tls, bool isBound = false, bool refusesAnonymous = false)
    {
        IPAddress[] addresses = isBound ? [IPAddress.Parse(address)] : [IPAddress.Parse(address), IPAddress.Loopback];
        foreach (var endpoint in addresses.Select(one => new IPEndPoint(one, port)).Where(one => !_listeners.ContainsKey(one)))
        {
            _listeners[endpoint] = new HealthPort(endpoint, tls, refusesAnonymous);
        }
    }
}
