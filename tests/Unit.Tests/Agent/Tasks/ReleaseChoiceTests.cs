using Daytwo.Agent.Tasks;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Facts;
using Daytwo.AgentApi.Programs;

namespace Daytwo.Unit.Tests.Agent.Tasks;

public sealed class ReleaseChoiceTests : IDisposable
{
    private const string Address = "dl.k8s.io/release/v1.36.3/bin/linux/amd64/kubelet";

    private static readonly string Published = new('b', 64);

    private readonly TestMachine _machine = new("w1");

    public ReleaseChoiceTests()
    {
        _machine.Write(HostProfile.Path, new HostProfile("prod", "w1", "id of w1", []) { Mirror = "/srv/releases" }.ToJson());
        _machine.Write($"/srv/releases/{Address}.sha256", Published);
    }

    [Fact]
    public async Task File_that_other_machines_got_is_taken_and_reported()
    {
        var choice = await Choose(new Dictionary<string, string> { [Address] = Published });

        Assert.Equal((Published, Published), (choice.Program.Sha256, choice.Digests![Address]));
        Assert.Equal(choice.Digests, (await Choose(new Dictionary<string, string>())).Digests);
    }

    /// <summary>An apiserver refuses a status with fields that its definitions lack.</summary>
    [Fact]
    public async Task Older_operator_gets_no_digests() => Assert.Null((await Choose(null)).Digests);

    [Fact]
    public async Task Another_file_than_on_other_machines_is_refused_with_both_digests()
    {
        var before = new string('a', 64);

        var refused = await Assert.ThrowsAsync<HostException>(() => Choose(new Dictionary<string, string> { [Address] = before }));

        Assert.StartsWith($"{Address} should have the SHA-256 {Published} here, but had {before} on another machine", refused.Message, StringComparison.Ordinal);
    }

    public void Dispose() => _machine.Dispose();

    private async Task<ReleaseChoice> Choose(Dictionary<string, string>? others)
    {
        await using var session = await _machine.Connect();
        return await ReleaseChoice.Make(session, new ReleasedProgram("kubelet", "v1.36.3"), others, CancellationToken.None);
    }
}
