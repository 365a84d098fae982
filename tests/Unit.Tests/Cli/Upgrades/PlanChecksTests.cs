using System.Net;
using Daytwo.Cli.Upgrades;
using Daytwo.Cli.Upgrades.Releases;
using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Kubernetes.Objects;
using Daytwo.Operator;
using Daytwo.Operator.NodeUpgrades;
using Daytwo.Status;
using Daytwo.Unit.Tests.Cli.Status;

namespace Daytwo.Unit.Tests.Cli.Upgrades;

public sealed class PlanChecksTests
{
    private const string Digest = "9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08";

    private static readonly UpgradeStep[] Steps = [new("c0", "kube-apiserver", "v1.35.4", 0), new("w0", "kubelet", "v1.35.4", 0)];

    [Theory]
    [InlineData("/arm64/", 404, true, "v1.36.3 is at https://mirror.example/dl.k8s.io/release")]
    [InlineData("/amd64/", 404, true, "v1.36.3 is at")]
    [InlineData("kubelet", 404, false, "there is no https://mirror.example/dl.k8s.io/release/v1.36.3/bin/linux/amd64/kubelet")]
    [InlineData(".sha256", 404, false, "kube-apiserver.sha256")]
    [InlineData("/", 403, null, "v1.36.3 was not checked")]
    [InlineData("/", 503, null, "503")]
    [InlineData("/", 200, null, "is no checksum")]
    public async Task Only_a_file_that_is_absent_blocks(string odd, int code, bool? exists, string message)
    {
        using var server = new Server(path => path.Contains(odd, StringComparison.Ordinal) ? (code, "<html>") : (200, Digest));
        using var http = new HttpClient(server);

        var found = await new ServedReleases(http, "https://me:secret@mirror.example/").Check("v1.36.3", Steps, CancellationToken.None);

        Assert.Equal(exists, found.Exists);
        Assert.Contains(message, found.Message, StringComparison.Ordinal);
        Assert.Equal(exists == false ? ["Release/v1.36.3"] : [], new PlanReport(Steps, [], 0, 0).With(found).Blockers.Select(one => one.Name));
    }

    [Theory]
    [InlineData("v1.36.3", true, "v1.36.3 is in /srv on each machine")]
    [InlineData("v1.36.30", false, "/srv on w0 lacks binaries or checksums of v1.36.3")]
    [InlineData(null, null, "v1.36.3 was not checked: the agents of w0 do not report what is in /srv")]
    public async Task Folder_must_have_the_release_on_each_machine(string? onWorker, bool? exists, string message)
    {
        var folder = new FolderReleases("/srv", [Machine("c0", "1.35.4", "v1.36.3"), Machine("w0", "1.35.4", onWorker)]);

        Assert.Equal(new ReleaseCheck("v1.36.3", exists, message), await folder.Check("v1.36.3", Steps, CancellationToken.None));
    }

    [Theory]
    [InlineData("1.35.4", "1.35.4", "1.35.4", "v1.35.10 v1.36.3")]
    [InlineData("1.35.10", "1.35.10", "1.35.10", "v1.36.3")]
    [InlineData("1.36.3", "1.35.4", "1.35.4", "v1.36.3")]
    [InlineData("1.36.3", "1.36.3", "1.35.4", "v1.36.3 v1.37.1")]
    [InlineData("1.37.1", "1.37.1", "1.37.1", "")]
    [InlineData("1.37.2", "1.37.2", "1.37.2", "")]
    public async Task Next_releases_skip_no_minor_version_and_never_go_back(string c0, string c1, string w0, string expected)
    {
        const string all = "v1.35.9 v1.35.10 v1.36.3 v1.37.1";
        Host[] hosts = [Machine("c0", c0, all), Machine("c1", c1, all), Machine("w0", w0, all)];
        using var server = new Server(path =>
            all.Split(' ').LastOrDefault(one => path == $"/release/stable-{one[1..5]}.txt") is { } newest ? (200, newest + "\n") : (404, ""));
        using var http = new HttpClient(server);

        foreach (var releases in new IReleases[] { new FolderReleases("/srv", hosts), new ServedReleases(http, null) })
        {
            var found = await NextReleases.Find(hosts, releases, CancellationToken.None);

            Assert.Equal(expected, string.Join(' ', found.Next.Select(release => release.Version)));
            // The server names the releases, and has no binary of them.
            Assert.All(found.Next, release => Assert.Equal(releases is FolderReleases, release.Exists));
        }
    }

    [Fact]
    public void Api_is_down_when_its_only_server_restarts()
    {
        Host[] hosts = [Machine("w0", "1.35.4", null), Machine("c0", "1.35.4", null), Machine("c1", "1.35.4", null)];

        Assert.Equal(35, ApiDowntime.Of(Steps, hosts[..2]).Seconds);
        Assert.Equal(0, ApiDowntime.Of(Steps[1..], hosts[..2]).Seconds);
        Assert.Equal(0, ApiDowntime.Of(Steps, hosts).Seconds);
    }

    [Theory]
    [InlineData(1, true, "the newest backup is 7h old and not verified (EtcdBackup nightly)")]
    [InlineData(0, false, "no EtcdBackup has a backup of this cluster")]
    public void Backup_counts_while_its_store_has_snapshots(int snapshots, bool exists, string message)
    {
        var backup = new EtcdBackup
        {
            Metadata = new ObjectMeta { Name = "nightly" },
            Status = new() { LastSuccess = new() { StartedAt = DateTimeOffset.UnixEpoch }, Snapshots = new() { Count = snapshots } },
        };

        var found = BackupCheck.Of(new Listed<EtcdBackup>([backup]), DateTimeOffset.UnixEpoch.AddHours(7));

        Assert.Equal(exists, found.Exists);
        Assert.StartsWith(message, found.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("--listen=off", false)]
    [InlineData("--kinds=EtcdBackup,NodeUpgrade", false)]
    [InlineData("--kinds=AdmissionRule", true)]
    public void Plan_and_status_name_what_the_operator_leaves_out(string argument, bool isLeftOut)
    {
        var deployment = new OperatorDeployment { Spec = new(2, new(new([new OperatorContainer(["operator", argument])]))) };
        var seen = new StoryCluster().Objects with { Deployments = new([deployment]) };

        Assert.Equal(isLeftOut, UpgradeWaits.Of(seen, "v1.37.1", StoryCluster.Now).Any());
        Assert.Equal(isLeftOut ? "NotManaged" : null, StatusReport.Of(seen, StoryCluster.Now).Concerns.SingleOrDefault()?.Reason);
    }

    private static Host Machine(string name, string version, string? mirrored) => new()
    {
        Metadata = new ObjectMeta { Name = name },
        Status = new HostStatus
        {
            KubernetesVersion = "v" + version,
            Programs = [new HostProgram { Name = name[0] == 'c' ? "kube-apiserver" : "kubelet", Unit = "a.service", Version = version }],
            MirroredReleases = mirrored?.Split(' '),
        },
    };

    private sealed class Server(Func<string, (int Code, string Body)> answer) : HttpMessageHandler
    {
        protected override Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken)
        {
            var (code, body) = answer(request.RequestUri!.AbsolutePath);
            return Task.FromResult(new HttpResponseMessage((HttpStatusCode)code) { Content = new StringContent(body) });
        }
    }
}
