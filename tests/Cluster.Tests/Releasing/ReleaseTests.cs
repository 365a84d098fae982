using System.Text.Json.Nodes;
using Daytwo.Cluster.Tests.Cli;
using Daytwo.Cluster.Tests.Support;
using Daytwo.LocalCluster.Processes;

namespace Daytwo.Cluster.Tests.Releasing;

public sealed class ReleaseTests(ControlPlane plane) : IDisposable
{
    private const string Source = "https://git.example.com/Somebody/daytwo";

    private static readonly string Version = ReleaseFolder.Version;

    private readonly ReleaseFolder _release = new();

    public void Dispose() => _release.Dispose();

    [Fact]
    public async Task Workflows_pass_actionlint()
    {
        _release.Require("actionlint");

        Assert.Equal("", await _release.Shell($"cd '{Repository.Root}'; actionlint .github/workflows/*.yml"));
    }

    [Theory]
    [InlineData("archives --tag v0.0.0", "--tag is v0.0.0, but the version")]
    [InlineData("archives --image example.com/daytwo:1", "without a tag")]
    [InlineData("archives,push", "the step push needs --image")]
    [InlineData("archives,dep", "--steps has 'dep'")]
    public async Task Mistake_is_refused_before_the_first_step(string line, string message)
    {
        var words = line.Split(' ');

        var ran = await _release.Run(words[0], words[1..]);

        Assert.Equal(2, ran.Code);
        Assert.Contains(message, ran.Error, StringComparison.Ordinal);
        Assert.Empty(Directory.GetFileSystemEntries(_release[""]));
    }

    [Fact]
    public async Task Manifests_and_chart_name_the_released_image_and_runbooks()
    {
        _release.Require("helm", "kubectl");

        (await _release.Run("manifests,chart", "--image", "registry.example.com/Somebody/daytwo", "--source", Source)).Good();

        foreach (var objects in new[] { "cat install.yaml", "cat webhooks.yaml", "helm template daytwo *.tgz -n daytwo-system" })
        {
            var images = await _release.Shell(objects + " | grep -oP '^[ -]+\\Kimage(PullPolicy)?: .+' | xargs -n 4");
            Assert.Equal(
                [$"image: registry.example.com/somebody/daytwo:{Version} imagePullPolicy: IfNotPresent"],
                images.Split('\n').Where(line => line != "image: daytwo.invalid/never-starts:0 imagePullPolicy: Never"));
        }

        Assert.Equal(
            $"{Source}/blob/v{Version}/docs/reference/alerts.md",
            await _release.Shell("{ cat monitoring.yaml; helm show values *.tgz; } | grep -oP 'runbook_?[uU]rl: \\K[^#]+' | sort -u"));
    }

    [Fact]
    public async Task Debian_package_installs_and_takes_a_backup_as_a_kubectl_plugin()
    {
        ReleaseFolder.RequirePublished();
        _release.Require("dpkg", "kubectl");
        using var scene = await BackupScene.OnFiles(plane, TestContext.Current.CancellationToken);
        const string dpkg = "dpkg --root=root --log=log --force-not-root --force-bad-path --path-include='*'";
        const string path = "PATH=$PWD/root/usr/bin:$PATH";
        (await _release.Run("deb")).Good();

        // In a root of its own, with a copy of this machine's package list to check the dependencies against.
        await _release.Shell($"install -D -t root/var/lib/dpkg /var/lib/dpkg/status; {dpkg} --install *.deb");
        var taken = await _release.Shell($"{path} kubectl daytwo backup now {string.Join(' ', [.. scene.Source, .. scene.Store])} -o json");

        Assert.Equal([(string)JsonNode.Parse(taken)!["id"]!], await scene.Listed());
        Assert.StartsWith("backup\n", await _release.Shell($"{path} kubectl __complete daytwo bac"), StringComparison.Ordinal);
        Assert.All(
            ["man/man1/daytwo-backup-now.1.gz", "bash-completion/completions/daytwo", "daytwo/schemas/cluster.schema.json"],
            file => Assert.NotEqual(0, new FileInfo(_release["root/usr/share/" + file]).Length));
        await _release.Shell($"{dpkg} --purge daytwo");
        Assert.False(Directory.Exists(_release["root/usr"]));
    }

    [Fact]
    public async Task SBOM_has_the_versions_that_dpkg_knows_and_checksums_cover_every_file()
    {
        ReleaseFolder.RequirePublished();
        _release.Require("dpkg", "jq");

        (await _release.Run("archives,images,sbom,checksums")).Good();

        var listed = (await _release.Shell("""jq -r '.components[] | "\(.name) \(.version)", .purl' *.cdx.json""")).Split('\n');
        var installed = await _release.Shell(
            "dpkg-query -W -f '${Package} ${Version}\\n' libc6 tzdata ca-certificates $(dpkg -S '*/libssl.so.3' | cut -d: -f1)");
        Assert.Empty(installed.Split('\n').Except(listed));
        Assert.Contains(listed, line => line.EndsWith("&upstream=openssl", StringComparison.Ordinal));
        Assert.Contains(listed, line => line.StartsWith("pkg:nuget/SharpYaml@", StringComparison.Ordinal));
        Assert.Equal(await _release.Shell("ls -I SHA256SUMS"), await _release.Shell("sha256sum --check SHA256SUMS | cut -d: -f1 | sort"));
        Assert.StartsWith($"daytwo {Version} ", await _release.Shell("tar -xf *-linux-*.tar.gz; ./daytwo version"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Registry_serves_what_was_pushed_and_a_version_is_never_replaced()
    {
        ReleaseFolder.RequirePublished();
        _release.Require("helm", "oras", "jq");
        var address = $"127.0.0.1:{FreePort.Take()}";
        var image = address + "/somebody/daytwo";
        await using var registry = await StartRegistry(address);

        (await _release.Run("images,chart,checksums,push", "--image", image, "--source", Source)).Good();
        (await _release.Run("push", "--image", image, "--source", Source)).Good();
        var other = await _release.Run("push", "--image", image, "--source", Source + "-fork");

        Assert.Contains("exists with other content", other.Error, StringComparison.Ordinal);
        Assert.Equal(
            await _release.Shell("head -n 1 *-digests.txt"), $"{image}@{await _release.Shell($"oras resolve --plain-http {image}:{Version}")}");
        Assert.Equal(
            await _release.Shell("tar -xOf *-image*.tar index.json | jq '.manifests[] | .digest, .platform'"),
            await _release.Shell($"oras manifest fetch --plain-http {image}:{Version} | jq '.manifests[] | .digest, .platform'"));
        await _release.Shell($"mkdir pulled; helm pull --plain-http oci://{image}/charts/daytwo -d pulled; cmp *.tgz pulled/*.tgz");
    }

    private async Task<ChildProcess> StartRegistry(string address)
    {
        await File.WriteAllTextAsync(_release["registry.yml"], $$"""
            version: 0.1
            http: {addr: "{{address}}"}
            storage:
              filesystem: {rootdirectory: "{{_release["registry"]}}"}
            """);
        var registry = ChildProcess.Start(Programs.Require("docker-registry").Path, ["serve", _release["registry.yml"]], _release["log"]);
        await Eventually.True(
            () => Task.FromResult(registry.LogTail().Contains("listening on", StringComparison.Ordinal)), "the registry listens");
        return registry;
    }
}
