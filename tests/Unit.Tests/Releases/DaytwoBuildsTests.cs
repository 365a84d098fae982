using Daytwo.Releases;

namespace Daytwo.Unit.Tests.Releases;

public sealed class DaytwoBuildsTests
{
    [Fact]
    public void Build_for_the_other_architecture_is_found_where_the_message_says_to_put_it()
    {
        var folder = Directory.CreateTempSubdirectory("daytwo-builds-");
        var other = Architectures.All.Single(architecture => architecture != Architectures.Own);
        var (program, place) = (folder.FullName + "/daytwo", folder.CreateSubdirectory("daytwo-" + other.Runtime()).FullName);
        var alone = new DaytwoBuilds(program);
        File.WriteAllText(place + "/daytwo", "");
        var both = new DaytwoBuilds(program);
        folder.Delete(recursive: true);

        Assert.Equal([program], alone.Present.Values);
        Assert.Contains($"into {place},", alone.Missing(other), StringComparison.Ordinal);
        Assert.Equal(place + "/daytwo", both.Present[other]);
    }
}
