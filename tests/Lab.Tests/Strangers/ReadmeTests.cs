using Daytwo.LocalCluster.Processes;

namespace Daytwo.Lab.Tests.Strangers;

/// <summary>The two commands of the README, from a fresh clone on a computer that is not like ours.</summary>
[Collection(TestLab.OfTheirOwn), Trait("tier", "long")]
public sealed class ReadmeTests
{
    [Fact]
    public async Task With_downloads_the_official_programs_are_used()
    {
        TestLab.Require();
        await using var mirror = await ReleaseMirror.Start();
        await using var computer = await StrangersComputer.Create("online", mirror.Address);

        var demo = await computer.Run("./daytwo demo --once");
        var tests = await computer.Run("./test");

        Assert.All(
            ["etcd", "kube-apiserver", "versitygw"],
            name => Assert.Matches($@"{name} \((downloaded and checked|from the cache)\)", demo));
        Assert.DoesNotMatch("needs (etcd|kube|versitygw|containerd|ctr|helm)", tests);
        await AssertPassed(computer, tests);
    }

    [Fact]
    public async Task Without_downloads_old_programs_are_passed_over_by_name()
    {
        TestLab.Require();
        await using var computer = await StrangersComputer.Create("offline", $"http://127.0.0.1:{FreePort.Take()}");

        var demo = await computer.Run("./daytwo demo --once");
        var tests = await computer.Run("./test");

        Assert.Matches(@"etcd \(installed: .*/daytwo/debian/usr/bin/etcd\)", demo);
        Assert.Contains("needs kubectl: /usr/local/bin/kubectl is 1.20.", tests, StringComparison.Ordinal);
        await AssertPassed(computer, tests);
    }

    private static async Task AssertPassed(StrangersComputer computer, string tests)
    {
        // Fewer than a thousand of several thousand may be skipped.
        Assert.Matches(@"\n([5-9]\d{3}|\d{5}) passed, 0 failed, \d{1,3} skipped\n$", tests);
        Assert.DoesNotMatch(@"(?m)^\S+ +/usr/local/bin/", tests);
        Assert.Equal("", await computer.Run("git status --porcelain"));
    }
}
