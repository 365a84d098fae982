using Daytwo.Cli;
using Daytwo.Cli.Install;
using Daytwo.Install;
using Daytwo.LocalCluster;

namespace Daytwo.Unit.Tests.Cli.Install;

public sealed class KeyFolderTests
{
    [Theory]
    [InlineData("", "holds another key than the Secret prod")]
    [InlineData("prod.key", "that is a file; name a folder")]
    public void Place_that_cannot_take_the_keys_is_refused(string place, string message)
    {
        using var folder = new ScratchFolder();
        File.WriteAllText(Path.Combine(folder.Path, "prod.key"), "an older key");
        var key = new BackupKey(Secret: "prod", Id: null, Data: [1]);

        var refused = Assert.Throws<CliException>(() => new KeyFolder(Path.Combine(folder.Path, place)).Check([key]));

        Assert.Contains(message, refused.Message, StringComparison.Ordinal);
    }
}
