using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Machines.Packages;
using Daytwo.Agent.Procedures.Packages;
using Daytwo.AgentApi.Packages;
using Daytwo.Unit.Tests.Machines.Support;
using RealPrograms = Daytwo.Tests.Support.RealPrograms.Programs;

namespace Daytwo.Unit.Tests.Machines.Packages;

/// <summary>Kernels come with a metapackage, as in Debian. The real apt and dpkg do the work.</summary>
public sealed class OldKernelsTests : IDisposable
{
    private const string Release = "/proc/sys/kernel/osrelease";

    private readonly PackageArchive _archive;
    private readonly AptMachine _machine;

    public OldKernelsTests()
    {
        RealPrograms.Require("apt-get");
        RealPrograms.Require("dpkg");
        _archive = new PackageArchive();
        _machine = new AptMachine(_archive);
        // apt would also protect kernels, by the release of the computer that runs the test.
        _machine.Folder.Write("/etc/apt/apt.conf.d/kernels", """APT::Protect-Kernels "false";""");
    }

    [Fact, Trait("tier", "long")]
    public async Task Machine_that_reboots_into_each_kernel_never_has_more_than_three()
    {
        await Has(1);
        for (var number = 2; number <= 6; number++)
        {
            Boot(number - 1);
            await Publish(number);
            await _machine.Install((await _machine.Find()).Packages);

            Assert.Equal(string.Join(' ', Enumerable.Range(1, number).TakeLast(3)), await Kernels());
        }
    }

    [Theory]
    [InlineData("", "2 3 11")]
    [InlineData("ran 9 before", "3 9 11")]
    [InlineData("apt-mark hold linux-image-7.0-1-test", "1 2 3 11")]
    [InlineData("apt-mark manual linux-image-7.0-9-test", "2 3 9 11")]
    [InlineData("is switched off", "1 2 3 9 10 11")]
    public async Task Running_kernel_stays_among_the_old_with_its_predecessor_and_the_newest(string circumstance, string expected)
    {
        await Has(1, 2, 3, 9, 10, 11);
        if (circumstance == "ran 9 before")
        {
            Boot(9);
            new KernelHistory(_machine.Folder.Files).Note();
        }
        else if (circumstance == "is switched off")
        {
            _machine.Folder.Write("/etc/apt/apt.conf.d/50own", """Unattended-Upgrade::Remove-Unused-Kernel-Packages "false";""");
        }
        else if (circumstance != "")
        {
            await _machine.Run(circumstance.Split(' '));
        }

        Boot(3);
        await _machine.Install((await _machine.Find()).Packages);

        Assert.Equal(expected, await Kernels());
        Assert.False((await _machine.Find()).IsOutdated);
    }

    [Fact]
    public async Task Kernel_stays_if_anything_else_would_go_with_it()
    {
        await Has(1, 2, 3, 4);
        await Depends("driver", "Depends: linux-image-7.0-1-test");
        await Depends("linux-headers-7.0-2", "");
        await Depends("linux-headers-7.0-3", "");
        await Depends("unneeded", "");
        Boot(4);

        var found = await _machine.Find();
        await _machine.Install(found.Packages);

        Assert.Equal(
            "driver=1 linux-headers-7.0-3=1 linux-image-7.0-1-test=1 linux-image-7.0-3-test=1 linux-image-7.0-4-test=1 linux-image-test=4 unneeded=1",
            await _machine.Versions());
        Assert.Equal("leaves out the removal of kernel 7.0-1-test (removing it would also change driver)", found.Note);

        async Task Depends(string name, string fields)
        {
            await _machine.Run("dpkg", "--install", await _archive.Add(name, "1", "stable", fields));
            await _machine.Run("apt-mark", "auto", name);
        }
    }

    /// <summary>Here a stand-in answers for apt, which calls every kernel unneeded.</summary>
    [Theory]
    [InlineData("1-a 2-a 3-a 4-a", "4-a", "", "", "image-1-a headers-1 image-2-a headers-2", "")]
    [InlineData("1-a 2-a 3-a", "", "", "", "", ""), InlineData("1-a 2-a", "9-a", "", "", "", "")]
    [InlineData("1-a 2-a 3-a", "1-a", "", "", "image-2-a headers-2", "")]
    [InlineData("10-a 11-a 8-a 9-a", "11-a", "", "", "image-8-a headers-8 image-9-a headers-9", "")]
    [InlineData("1-a 2-a 2-b 3-a", "3-a", "", "", "image-1-a headers-1", "")]
    [InlineData("1-a 2-a 3-a 4-a", "4-a", "autoremove", "E: locked", "", "7.0-1-a|7.0-2-a")]
    [InlineData("1-a 2-a 3-a 4-a", "4-a", "--simulate -- linux-image-7.0-1-a", "E: locked", "image-2-a headers-2", "locked")]
    [InlineData("1-a 2-a 3-a 4-a", "4-a", " remove ", "Inst other (1 stable)", "", "7.0-1-a|7.0-2-a")]
    public async Task Kernel_goes_only_with_its_own_packages_and_if_apt_agrees(
        string installed, string running, string command, string answer, string removed, string refusals)
    {
        string[] images = [.. installed.Split(' ').Select(release => "linux-image-7.0-" + release)];
        string[] headers = [.. installed.Split(' ').Select(release => "linux-headers-7.0-" + release[..^2]).Distinct()];
        using var machine = new HandBuiltMachine();
        machine.Write(Release, running == "" ? "" : "7.0-" + running);
        machine.Write(DpkgDatabase.Status, string.Concat(images.Select(name => $"Package: {name}\nStatus: install ok installed\n\n")));
        machine.Machine = machine.Machine with { Packages = new Apt(machine.Files, machine.Services, machine.Machine.Time) };
        machine.Programs.Answer = asked => asked.Split(' ') switch
        {
            _ when command != "" && asked.Contains(command, StringComparison.Ordinal) =>
                answer[0] == 'E' ? (100, "", answer) : (0, answer, ""),
            ["dpkg", "--compare-versions", "--", var one, "lt", var other] => (Rank(one) < Rank(other) ? 0 : 1, "", ""),
            [.., "autoremove", _] => (0, string.Concat(images.Concat(headers).Append("tool-7.0-1").Select(name => $"Remv {name}\n")), ""),
            _ => (0, "", ""),
        };

        var choice = await UpdateChoice.Read(machine.Machine, new Dictionary<string, string>(), default);
        var found = await OldKernels.Find(machine.Machine, choice, default);

        Assert.Equal(removed, string.Join(' ', found.Packages.Select(name => name[6..].Replace("7.0-", "", StringComparison.Ordinal))));
        Findings.Name(refusals, found.Refusals);

        static int Rank(string release) => release == "" ? 0 : (release.Length * 10000) + (release[^3] * 200) + release[^1];
    }

    /// <summary>Each kernel has 1 MiB.</summary>
    [Theory]
    [InlineData(2, 2 << 20, null)]
    [InlineData(2, 1 << 19, "the updates need about 2 MiB in /boot, and 0 MiB are free: make room")]
    [InlineData(3, 1 << 19, null)]
    public async Task Check_refuses_a_kernel_that_does_not_fit_even_after_the_old_ones_have_gone(int kernels, long free, string? refusal)
    {
        await Has([.. Enumerable.Range(1, kernels)]);
        Boot(kernels);
        await Publish(kernels + 1);
        var files = new MachineFiles(_machine.Folder.Files.Locate(""))
        {
            MeasureDisk = path => path.EndsWith("/boot", StringComparison.Ordinal) ? new(free, 4 << 20, null) : _machine.Folder.Disk,
        };
        var update = new PackageUpdate(_machine.Machine with { Files = files });

        var failure = await Record.ExceptionAsync(() => update.Find(new UpdateSearch(true, new Dictionary<string, string>()), default));

        Assert.Equal(refusal, failure?.Message[..(refusal?.Length ?? ^0)]);
    }

    [Fact]
    public async Task Update_is_refused_unchanged_when_the_disk_has_run_full_since_the_check()
    {
        await Has(1);
        await Publish(2);
        var found = await _machine.Find();
        _machine.Folder.Disk = _machine.Folder.Disk with { FreeBytes = 10 << 20 };

        var installed = await _machine.Install(found.Packages);

        Assert.Equal(("1", true), (await Kernels(), installed.NeedsCheck));
        Assert.Contains("/var, and 10 MiB are free", installed.Refusal, StringComparison.Ordinal);
    }

    public void Dispose()
    {
        _machine.Dispose();
        _archive.Dispose();
    }

    private void Boot(int number) => _machine.Folder.Write(Release, $"7.0-{number}-test\n");

    private async Task<string[]> Publish(int number) =>
    [
        await _archive.Add($"linux-image-7.0-{number}-test", "1", files: ($"/boot/vmlinuz-7.0-{number}-test", new string('k', 1 << 20))),
        await _archive.Add("linux-image-test", $"{number}", fields: $"Depends: linux-image-7.0-{number}-test"),
    ];

    private async Task Has(params int[] numbers)
    {
        foreach (var number in numbers)
        {
            await _machine.Run(["dpkg", "--install", .. await Publish(number)]);
        }

        await _machine.Run(["apt-mark", "auto", .. numbers.Select(number => $"linux-image-7.0-{number}-test")]);
    }

    /// <summary>As /boot has them.</summary>
    private Task<string> Kernels() => _machine.Run("sh", "-c", "ls \"$0\" | cut -d- -f3 | sort -n | xargs", _machine.Folder.Files.Locate("/boot"));
}
