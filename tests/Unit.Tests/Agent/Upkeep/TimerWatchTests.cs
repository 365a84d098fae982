using Daytwo.Agent.Machines.Packages;
using Daytwo.Agent.Procedures.Packages;
using Daytwo.Agent.Upkeep;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Yaml;
using Microsoft.Extensions.Logging.Abstractions;

namespace Daytwo.Unit.Tests.Agent.Upkeep;

public sealed class TimerWatchTests : IDisposable
{
    private const string Updates = "system: {updates: All}";
    private const string Complete = "status: {conditions: [{type: Complete, status: 'True', observedGeneration: 2}]}";

    private readonly TestMachine _machine = new("w0");
    private readonly TimerWatch _watch;
    private (int, string) _answer = Listing($"spec: {{{Updates}}}");

    public TimerWatchTests()
    {
        var machine = _machine.Machine with { Packages = new Apt(_machine.Files, _machine.Services, TimeProvider.System) };
        _watch = new TimerWatch(new KubernetesClient(new CannedApi(_ => _answer)), machine, "w0", _ => { }, NullLogger.Instance);
    }

    [Theory]
    [InlineData($"spec: {{{Updates}, hosts: [w0]}}", true)]
    [InlineData($"spec: {{{Updates}, hosts: [w1]}}", false)]
    [InlineData($"spec: {{{Updates}}}, {Complete}", false)]
    [InlineData($"spec: {{{Updates}, repeat: true}}, {Complete}", true)]
    [InlineData($"spec: {{{Updates}}}, status: {{conditions: [{{type: Complete, status: 'True', observedGeneration: 1}}]}}", true)]
    [InlineData($"spec: {{{Updates}, repeat: true}}, status: {{held: [{{name: w0, pods: default/cache}}]}}", false)]
    [InlineData($"spec: {{{Updates}, repeat: true}}, status: {{held: [{{name: w1, pods: default/cache}}]}}", true)]
    [InlineData("spec: {reboot: Always, repeat: true}", false)]
    public async Task Timer_is_off_only_while_an_upgrade_installs_the_updates(string upgrade, bool isOff)
    {
        Assert.True(await IsOffAfter(looks: 1));
        _answer = Listing(upgrade);
        Assert.Equal(isOff, await IsOffAfter(looks: 1));
    }

    [Theory]
    [InlineData(500, "InternalError", true), InlineData(403, "Forbidden", false), InlineData(404, "NotFound", false)]
    public async Task Only_a_lasting_refusal_means_that_Daytwo_is_gone(int code, string reason, bool staysOff)
    {
        await IsOffAfter(looks: 1);
        _answer = CannedApi.Refusal(code, reason);
        Assert.Equal((true, staysOff), (await IsOffAfter(looks: 3), await IsOffAfter(looks: 1)));
    }

    public void Dispose() => _machine.Dispose();

    private static (int, string) Listing(string upgrade) =>
        (200, YamlReader.ReadAll($"{{metadata: {{resourceVersion: '1'}}, items: [{{metadata: {{name: a, generation: 2}}, {upgrade} }}]}}", "")[0].ToJsonString());

    private async Task<bool> IsOffAfter(int looks)
    {
        for (var look = 0; look < looks; look++)
        {
            await _watch.Look(default);
        }

        return _machine.Files.Exists(UpdateTimer.Path);
    }
}
