using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Procedures.Packages;
using RealPrograms = Daytwo.Tests.Support.RealPrograms.Programs;

namespace Daytwo.Unit.Tests.Machines.Packages;

/// <summary>The real unattended-upgrades and apt-get judge what Daytwo selects from generated archives.</summary>
[Trait("tier", "long")]
public sealed class UnattendedUpgradesTests
{
    private const int Archives = 200;

    private static readonly string Judge = Path.Combine(AppContext.BaseDirectory, "Machines", "Packages", "testdata", "unattended.py");

    [Fact]
    public async Task Daytwo_selects_at_least_as_much_and_leaves_out_only_what_apt_refuses()
    {
        var script = RealPrograms.Require("unattended-upgrade").Path;
        var (faults, byTimer, refused) = (new List<string>(), 0, 0);
        for (var seed = 0; seed < Archives; seed++)
        {
            using var archive = new PackageArchive("Debian");
            using var machine = new AptMachine(archive);
            new GeneratedArchive(seed).Fill(archive, machine);
            machine.Folder.Files.Write("/tools/lsb_release", "#!/bin/sh\n[ $1 = -c ] && echo stable || echo Debian\n", MachineFiles.Executable);
            await machine.Run("apt-get", "update");

            var selection = await Select(machine);
            var wanted = (await machine.Run("/usr/bin/python3", Judge, script)).Split('\n', StringSplitOptions.RemoveEmptyEntries);
            var found = wanted.Where(line => !IsMet(line.Split('='), selection.Changes, wanted)).Select(line => $"lacks {line}")
                .Concat(await WronglyLeftOut(machine, selection));

            faults.AddRange(found.Select(fault => $"seed {seed} {fault}"));
            (byTimer, refused) = (byTimer + wanted.Length, refused + selection.Left.Count(one => one.IsRefusedFix));
        }

        TestContext.Current.TestOutputHelper!.WriteLine($"unattended-upgrades chose {byTimer} versions, and apt refused {refused} fixes");
        Assert.True(faults.Count == 0, string.Join('\n', faults));
        Assert.InRange(byTimer, 3 * Archives, int.MaxValue);
        Assert.InRange(refused, Archives / 2, int.MaxValue);
    }

    /// <summary>A new dependency is named after its program. A newer version of that program may do without it.</summary>
    private static bool IsMet(string[] version, Dictionary<string, string> changes, string[] wanted)
    {
        if (version[0].Split('-') is [var program, _] && changes.TryGetValue(program, out var got) && !wanted.Contains($"{program}={got}"))
        {
            return true;
        }

        return string.CompareOrdinal(changes.GetValueOrDefault(version[0]), version[1]) >= 0;
    }

    /// <summary>Also sees that the installation, which knows only the versions, would come to the same.</summary>
    private static async Task<UpdateSelection> Select(AptMachine machine)
    {
        var (apt, none) = (machine.Machine.Packages!, new Dictionary<string, string>());
        await apt.Refresh(default);
        var atCheck = await UpdateChoice.Read(machine.Machine, none, default);
        var selection = await UpdateSelection.Make(apt, atCheck, none, onlyFixes: true, default);
        var atInstallation = await UpdateChoice.Read(machine.Machine, selection.Changes, default);
        var planned = await PackageUpdate.Plan(atInstallation, selection.Changes, default);
        Assert.Equal(selection.Changes, planned.Changes);
        return selection;
    }

    private static async Task<List<string>> WronglyLeftOut(AptMachine machine, UpdateSelection selection)
    {
        var choice = await UpdateChoice.Read(machine.Machine, new Dictionary<string, string>(), default);
        var faults = new List<string>();
        foreach (var left in selection.Left.Where(one => one.IsRefusedFix))
        {
            var asked = $"{left.Package}={choice.Newest(left.Package, onlyFixes: true)}";
            var said = await machine.Run([
                "sh", "-c", "apt-get --simulate --yes --no-remove install \"$@\" || echo REFUSED", "-",
                asked, .. selection.Changes.Select(one => $"{one.Key}={one.Value}")]);
            // apt-get knows nothing of the blacklist.
            var isExcluded = said.Split('\n').Any(line => line.Split(' ') is ["Inst", var name, ..] && choice.Settings.Excludes(name));
            if (!said.EndsWith("REFUSED", StringComparison.Ordinal) && !isExcluded)
            {
                faults.Add($"leaves out {asked}: {left.Reason}");
            }
            else if (!left.Reason.Contains("pkg", StringComparison.Ordinal))
            {
                faults.Add($"names no package as the reason for {asked}: {left.Reason}");
            }
        }

        return faults;
    }
}
