using System.Net;
using System.Net.Sockets;
using System.Security.Cryptography;
using System.Text;
using Daytwo.Agent.Machines.Programs;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Facts;
using Daytwo.AgentApi.Programs;
using Daytwo.AgentApi.Protocol;
using Daytwo.Tests.Support.Receiving;

namespace Daytwo.Unit.Tests.Machines.Programs;

/// <summary>A machine whose mirror is a folder.</summary>
public sealed class ReleaseSourceTests : IDisposable
{
    private const string Published = "/srv/releases/dl.k8s.io/release/v1.36.3/bin/linux/amd64/kubelet";

    private readonly TestMachine _machine = new("w0");

    public ReleaseSourceTests() =>
        _machine.Write(HostProfile.Path, new HostProfile("prod", "w0", "id of w0", []) { Mirror = "/srv/releases" }.ToJson());

    [Theory]
    [InlineData("{0}")]
    [InlineData("{0}  kubelet\n")]
    public async Task Program_is_kept_when_its_checksum_is_the_published_one(string checksum)
    {
        var digest = Publish("new kubelet", string.Format(System.Globalization.CultureInfo.InvariantCulture, checksum, Digest("new kubelet")));

        Assert.Equal(digest, await Fetch("kubelet", "v1.36.3"));
        Assert.Equal("new kubelet", _machine.Files.Read(ProgramStore.Folder + digest));
    }

    [Fact]
    public async Task Program_with_another_checksum_is_refused()
    {
        Publish("damaged", Digest("new kubelet"));

        var refused = await Assert.ThrowsAsync<HostException>(() => Fetch("kubelet", "v1.36.3"));

        Assert.Contains($"{Digest("damaged")} arrived", refused.Message, StringComparison.Ordinal);
        Assert.Empty(_machine.Tree(ProgramStore.Folder));
    }

    [Theory]
    [InlineData("kubelet", "v1.36.9", "/srv/releases/dl.k8s.io/release/v1.36.9/bin/linux/amd64/kubelet cannot be fetched")]
    [InlineData("../../../etc/passwd", "v1.36.3", "is not a binary of an official release")]
    [InlineData("kubelet", "v1.36.3/../../x", "is not a binary of an official release")]
    public async Task Only_programs_of_releases_are_fetched(string name, string version, string message)
    {
        var refused = await Assert.ThrowsAsync<HostException>(() => Fetch(name, version));

        Assert.Contains(message, refused.Message, StringComparison.Ordinal);
    }

    /// <summary>As machines have it in their profile that were set up when such mirrors were allowed.</summary>
    [Fact]
    public async Task Nothing_comes_over_an_open_line_whatever_the_profile_says()
    {
        Use("http://mirror.example.com");

        var refused = await Assert.ThrowsAsync<HostException>(() => Fetch("kubelet", "v1.36.3"));

        Assert.Contains("http://mirror.example.com is not encrypted", refused.Message, StringComparison.Ordinal);
        Assert.Contains("Write an https:// address or a folder as 'mirror' into cluster.yaml", refused.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Digest_in_the_spec_counts_more_than_the_published_one()
    {
        Publish("exchanged", Digest("exchanged"));
        Use("/srv/releases", Digest("new kubelet"));

        var refused = await Assert.ThrowsAsync<HostException>(() => Fetch("kubelet", "v1.36.3"));
        Publish("new kubelet", "nonsense");

        Assert.Contains($"{Digest("exchanged")} arrived", refused.Message, StringComparison.Ordinal);
        Assert.Equal(Digest("new kubelet"), await Fetch("kubelet", "v1.36.3"));
    }

    /// <summary>A server on this machine, whose line nobody else can reach, and one elsewhere whose files the spec knows.</summary>
    [Theory]
    [InlineData("http://127.0.0.1:1", false)]
    [InlineData("http://mirror.invalid", true)]
    public async Task Open_lines_are_used_where_nobody_can_exchange_anything(string mirror, bool isKnown)
    {
        Use(mirror, isKnown ? Digest("new kubelet") : null);

        var refused = await Assert.ThrowsAsync<HostException>(() => Fetch("kubelet", "v1.36.3"));

        Assert.Contains($"{mirror}/dl.k8s.io/release/v1.36.3/bin/linux/amd64/kubelet cannot be fetched", refused.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task File_that_was_found_is_the_one_that_is_fetched()
    {
        Publish("new kubelet", Digest("new kubelet"));
        await using var session = await _machine.Connect();
        var wanted = new ReleasedProgram("kubelet", "v1.36.3");

        var found = await session.Ask(Verbs.FindRelease, wanted, CancellationToken.None);
        Publish("exchanged", Digest("exchanged"));

        Assert.Equal(new ReleasedFile("dl.k8s.io/release/v1.36.3/bin/linux/amd64/kubelet", Digest("new kubelet")), found);
        await Assert.ThrowsAsync<HostException>(
            () => session.Ask(Verbs.FetchPrograms, wanted with { Sha256 = found.Sha256 }, CancellationToken.None));
    }

    [Theory]
    [InlineData(".sha256", 1 << 20, "1 MiB")]
    [InlineData("", 512 << 20, "512 MiB")]
    public async Task File_of_a_mirror_that_is_too_large_is_refused_by_name(string ending, int limit, string shown)
    {
        Publish("new kubelet", Digest("new kubelet"));
        using (var file = File.OpenWrite(_machine.Files.Locate(Published + ending)))
        {
            file.SetLength(limit + 1);
        }

        var refused = await Assert.ThrowsAsync<HostException>(() => Fetch("kubelet", "v1.36.3"));

        Assert.StartsWith($"w0: {Published}{ending} is larger than the limit of {shown}: ", refused.Message, StringComparison.Ordinal);
        Assert.Empty(_machine.Tree(ProgramStore.Folder));
    }

    [Fact]
    public async Task Download_is_refused_by_the_length_that_its_server_declares()
    {
        using var server = new TcpListener(IPAddress.Loopback, 0);
        server.Start();
        Use($"http://{server.LocalEndpoint}", Digest("new kubelet"));

        var fetching = Fetch("kubelet", "v1.36.3");
        using var client = await server.AcceptSocketAsync();
        await client.ReceiveAsync(new byte[4096]);
        await client.SendAsync("HTTP/1.1 200 OK\r\nContent-Length: 536870913\r\n\r\n"u8.ToArray());
        client.Shutdown(SocketShutdown.Send);

        var refused = await Assert.ThrowsAsync<HostException>(() => fetching);
        Assert.Contains("/kubelet is larger than the limit of 512 MiB: ", refused.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("HTTP/1.1 200 OK\r\nContent-Length: 536870913\r\n\r\n")]
    [InlineData("HTTP/1.1 200 OK\r\nContent-Length: 0\r\n\r\n")]
    [InlineData("HTTP/1.1 401 No\r\nContent-Length: 0\r\n\r\n")]
    public async Task Password_of_a_mirror_is_in_no_message(string answer)
    {
        await using var server = new LoopbackReceiver { Answer = answer };
        Use($"http://anna:hunter2@127.0.0.1:{server.Port}");

        var refused = await Assert.ThrowsAsync<HostException>(() => Fetch("kubelet", "v1.36.3"));

        Assert.Contains($"{server.Url}/dl.k8s.io/", refused.Message, StringComparison.Ordinal);
        Assert.DoesNotContain("hunter2", refused.Message, StringComparison.Ordinal);
    }

    public void Dispose() => _machine.Dispose();

    private void Use(string mirror, string? kubelet = null) => _machine.Write(
        HostProfile.Path,
        new HostProfile("prod", "w0", "id of w0", [])
        {
            Mirror = mirror,
            Digests = kubelet is null ? null : new Dictionary<string, IReadOnlyDictionary<string, string>>
            {
                ["kubelet"] = new Dictionary<string, string> { ["v1.36.3"] = kubelet },
            },
        }.ToJson());

    private static string Digest(string content) => Convert.ToHexStringLower(SHA256.HashData(Encoding.ASCII.GetBytes(content)));

    private string Publish(string content, string checksum)
    {
        _machine.Write(Published, content);
        _machine.Write(Published + ".sha256", checksum);
        return Digest(content);
    }

    private async Task<string> Fetch(string name, string version)
    {
        await using var session = await _machine.Connect();
        return (await session.Ask(Verbs.FetchPrograms, new ReleasedProgram(name, version), CancellationToken.None))[0].Digest;
    }
}
