using System.Formats.Tar;
using System.IO.Compression;
using System.Security.Cryptography;
using Daytwo.Agent.Machines.Plugins;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Facts;
using Daytwo.AgentApi.Protocol;

namespace Daytwo.Unit.Tests.Machines.Plugins;

/// <summary>A worker whose plugins came with the distribution.</summary>
public sealed class CniPluginsTests : IDisposable
{
    private const string Folder = "/srv/releases/github.com/containernetworking/plugins/releases/download/v1.9.0/";
    private readonly TestMachine _machine = new("w0");

    public CniPluginsTests() =>
        _machine.Write(HostProfile.Path, new HostProfile("prod", "w0", "id of w0", []) { Mirror = "/srv/releases" }.ToJson());

    [Fact]
    public async Task Plugins_that_are_there_are_exchanged_and_no_others_added()
    {
        await Publish("#!/bin/sh\necho CNI plugin v1.9.0 >&2\n");

        await Upgrade();

        Assert.StartsWith("#!/bin/sh", _machine.Files.Read("/usr/lib/cni/bridge"), StringComparison.Ordinal);
        Assert.False(_machine.Files.Exists("/usr/lib/cni/vlan"));
        Assert.Equal("1.9.0", await new CniPlugins(_machine.Files).Version(CancellationToken.None));
    }

    [Fact]
    public async Task Plugins_that_do_not_run_here_change_nothing()
    {
        await Publish("#!/bin/sh\nexit 3\n");

        await Assert.ThrowsAsync<HostException>(Upgrade);

        Assert.Equal("", _machine.Files.Read("/usr/lib/cni/bridge"));
    }

    public void Dispose() => _machine.Dispose();

    private async Task Upgrade()
    {
        await using var session = await _machine.Connect();
        await session.Ask(Verbs.UpgradePlugins, "v1.9.0", CancellationToken.None);
    }

    private async Task Publish(string plugin)
    {
        const string name = "cni-plugins-linux-amd64-v1.9.0.tgz";
        var packed = new MemoryStream();
        await using (var gzip = new GZipStream(packed, CompressionLevel.Fastest, leaveOpen: true))
        await using (var tar = new TarWriter(gzip))
        {
            foreach (var entry in new[] { "./bridge", "./vlan" })
            {
                var content = new MemoryStream(System.Text.Encoding.ASCII.GetBytes(plugin));
                await tar.WriteEntryAsync(new PaxTarEntry(TarEntryType.RegularFile, entry) { DataStream = content });
            }
        }

        _machine.Write(Folder + name + ".sha256", $"{Convert.ToHexStringLower(SHA256.HashData(packed.ToArray()))}  {name}");
        await File.WriteAllBytesAsync(_machine.Files.Locate(Folder + name), packed.ToArray());
    }
}
