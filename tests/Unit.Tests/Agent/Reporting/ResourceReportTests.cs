using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Reporting;

namespace Daytwo.Unit.Tests.Agent.Reporting;

public sealed class ResourceReportTests : IDisposable
{
    private readonly DirectoryInfo _root = Directory.CreateTempSubdirectory("daytwo-resources-");

    public void Dispose() => _root.Delete(recursive: true);

    [Fact]
    public void Figures_come_from_the_kernel_and_those_that_it_lacks_are_absent()
    {
        var proc = _root.CreateSubdirectory("proc").FullName;
        File.WriteAllText(proc + "/stat", "cpu  1 2\ncpu0 1 2\ncpu11 1 2\nctxt 7\n");
        File.WriteAllText(proc + "/loadavg", "0.10 1.15 3.00 1/200 77\n");
        File.WriteAllText(proc + "/meminfo", "MemTotal:        2048 kB\nMemFree:  5 kB\n");

        var found = ResourceReport.Of(new MachineFiles(_root.FullName), ["haproxy"])!;

        Assert.Equal([2, 115, 2 << 20, null], new[] { found.Cpus, found.LoadHundredths, found.MemoryBytes, found.AvailableMemoryBytes });
        Assert.True(Assert.Single(found.Disks!) is { Folder: "/", SizeBytes: > 0 });
    }
}
