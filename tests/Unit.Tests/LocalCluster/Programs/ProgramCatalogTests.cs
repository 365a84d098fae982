using Daytwo.Downloads;
using Daytwo.LocalCluster;
using Daytwo.Releases;

namespace Daytwo.Unit.Tests.LocalCluster.Programs;

public sealed class ProgramCatalogTests : IDisposable
{
    private readonly ScratchFolder _folder = new();

    [Fact]
    public void Find_in_assets_cache_and_path_prefers_assets()
    {
        Place("assets/etcd/etcd");
        Place("cache/etcd/etcd");
        Place("path/etcd");

        Assert.Equal(ProgramOrigin.Assets, Catalog().Find("etcd")!.Origin);
    }

    [Fact]
    public void Find_in_path_alone_says_installed()
    {
        Place("path/etcd", "etcd Version: 3.4.23");

        Assert.Equal(ProgramOrigin.Installed, Catalog().Find("etcd")!.Origin);
    }

    [Fact]
    public void Find_passes_over_a_stored_program_that_is_too_old()
    {
        Place("assets/etcd/etcd", "etcd Version: 3.3.25");
        Place("path/etcd", "etcd Version: 3.4.23");

        Assert.Equal(ProgramOrigin.Installed, Catalog().Find("etcd")!.Origin);
    }

    [Fact]
    public void Program_that_says_more_than_a_pipe_holds_tells_its_version()
    {
        Place("path/etcd", "etcd Version: 3.4.23\n" + new string('x', 1 << 20));

        Assert.NotNull(Catalog().Find("etcd"));
    }

    [Fact]
    public void Binary_that_is_cut_off_anywhere_is_passed_over_by_name()
    {
        var whole = File.ReadAllBytes("/bin/sh");
        var random = new Random(78);
        var file = Path.Combine(Directory.CreateDirectory(At("cache/etcd-v3.6.16")).FullName, "etcd");
        foreach (var length in Enumerable.Range(0, 50).Select(_ => random.Next(64, whole.Length)).Append(0))
        {
            File.WriteAllBytes(file, whole[..length]);

            Assert.Equal([$"{file} is cut off after {length} bytes"], Catalog().LookUp("etcd", "v3.6.16").PassedOver);
            Assert.Null(Catalog().Find("etcd"));
            Assert.Null(Catalog().FindVersion("etcd", null));
        }

        File.WriteAllBytes(file, whole);
        Assert.NotNull(Catalog().FindVersion("etcd", "v3.6.16"));
    }

    [Fact]
    public void Program_without_the_right_to_run_is_good_only_for_machines()
    {
        File.WriteAllText(Path.Combine(Directory.CreateDirectory(At("assets")).FullName, "etcd"), "#!/bin/sh\n");

        Assert.Contains("chmod +x", Assert.Single(Catalog().LookUpToRun("etcd").PassedOver), StringComparison.Ordinal);
        Assert.NotNull(Catalog().FindVersion("etcd", "v3.6.16"));
    }

    [Fact]
    public void Find_of_another_release_ignores_what_is_installed()
    {
        Place("path/etcd");

        Assert.Null(Catalog().Find("etcd", "etcd-v3.5"));
    }

    [Fact]
    public void Find_in_a_flat_assets_folder_finds_the_program()
    {
        Place("assets/kube-apiserver");

        Assert.EndsWith("assets/kube-apiserver", Catalog().Find("kube-apiserver")!.Path, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("etcd", "etcd Version: 3.3.25", "is 3.3.25, and 3.4 or later is needed")]
    [InlineData("kubectl", "Client Version: version.Info{Major:1, Minor:20, GitVersion:v1.20.2}", "is 1.20.2, and 1.32 or later is needed")]
    [InlineData("etcd", "flag provided but not defined", "does not tell its version, and 3.4 or later is needed")]
    public void Program_on_the_path_that_is_too_old_is_passed_over_by_name(string name, string answer, string reason)
    {
        Place("path/" + name, answer);

        Assert.Null(Catalog().Find(name));
        Assert.Equal([$"{At("path/" + name)} {reason}"], Catalog().Installed(name).PassedOver);

        Place("later/" + name, "99.0.0");
        Assert.Equal(At("later/" + name), Catalog().Find(name)!.Path);
    }

    /// <summary>Copies of random versions lie in random folders. The judge is the list of what was put where.</summary>
    [Fact]
    public void Machines_get_the_wanted_version_wherever_copies_lie_and_never_from_the_path()
    {
        var random = new Random(78);
        (string Name, string Prefix, string Plain, string[] Versions)[] programs =
        [
            ("etcdutl", "etcd-", "etcd", ["v3.6.16", "v3.6.15", "v3.5.35"]), ("ctr", "containerd-", "node", ["v2.4.2", "v2.2.1"]),
            ("kubelet", "", "", ["v1.36.3", "v1.36.2", "v1.35.4"]),
        ];
        for (var round = 0; round < 60; round++)
        {
            var (name, prefix, plain, versions) = programs[round % programs.Length];
            var (root, wanted) = ($"{round}/", random.GetItems(versions, 1)[0]);
            var stored = new Dictionary<string, string>();
            foreach (var version in random.GetItems(versions, random.Next(4)))
            {
                var folder = random.GetItems([prefix + version, prefix + version[..version.LastIndexOf('.')], plain, ""], 1)[0];
                var file = Path.Combine(root, random.GetItems(["assets", "cache"], 1)[0], folder, name);
                Place(file, stored[file] = version);
            }

            Place($"{root}path/{name}", wanted);
            var catalog = new ProgramCatalog(At(root + "assets"), At(root + "cache"), At(root + "path"));

            var found = catalog.FindVersion(name, wanted);

            Assert.Equal(stored.ContainsValue(wanted), found is not null);
            Assert.True(found is null || stored[Path.GetRelativePath(_folder.Path, found.Path)] == wanted, $"round {round}: {found?.Path}");
            Assert.Equal(stored.Values.Distinct().Order(), catalog.StoredVersions(name).Select(version => $"v{version}").Order());
        }
    }

    [Fact]
    public void Copy_for_another_architecture_counts_in_assets_but_not_under_a_plain_name_in_the_cache()
    {
        var other = Architectures.All.Single(architecture => architecture != Architectures.Own);
        Place($"cache/{other.Name()}/etcd/etcd");
        Assert.Null(Catalog().ForArchitecture(other).FindVersion("etcd", "v3.6.16"));

        Place($"assets/{other.Name()}/etcd/etcd");
        Assert.NotNull(Catalog().ForArchitecture(other).FindVersion("etcd", "v3.6.16"));
    }

    [Theory]
    [InlineData("assets/etcd", "3.5.9", true), InlineData("assets/etcd", "3.3.25", false)]
    [InlineData("cache/etcd/etcd", "3.6.16", true), InlineData("cache/etcd/etcd", "3.5.9", false)]
    public void Demo_runs_what_the_user_chose_if_it_is_new_enough_and_else_the_default(string file, string version, bool isRun)
    {
        Place(file, version);

        Assert.Equal(isRun, Catalog().LookUpToRun("etcd").Found is not null);
    }

    [Fact]
    public void Only_folders_of_Kubernetes_are_releases()
    {
        Place("cache/v1.36.3/kubelet");
        Place("cache/versitygw-v1.8.0/versitygw");

        Assert.Equal(["v1.36.3"], Catalog().Releases());
    }

    public void Dispose() => _folder.Dispose();

    private ProgramCatalog Catalog() => new(At("assets"), At("cache"), $"{At("path")}:{At("later")}");

    private string At(string relative) => Path.Combine(_folder.Path, relative);

    /// <summary>A link, because a script that was just written may be busy while other tests start processes.</summary>
    private void Place(string relative, string answer = "")
    {
        Directory.CreateDirectory(Path.GetDirectoryName(At(relative))!);
        File.WriteAllText(At(relative) + ".answer", answer);
        File.Delete(At(relative));
        File.CreateSymbolicLink(At(relative), Repository.Path("tests", "Unit.Tests", "LocalCluster", "Programs", "answering.sh"));
    }
}
