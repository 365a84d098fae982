using System.Security.Cryptography;
using Daytwo.Agent.Machines.Keys;
using Daytwo.AgentApi.Keys;
using Daytwo.AgentApi.Protocol;
using Daytwo.AgentApi.State;
using Daytwo.Unit.Tests.Bootstrap.Support;

namespace Daytwo.Unit.Tests.Bootstrap.Building;

/// <summary>What a new machine gets while the others are in the middle of a rotation or an upgrade.</summary>
public sealed class MidOperationTests : IDisposable
{
    private readonly TestCluster _cluster = new();

    [Theory]
    [InlineData("old new", "old", true)]
    [InlineData("new old", "old new", true)]
    [InlineData("new", "new old", true)]
    [InlineData("new old", "old", false)]
    public async Task Service_account_keys_may_differ_as_long_as_each_machine_accepts_the_tokens_of_all(string c0, string others, bool fit)
    {
        await _cluster.Apply();
        using var old = RSA.Create(2048);
        using var next = RSA.Create(2048);
        foreach (var (machine, keys) in new[] { ("c0", c0), ("c1", others), ("c2", others) })
        {
            var pairs = keys.Split(' ').Select(name => name == "old" ? old : next).ToArray();
            string[] blocks = [pairs[0].ExportPkcs8PrivateKeyPem(), .. pairs.Skip(1).Select(key => key.ExportSubjectPublicKeyInfoPem())];
            _cluster[machine].Write(KeyPaths.ServiceAccountKey, string.Join('\n', blocks));
        }

        var refused = await Record.ExceptionAsync(() => _cluster.Plan());

        Assert.Equal(fit, refused is null);
        Assert.True(fit || refused!.Message.Contains("has missed a rotation", StringComparison.Ordinal));
    }

    [Fact]
    public async Task Keys_come_from_a_controller_that_has_the_new_CA()
    {
        await _cluster.Apply();
        await using (var c1 = await _cluster["c1"].Connect())
        {
            await c1.Ask(Verbs.PrepareAuthority, Authority.Etcd, default);
        }

        Array.ForEach([.. ClusterKeys.AllPaths], _cluster["c2"].Files.Delete);

        await _cluster.Apply();

        var successor = TrustStore.PathOf(Authority.Etcd);
        Assert.Equal(_cluster["c1"].Files.Read(successor)!, _cluster["c2"].Files.Read(successor));
        Assert.True(_cluster["c2"].Files.Exists(successor));
    }

    [Theory]
    [InlineData("v1.35.4", "v1.35.4")]
    [InlineData("v1.36.3", "v1.36.3")]
    public async Task No_program_is_newer_than_the_oldest_of_its_kind(string secondApiServer, string expected)
    {
        await _cluster.Apply();
        Run("c0", 7, "kube-apiserver", "v1.36.3");
        Run("c1", 7, "kube-apiserver", secondApiServer);
        Run("c0", 8, "kube-scheduler", "v1.35.4");
        Run("c1", 8, "kube-scheduler", "v1.35.4");
        _cluster["c2"].Files.Delete("/usr/local/bin/kube-apiserver");
        _cluster["c2"].Files.Delete("/usr/local/bin/kube-scheduler");
        _cluster["w1"].Files.Delete("/usr/local/bin/kubelet");
        _cluster.Found.Clear();

        await _cluster.Apply();

        Assert.Equal([$"kube-apiserver {expected}", "kube-scheduler v1.35.4", $"kubelet {expected}"], _cluster.Found.Order());
    }

    public void Dispose() => _cluster.Dispose();

    private void Run(string name, int process, string program, string version)
    {
        var (machine, path, script) = (_cluster[name], "/usr/local/bin/" + program, "/running-" + program);
        machine.Run(process, program + ".service", path);
        machine.Write(script, $"#!/bin/sh\necho Kubernetes {version}\n");
        File.SetUnixFileMode(machine.Files.Locate(script), UnixFileMode.UserRead | UnixFileMode.UserExecute);
        machine.Files.Link(path, machine.Files.Locate(script));
    }
}
