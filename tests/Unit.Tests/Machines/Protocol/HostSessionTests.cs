using System.Security.Cryptography;
using Daytwo.Agent.Procedures.Protocol;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Protocol;
using Daytwo.AgentApi.State;

namespace Daytwo.Unit.Tests.Machines.Protocol;

public sealed class HostSessionTests : IDisposable
{
    private readonly TestMachine _machine = new("w0");

    [Fact]
    public async Task Program_is_stored_once_it_has_the_digest_that_was_announced()
    {
        var content = RandomNumberGenerator.GetBytes(1_000_000);
        var digest = Convert.ToHexStringLower(SHA256.HashData(content));
        await using var session = await _machine.Connect();

        var refused = await Assert.ThrowsAsync<HostException>(() => Store(session, digest, content[1..]));
        var missing = await session.Ask(Verbs.MissingPrograms, [digest], CancellationToken.None);
        await Store(session, digest, content);

        Assert.StartsWith($"w0: a binary with the SHA-256 {digest} was announced, but ", refused.Message, StringComparison.Ordinal);
        Assert.Equal([digest], missing);
        Assert.Empty(await session.Ask(Verbs.MissingPrograms, [digest], CancellationToken.None));
        Assert.Single(_machine.Tree("/var/lib/daytwo/programs"));
    }

    [Fact]
    public async Task What_a_refused_order_brought_along_is_not_taken_for_the_next_order()
    {
        await using var session = await _machine.Connect();

        await Assert.ThrowsAsync<HostException>(() => Store(session, "../../etc/passwd", new byte[100_000]));

        Assert.Equal("id of w0", (await session.Ask(Verbs.Facts, Nothing.Value, CancellationToken.None)).MachineId);
    }

    [Fact]
    public async Task Second_connection_may_look_but_not_change_until_the_first_ends()
    {
        var state = new HostState("w0") { Files = [new WantedFile("/etc/kubernetes/a.yaml", "a\n")] };
        await using var second = await _machine.Connect();
        await using (var first = await _machine.Connect())
        {
            await first.Ask(Verbs.Apply, new ApplyOrder(state, []), CancellationToken.None);

            var refused = await Assert.ThrowsAsync<HostException>(() =>
                second.Ask(Verbs.Apply, new ApplyOrder(state, []), CancellationToken.None));

            Assert.Equal("w0: another daytwo is changing this machine; try again when it has finished", refused.Message);
            Assert.Empty((await second.Ask(Verbs.Plan, state, CancellationToken.None)).Changes);
        }

        await second.Ask(Verbs.Apply, new ApplyOrder(state, []), CancellationToken.None);
    }

    [Fact]
    public async Task Unknown_order_of_a_newer_version_is_refused_by_name()
    {
        await using var session = await _machine.Connect();

        var refused = await Assert.ThrowsAsync<HostException>(() =>
            session.Ask(Verbs.Facts with { Name = "fly" }, Nothing.Value, CancellationToken.None));

        Assert.Equal("w0: this version of daytwo does not know how to 'fly'", refused.Message);
    }

    [Fact]
    public async Task Facts_have_what_preflight_needs()
    {
        _machine.Write("/etc/os-release", "NAME=Debian\nPRETTY_NAME=\"Debian GNU/Linux 12 (bookworm)\"\n");
        _machine.Write("/proc/net/tcp", "  sl  local_address rem_address   st\n   0: 0100007F:192B 00000000:0000 0A 0\n   1: 0100007F:0016 0100007F:9999 01 0\n");
        _machine.Write("/proc/swaps", "Filename Type Size Used Priority\n/dev/zram0 partition 1 0 100\n/dev/sda2 partition 1 0 -2\n");
        await using var session = await _machine.Connect();

        var facts = await session.Ask(Verbs.Facts, Nothing.Value, CancellationToken.None);

        Assert.True(facts.Swaps);
        Assert.Equal("Debian GNU/Linux 12 (bookworm)", facts.OperatingSystem);
        Assert.Equal([6443], facts.Ports);
        Assert.Equal(["haproxy", "runc", "cni-plugins", "nft", "iptables", "ip"], facts.Tools);
    }

    public void Dispose() => _machine.Dispose();

    private static async Task Store(HostSession session, string digest, byte[] content)
    {
        using var stream = new MemoryStream(content);
        await session.Ask(Verbs.StoreProgram, digest, CancellationToken.None, attachment: stream);
    }
}
