using System.Text;
using Daytwo.Cli.CommandLine;
using Daytwo.Cli.Kits;
using Daytwo.Storage;

namespace Daytwo.Unit.Tests.Cli.Kits;

/// <summary>A kit lies in a drawer for years. The files in testdata are as 'backup setup' wrote them for a lab.</summary>
public sealed class StoredKitTests
{
    [Fact]
    public async Task Kit_of_format_1_opens_its_sealed_copy()
    {
        var folder = Path.Combine(AppContext.BaseDirectory, "Cli", "Kits", "testdata", "format-1");
        var kit = Kit.Find(folder + "/kit")!;
        await using var store = ObjectStores.Open(DirectoryAddress.Of(folder + "/store"));

        var stored = await StoredCopies.Read(kit, store, "lb", TestContext.Current.CancellationToken);
        var copy = new CopyChoice(kit, stored, new DateTimeOffset(2030, 1, 1, 0, 0, 0, TimeSpan.Zero)).Choose(null);

        using var key = kit.BackupKey();
        var configuration = copy.Saved.Files.Single(file => file.Path == "/etc/haproxy/haproxy.cfg");
        Assert.Contains("10.240.0.10:6443", Encoding.UTF8.GetString(configuration.Content!), StringComparison.Ordinal);
        Assert.Equal(("s3://backups/prod", "lab", true), (kit.Store.Address.ToString(), kit.Store.Region, kit.Store.PathStyle));
        Assert.True(SpecOption.Read(kit.Folder).Adopted);
    }
}
