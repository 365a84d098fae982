using Daytwo.Agent.Upkeep;
using Daytwo.AgentApi.Facts;
using Daytwo.Kubernetes;
using Microsoft.Extensions.Logging.Abstractions;

namespace Daytwo.Unit.Tests.Agent.Upkeep;

public sealed class RevisionWatchTests : IDisposable
{
    private const string Both = "kubelet.service kube-proxy.service";

    private static readonly HostProfile Profile =
        new("test", "w0", "id of w0", [new("kubelet", "kubelet.service", []), new("kube-proxy", "kube-proxy.service", [])]);

    private readonly TestMachine _machine = new("w0", new HurriedClock());
    private (int, string) _claims = (200, """{"metadata": {}, "items": [{"metadata": {"name": "w0"}}]}""");

    public RevisionWatchTests() => _machine.Write(HostProfile.Path, Profile.ToJson());

    [Theory]
    [InlineData("700,1000000500,710,720", Both)]
    [InlineData("1000000500,,710", Both)]
    [InlineData("700,1000000500,710,1000000500,720", $"{Both} {Both}")]
    [InlineData("700,1000000500,", "")]
    [InlineData("1000000500,1000000490", "")]
    public async Task Clients_restart_once_for_each_undo(string revisions, string expected) =>
        Assert.Equal(expected, await RestartsAfter(revisions));

    [Fact]
    public async Task Worker_of_the_spec_is_left_to_the_command()
    {
        _claims = (200, """{"metadata": {}, "items": []}""");

        Assert.Equal("", await RestartsAfter("1000000500,710"));
    }

    [Fact]
    public async Task Refusal_by_a_starting_apiserver_only_delays_the_restart()
    {
        (var claims, _claims) = (_claims, CannedApi.Refusal(403, "Forbidden"));
        Assert.Equal("", await RestartsAfter("1000000500,710"));

        _claims = claims;
        Assert.Equal(Both, await RestartsAfter("720"));
    }

    [Fact]
    public async Task Broken_kubelet_is_given_up_and_does_not_hold_up_kube_proxy()
    {
        await RestartsAfter("1000000500");
        _machine.Services.Faults = unit => unit == "kubelet.service" ? "/healthz answers 500" : null;
        var client = new KubernetesClient(new CannedApi(_ => _claims));
        var watch = new RevisionWatch(client, _machine.Machine, Profile, () => "710", NullLogger.Instance);

        for (var look = 0; look < 12; look++)
        {
            await watch.Look(default);
        }

        Assert.Equal([.. Both.Split(' '), .. Enumerable.Repeat("kubelet.service", 9)], _machine.Services.Started);
    }

    public void Dispose() => _machine.Dispose();

    /// <summary>Each revision is seen by a new agent.</summary>
    private async Task<string> RestartsAfter(string revisions)
    {
        var client = new KubernetesClient(new CannedApi(_ => _claims));
        foreach (var revision in revisions.Split(','))
        {
            await new RevisionWatch(client, _machine.Machine, Profile, () => revision, NullLogger.Instance).Look(default);
        }

        return string.Join(' ', _machine.Services.Started);
    }
}
