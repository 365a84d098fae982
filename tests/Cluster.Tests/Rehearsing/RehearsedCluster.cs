using System.Security.Cryptography;
using System.Text;
using System.Text.Json.Nodes;
using Daytwo.Agent.Machines.Commands;
using Daytwo.Agent.Machines.Programs;
using Daytwo.Agent.Procedures.Restoring;
using Daytwo.Agent.Procedures.Sandboxing;
using Daytwo.Agent.Rehearsing;
using Daytwo.Cluster.Tests.Restoring;
using Daytwo.Crds.Hosts;
using Daytwo.Etcd;
using Daytwo.Etcd.Tls;
using Daytwo.LocalCluster;
using Daytwo.LocalCluster.Servers;

namespace Daytwo.Cluster.Tests.Rehearsing;

/// <summary>A real etcd and apiserver, and a machine in a folder that has the apiserver's program and files.</summary>
internal sealed class RehearsedCluster : IAsyncDisposable
{
    private const string Program = "/usr/local/bin/kube-apiserver";

    private readonly ScratchFolder _folder = new();
    private EtcdCluster? _etcd;
    private EtcdTls? _tls;
    private EtcdClient? _client;
    private ApiServer? _server;

    public TestMachine Host { get; } = new();

    /// <summary>The flags of the machine's apiserver.</summary>
    public List<string> Flags { get; } = [];

    public string? FlagOfSecondStart { get; set; }

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    public async Task Start(string release, params string[] flags)
    {
        var program = Programs.Require("kube-apiserver", release);
        Programs.Require("etcdutl");
        await EtcdServices.WithSandbox(Host.Machine);
        var keys = _folder.Path + "/encryption.json";
        await File.WriteAllTextAsync(keys, Encrypted.Configuration("key1"));
        _etcd = await EtcdCluster.Start(Programs.Require("etcd"), _folder.Path, 1, TimeProvider.System, Ct);
        _tls = EtcdTls.FromFiles(_etcd.AuthorityFile, _etcd.Client.Certificate, _etcd.Client.Key);
        _client = new EtcdClient(new() { Endpoints = [new Uri(_etcd.Endpoints[0])], Tls = _tls });
        _server = await ApiServer.Start(program, _etcd, _folder.Path, TimeProvider.System, Ct, null, ["--encryption-provider-config=" + keys, .. flags]);
        await Apply(Definition("daytwo.dev", "EtcdBackup"));
        await Put("daytwo.dev/etcdbackups/nightly", Custom("daytwo.dev/v1", "EtcdBackup", "nightly"));

        Flags.AddRange((await File.ReadAllTextAsync($"/proc/{_server.Process!.Id}/cmdline")).TrimEnd('\0').Split('\0')[1..]);
        foreach (var file in Directory.GetFiles(_folder.Path))
        {
            Host.Write(file, await File.ReadAllTextAsync(file));
        }

        Directory.CreateDirectory(Host.Files.Locate("/usr/local/bin"));
        File.Copy(program.Path, Host.Files.Locate(Program));
    }

    public static string Definition(string group, string kind, string more = "") =>
        $$"""
        apiVersion: apiextensions.k8s.io/v1
        kind: CustomResourceDefinition
        metadata: {name: {{kind.ToLowerInvariant()}}s.{{group}} }
        spec:
          group: {{group}}
          scope: Cluster
          names: {kind: {{kind}}, plural: {{kind.ToLowerInvariant()}}s}
          versions:
          - {name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-validations: [rule: "true"]} } }
          {{more}}
        """;

    public static byte[] Custom(string apiVersion, string kind, string name) =>
        Encoding.UTF8.GetBytes($$"""{"apiVersion": "{{apiVersion}}", "kind": "{{kind}}", "metadata": {"name": "{{name}}"} }""");

    public async Task Apply(params string[] objects)
    {
        using var input = new MemoryStream(Encoding.UTF8.GetBytes(string.Concat(objects.Select(one => $"---\n{one}\n"))));
        await Command.Run(Programs.Require("kubectl").Path, ["--kubeconfig", _server!.Kubeconfig, "create", "--validate=false", "-f-"], Ct, input);
    }

    public async Task Put(string key, byte[] value) => await _client!.Put(Encoding.UTF8.GetBytes("/registry/" + key), value, Ct);

    /// <summary>From then on, only a rehearsal could call a webhook.</summary>
    public Task StopServer() => _server!.Kill();

    public async Task<RehearsalResult> Rehearse(string release, string backup = "nightly")
    {
        Host.Run(100, "kube-apiserver.service", [Program, .. Flags]);
        await using var services = new EtcdServices(Host, _client!) { BeforeJob = (_, folder) => AddFlagOfSecondStart(folder) };
        await using var snapshot = await _client!.Snapshot(_client.Endpoints.First(), Ct);
        var machine = await EtcdServices.WithSandbox(Host.Machine with { Services = services, Components = services });
        var result = await new Rehearsal(machine, new RehearseOrder { Version = release, Backup = backup }).Run(
            new EtcdPrograms(Store("etcdutl"), Store("etcd")),
            Store("kube-apiserver", release),
            sandbox => sandbox.Receive(snapshot.AsStream(), size: 0, Ct),
            Ct);
        TestContext.Current.TestOutputHelper!.WriteLine(string.Join('\n', (result.Findings ?? []).Select(one => $"{one.Name}: {one.Message}")));
        return result;
    }

    public async ValueTask DisposeAsync()
    {
        if (_server is not null)
        {
            await _server.Kill();
            await _server.DisposeAsync();
        }

        if (_etcd is not null)
        {
            await _etcd.DisposeAsync();
        }

        _client?.Dispose();
        _tls?.Dispose();
        Host.Dispose();
        _folder.Dispose();
    }

    private void AddFlagOfSecondStart(JobFolder folder)
    {
        if (FlagOfSecondStart is { } flag)
        {
            var plan = JsonNode.Parse(File.ReadAllText(folder.Order))!;
            plan["next"]!["arguments"]!.AsArray().Add((JsonNode)flag);
            File.WriteAllText(folder.Order, plan.ToJsonString());
        }
    }

    private string Store(string name, string? release = null)
    {
        var digest = RandomNumberGenerator.GetHexString(64, lowercase: true);
        Host.Files.Link(ProgramStore.PathOf(digest), Programs.Require(name, release).Path);
        return digest;
    }
}
