using System.Security.Cryptography;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Protocol;
using Daytwo.AgentApi.State;
using Daytwo.AgentApi.Swapping;

namespace Daytwo.Cluster.Tests.Restoring;

/// <summary>The only member of a real etcd goes from 3.5 to 3.6, and something fails.</summary>
public sealed class EtcdSwapTests : IAsyncLifetime
{
    private const string ApiServer = "kube-apiserver.service";

    private RestoreMachine _machine = null!;

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    public async ValueTask InitializeAsync()
    {
        _machine = new RestoreMachine("etcd-v3.5");
        await _machine.StartEtcd();
        _machine.Host.Services.Dependents = name => name == EtcdServices.Etcd ? ApiServer : null;
    }

    public ValueTask DisposeAsync() => _machine.DisposeAsync();

    [Fact]
    public async Task New_etcd_stays_when_the_apiserver_next_to_it_fails()
    {
        WhenApiServerStarts(() => { });

        var fault = await Assert.ThrowsAsync<HostException>(Swap);

        Assert.Contains("keeps its new binaries and is not rolled back, because it works", fault.Message, StringComparison.Ordinal);
        Assert.EndsWith("the apiserver does not start", fault.Message, StringComparison.Ordinal);
        await NewEtcdWorks();
    }

    [Fact]
    public async Task New_etcd_that_has_ended_stays_when_its_data_has_the_higher_version()
    {
        WhenApiServerStarts(() =>
        {
            if (_machine.Host.Services.Started.Count(unit => unit == ApiServer) == 1)
            {
                EndAfterTheVersionHasRisen().GetAwaiter().GetResult();
            }
        });

        var fault = await Assert.ThrowsAsync<HostException>(Swap);

        Assert.Contains("not rolled back, because the cluster's version has risen to 3.6", fault.Message, StringComparison.Ordinal);
        await NewEtcdWorks();
    }

    [Fact]
    public async Task New_etcd_that_never_started_is_rolled_back()
    {
        var result = await Swap("#!/bin/sh\n[ \"$1\" = --version ] && echo 'etcd Version: 3.6.16'\n"u8.ToArray());

        Assert.False(result.Stays);
        Assert.StartsWith("3.5.", await Release(), StringComparison.Ordinal);
    }

    private void WhenApiServerStarts(Action first) => _machine.Host.Services.OnRestart = () =>
    {
        if (_machine.Host.Services.Started[^1] == ApiServer)
        {
            first();
            throw new HostException("the apiserver does not start");
        }
    };

    private async Task EndAfterTheVersionHasRisen()
    {
        using var http = new HttpClient { BaseAddress = _machine.Client.Endpoints.Single() };
        await Eventually.True(async () =>
            (await http.GetStringAsync(new Uri("/version", UriKind.Relative), Ct))
                .Contains("\"etcdcluster\":\"3.6", StringComparison.Ordinal));
        await _machine.Services.Halt(EtcdServices.Etcd, Ct);
    }

    private async Task NewEtcdWorks()
    {
        Assert.StartsWith("3.6.", await Release(), StringComparison.Ordinal);
        await _machine.Put("/works");
        Assert.False(_machine.Host.Files.Exists("/var/lib/daytwo/swap.json"));
    }

    private async Task<string> Release() => (await _machine.Client.Status(_machine.Client.Endpoints.Single(), Ct)).Version;

    private async Task<SwapResult> Swap() => await Swap(await File.ReadAllBytesAsync(Programs.Require("etcd").Path, Ct));

    private async Task<SwapResult> Swap(byte[] program)
    {
        var digest = Convert.ToHexStringLower(SHA256.HashData(program));
        await using var session = await _machine.Connect();
        using var content = new MemoryStream(program);
        await session.Ask(Verbs.StoreProgram, digest, Ct, attachment: content);
        return await session.Ask(Verbs.Swap, new SwapOrder(EtcdServices.Etcd, [new WantedProgram("etcd", digest)]), Ct);
    }
}
