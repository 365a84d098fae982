using Daytwo.Agent.Machines.Packages;
using Daytwo.Agent.Procedures.Facts;
using Daytwo.Agent.Procedures.Packages;
using Daytwo.Agent.Procedures.Services;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Facts;
using Daytwo.AgentApi.Packages;
using Daytwo.Tests.Support.Receiving;
using RealPrograms = Daytwo.Tests.Support.RealPrograms.Programs;

namespace Daytwo.Unit.Tests.Machines.Packages;

/// <summary>The real apt and dpkg do the work, and dpkg says what came of it.</summary>
public sealed class PackageUpdateTests : IDisposable
{
    private readonly PackageArchive _archive;
    private readonly AptMachine _machine;

    public PackageUpdateTests()
    {
        RealPrograms.Require("apt-get");
        RealPrograms.Require("dpkg");
        _archive = new PackageArchive();
        _machine = new AptMachine(_archive);
    }

    [Theory]
    [InlineData(true, "editor=1 helper=1 ssl=2")]
    [InlineData(false, "editor=2 ssl=3")]
    public async Task Updates_come_with_new_dependencies_and_a_second_run_finds_none(bool onlySecurity, string expected)
    {
        await Has("ssl", "editor");
        await _machine.Run("apt-mark", "auto", "ssl");
        await _archive.Add("ssl", "2", fields: "Depends: helper\nRecommends: game");
        foreach (var (name, version) in new[] { ("ssl", "3"), ("editor", "2"), ("helper", "1"), ("game", "1") })
        {
            await _archive.Add(name, version, "stable");
        }

        var found = await _machine.Find(onlySecurity);
        Assert.Equal("editor=1 ssl=1", await _machine.Versions());
        Assert.Null((await _machine.Install(found.Packages)).Refusal);

        Assert.Equal(expected, await _machine.Versions());
        Assert.False((await _machine.Find(onlySecurity)).IsOutdated);
        Assert.Equal("editor", await _machine.Run("apt-mark", "showmanual"));
    }

    [Fact]
    public async Task What_is_excluded_from_unattended_upgrades_stays()
    {
        await Has("nvidia-driver", "libnvidia-x");
        _machine.Folder.Write("/etc/apt/apt.conf.d/50own", """Unattended-Upgrade::Package-Blacklist { "nvidia-"; "lib$"; };""");
        await _archive.Add("nvidia-driver", "2");
        await _archive.Add("libnvidia-x", "2");

        await _machine.Install((await _machine.Find()).Packages);

        Assert.Equal("libnvidia-x=2 nvidia-driver=1", await _machine.Versions());
    }

    [Fact]
    public async Task Machine_does_not_reboot_while_its_owner_installs()
    {
        var gate = _machine.Folder.Files.Locate("/installing");
        await Has("ssl");
        await _archive.Add("ssl", "2");
        await _machine.Run("apt-get", "update");
        _machine.Folder.Write("/proc/sys/kernel/random/boot_id", "first\n");
        var installing = _machine.Run(
            "apt-get", "install", "ssl", $"-oDPkg::Pre-Invoke::=touch {gate}; while [ -e {gate} ]; do sleep 0.1; done");
        while (!File.Exists(gate) && !installing.IsCompleted)
        {
            await Task.Delay(50, TestContext.Current.CancellationToken);
        }

        var refusal = await Record.ExceptionAsync(() => new MachineReboot(_machine.Machine).Run("first", default));
        File.Delete(gate);
        await installing;

        Assert.StartsWith("packages are being installed", refusal?.Message, StringComparison.Ordinal);
        Assert.Empty(_machine.Folder.Services.Started);
    }

    [Fact]
    public async Task What_cannot_be_updated_is_named_and_keeps_nothing_else_back()
    {
        await Has("fine", "greedy", "held", "kubelet", "needy", "pinned", "pulls");
        await _machine.Run("apt-mark", "hold", "held");
        _machine.Folder.Write("/etc/apt/preferences", "Package: pinned\nPin: version 1\nPin-Priority: 1001\n");
        foreach (var name in "fine held kubelet pinned".Split(' '))
        {
            await _archive.Add(name, "2");
        }

        await _archive.Add("greedy", "2", fields: "Conflicts: pinned");
        await _archive.Add("needy", "2", fields: "Depends: held (>= 2)");
        await _archive.Add("pulls", "2", fields: "Depends: kubelet (>= 2)");

        var found = await _machine.Find();
        await _machine.Install(found.Packages);

        Assert.Equal("fine=2 greedy=1 held=1 kubelet=1 needy=1 pinned=1 pulls=1", await _machine.Versions());
        Assert.Equal(
            "leaves out greedy (The following packages will be REMOVED: pinned), held (held), kubelet (part of the cluster), "
            + "needy (needy : Depends: held (>= 2) but 1 is to be installed), pinned (pinned), "
            + "pulls (pulls : Depends: kubelet (>= 2) but 1 is to be installed)",
            found.Note);
    }

    [Fact]
    public async Task Refused_fix_is_a_trouble_until_its_package_is_changed_or_held()
    {
        await Has("editor", "first", "second");
        await _archive.Add("editor", "2", "stable", "Depends: nothing");
        await _archive.Add("first", "2", fields: "Depends: nothing");
        await _archive.Add("second", "2", fields: "Depends: nothing");

        await _machine.Find(onlySecurity: false);
        var before = PackageTroubles.Read(_machine.Machine).MissingFixes;
        await _machine.Run("apt-mark", "hold", "first");
        await _machine.Run("dpkg", "--install", await _archive.Add("second", "3"));

        Assert.Equal(
            ["first (first : Depends: nothing but it is not installable)", "second (second : Depends: nothing but it is not installable)"], before);
        Assert.Empty(PackageTroubles.Read(_machine.Machine).MissingFixes);
    }

    [Fact]
    public async Task Fixes_that_belong_together_come_although_newer_versions_exist()
    {
        await Has("blocked", "libapp", "tool");
        await _machine.Run("dpkg", "--install", await _archive.Add("app", "1", "stable", "Depends: libapp (= 1)"));
        await _archive.Add("blocked", "2", fields: "Depends: nothing");
        foreach (var (version, suite) in new[] { ("2", "stable-security"), ("3", "stable-updates") })
        {
            await _archive.Add("app", version, suite, $"Depends: libapp (= {version})");
            await _archive.Add("libapp", version, suite);
            await _archive.Add("tool", version, suite, $"Depends: toolcore (= {version})");
            await _archive.Add("toolcore", version, suite);
        }

        await _machine.Install((await _machine.Find()).Packages);

        Assert.Equal("app=2 blocked=1 libapp=2 tool=2 toolcore=2", await _machine.Versions());
    }

    [Theory]
    [InlineData("", "curl=2 zone=1")]
    [InlineData("""Unattended-Upgrade::Origins-Pattern { "o=Debian, codename=${distro_codename}-up*"; };""", "curl=1 zone=2")]
    [InlineData("""Unattended-Upgrade::Allowed-Origins { "${distro_id}:stable"; "Debian stable-updates"; };""", "curl=2 zone=2")]
    public async Task Security_includes_the_sources_of_unattended_upgrades(string settings, string expected)
    {
        using var debian = new PackageArchive("Debian");
        using var machine = new AptMachine(debian);
        await machine.Run("dpkg", "--install", await debian.Add("curl", "1", "stable"), await debian.Add("zone", "1", "stable"));
        await debian.Add("curl", "2", "stable");
        await debian.Add("zone", "2", "stable-updates");
        machine.Folder.Write("/etc/apt/apt.conf.d/50own", settings);

        await machine.Install((await machine.Find()).Packages);

        Assert.Equal(expected, await machine.Versions());
    }

    [Theory]
    [InlineData("ssl", "0.9"), InlineData("ssl", "2-"), InlineData("ssl-", "1"), InlineData("game", "1"), InlineData("ssl", "3")]
    [InlineData("-oDPkg::Pre-Invoke::", "false"), InlineData("./game", "1"), InlineData("s.*", "2"), InlineData("ssl", "2 game")]
    public async Task Order_gets_no_other_package_and_no_lower_or_pinned_version(string name, string version)
    {
        await Has("ssl");
        _machine.Folder.Write("/etc/apt/preferences", "Package: ssl\nPin: version 3\nPin-Priority: 1\n");
        await _archive.Add("ssl", version == "3" ? "3" : "0.9", "stable");
        await _archive.Add("ssl", "2");
        await _archive.Add("game", "1");
        var system = (await _machine.Find()).Packages.Keys.Single().Split('/')[0];

        await _machine.Install(new Dictionary<string, string> { [$"{system}/{name}"] = version });

        Assert.Equal("ssl=1", await _machine.Versions());
    }

    [Theory]
    [InlineData("ssl"), InlineData("helper")]
    public async Task Run_keeps_its_versions_when_the_archive_moves_on_and_apts_daily_job_runs(string moved)
    {
        var found = await FindAndMoveOn(moved);
        await _machine.Run("sh", "-c", "apt-get update && apt-get clean");

        await _machine.Install(found.Packages);

        Assert.Equal("helper=1 ssl=2", await _machine.Versions());
    }

    [Theory]
    [InlineData("ssl", "all machines get ssl 2 in this run, but the sources and pins of this one offer 3")]
    [InlineData("helper", "the updates need helper 3 now")]
    public async Task Version_that_is_gone_anyway_asks_for_a_new_check(string moved, string refusal)
    {
        var found = await FindAndMoveOn(moved);
        _machine.Folder.Files.DeleteFolder(Apt.Folder);

        var installed = await _machine.Install(found.Packages);

        Assert.Equal(("ssl=1", true), (await _machine.Versions(), installed.NeedsCheck));
        Assert.StartsWith(refusal, installed.Refusal, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Source_that_is_unsigned_or_unreachable_is_not_taken_for_up_to_date()
    {
        using var careful = new AptMachine(_archive, trust: "");
        await using var broken = new LoopbackReceiver { Answer = LoopbackReceiver.Http(503, "", "Connection: close\r\n") };
        _machine.Folder.Write("/etc/apt/apt.conf.d/direct", """Acquire::http::Proxy "DIRECT";""");
        _machine.Folder.Write("/etc/apt/sources.list", $"deb {broken.Url} stable main\n");

        Assert.Contains("is not signed", (await Assert.ThrowsAsync<HostException>(() => careful.Find())).Message, StringComparison.Ordinal);
        Assert.Contains("503", (await Assert.ThrowsAsync<HostException>(() => _machine.Find())).Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Security_needs_a_source_for_it_even_an_empty_one()
    {
        await Has("ssl");
        Assert.False((await _machine.Find()).IsOutdated);

        _machine.Folder.Write("/etc/apt/sources.list", $"deb [trusted=yes] copy:{_archive.Folder} stable main\n");
        Assert.Contains("never get an update", (await Assert.ThrowsAsync<HostException>(() => _machine.Find())).Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("ssl", "preinst"), InlineData("ssl", "postinst"), InlineData("helper", "preinst"), InlineData("helper", "postinst")]
    public async Task Work_of_a_killed_dpkg_is_finished(string package, string script)
    {
        await Has("editor", "ssl");
        (string, string) dies = ($"/DEBIAN/{script}", "#!/bin/sh\nif mkdir \"$DPKG_ROOT/once\"; then kill -KILL $PPID; fi\n");
        await _archive.Add("editor", "2", fields: "Depends: ssl (= 2)");
        await _archive.Add("ssl", "2", fields: "Depends: helper", files: package == "ssl" ? [dies] : []);
        await _archive.Add("helper", "1", files: package == "helper" ? [dies] : []);
        var found = await _machine.Find();
        await Assert.ThrowsAsync<HostException>(() => _machine.Install(found.Packages));

        Assert.True((await _machine.Find()).IsOutdated);
        Assert.Null((await _machine.Install(found.Packages)).Refusal);

        Assert.Equal(("editor=2 helper=1 ssl=2", ""), (await _machine.Versions(), await _machine.Run("dpkg", "--audit")));
        Assert.True(_machine.Folder.Files.Exists("/run/reboot-required"));
    }

    [Fact]
    public async Task Package_whose_script_fails_is_an_error_until_its_fix_comes()
    {
        await Has("ssl");
        const string Script = "#!/bin/sh\necho Generating; echo 'gzip: No space left on device'; seq 30; exit 7\n";
        await _archive.Add("ssl", "2", files: ("/DEBIAN/postinst", Script));
        var failure = await Assert.ThrowsAsync<HostException>(async () => await _machine.Install((await _machine.Find()).Packages));
        var reboot = await Assert.ThrowsAsync<HostException>(() => new MachineReboot(_machine.Machine).Run("", default));
        Assert.StartsWith("dpkg has not finished ssl, so the machine might not boot", reboot.Message, StringComparison.Ordinal);
        Assert.Equal(["ssl"], (await new FactsReader(_machine.Machine).Read(default)).UnfinishedPackages);
        await _archive.Add("ssl", "3");

        await _machine.Install((await _machine.Find()).Packages);

        Assert.Matches("packages.log: gzip: No space left on device; .* exit status 7$", failure.Message);
        Assert.Empty((await new FactsReader(_machine.Machine).Read(default)).UnfinishedPackages);
        Assert.Equal("ssl=3", await _machine.Versions());
    }

    [Fact]
    public async Task Edited_configuration_stays_and_is_named()
    {
        await _machine.Run("dpkg", "--install", await Publish("1"));
        _machine.Folder.Write("/etc/proxy.cfg", "mine");
        await Publish("2");

        var installed = await _machine.Install((await _machine.Find()).Packages);

        Assert.Equal(("proxy=2", "mine"), (await _machine.Versions(), _machine.Folder.Files.Read("/etc/proxy.cfg")));
        Assert.EndsWith(": /etc/proxy.cfg", installed.Note, StringComparison.Ordinal);

        Task<string> Publish(string version) =>
            _archive.Add("proxy", version, files: [("/etc/proxy.cfg", version), ("/DEBIAN/conffiles", "/etc/proxy.cfg\n")]);
    }

    [Fact]
    public async Task Machine_that_etcd_needs_is_neither_updated_nor_rebooted()
    {
        await Has("ssl");
        await _archive.Add("ssl", "2");
        _machine.Folder.Write(HostProfile.Path, new HostProfile("prod", "c0", "id", [new("etcd", "etcd.service", [])]).ToJson());
        _machine.Folder.Services.Objections = _ => "etcd would lose its quorum";

        var installed = await _machine.Install((await _machine.Find()).Packages);
        var reboot = await Assert.ThrowsAsync<HostException>(() => new MachineReboot(_machine.Machine).Run("", default));

        Assert.All([installed.Refusal, reboot.Message], text => Assert.Contains("would lose its quorum", text, StringComparison.Ordinal));
        Assert.Equal(("ssl=1", 0), (await _machine.Versions(), _machine.Folder.Services.Started.Count));
    }

    /// <summary>Epochs, tildes and revisions, in both suites, some below the installed one.</summary>
    [Fact]
    public async Task All_updates_are_those_that_apt_itself_chooses()
    {
        var random = new Random(52);
        using var judge = new AptMachine(_archive);
        var installed = new List<string>();
        for (var package = 0; package < 30; package++)
        {
            var name = $"lib{package}{Any("", "++", ".1-a")}";
            var versions = Enumerable.Range(0, 30).Select(_ => $"{Any("", "", "1:")}{Any("2", "9", "10")}{Any("", "~rc1", "+dfsg")}{Any("", "-1")}");
            string[] three = [.. versions.Distinct().Take(3)];
            installed.Add(await _archive.Add(name, three[0]));
            await _archive.Add(name, three[1]);
            await _archive.Add(name, three[2], "stable");
        }

        await Task.WhenAll(new[] { _machine, judge }.Select(machine => machine.Run(["dpkg", "--install", .. installed])));
        await judge.Run("sh", "-c", "apt-get update && apt-get --yes upgrade");
        var found = await _machine.Find(onlySecurity: false);
        await _machine.Install(found.Packages);

        Assert.InRange(found.Packages.Count, 10, 29);
        Assert.Equal(await judge.Versions(), await _machine.Versions());

        string Any(params string[] words) => words[random.Next(words.Length)];
    }

    [Fact]
    public async Task Timer_is_overruled_and_comes_back_as_its_owner_had_set_it()
    {
        var timer = new UpdateTimer(_machine.Machine);
        _machine.Folder.Write("/usr/bin/unattended-upgrade", "");
        await _machine.Folder.Services.Restart("apt-daily-upgrade.timer", default);
        Assert.False(await timer.IsOn(default));
        _machine.Folder.Write("/etc/apt/apt.conf.d/99unattended", """APT::Periodic::Unattended-Upgrade "1";""");

        timer.Suspend();
        Assert.False(await timer.IsOn(default));
        timer.Resume();
        Assert.True(await timer.IsOn(default));
    }

    public void Dispose()
    {
        _machine.Dispose();
        _archive.Dispose();
    }

    private async Task<FoundUpdates> FindAndMoveOn(string moved)
    {
        await Has("ssl");
        string[] files = [await _archive.Add("ssl", "2", fields: "Depends: helper"), await _archive.Add("helper", "1")];
        var found = await _machine.Find();
        await _archive.Add(moved, "3");
        Array.ForEach(files, File.Delete);
        return found;
    }

    private async Task Has(params string[] packages)
    {
        foreach (var name in packages)
        {
            await _machine.Run("dpkg", "--install", await _archive.Add(name, "1", "stable"));
        }
    }
}
