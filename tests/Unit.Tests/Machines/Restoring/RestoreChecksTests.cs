using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Procedures.Restoring;
using Daytwo.AgentApi.Restoring;

namespace Daytwo.Unit.Tests.Machines.Restoring;

public sealed class RestoreChecksTests : IDisposable
{
    private readonly TestMachine _machine = new();

    public RestoreChecksTests()
    {
        SetUp("etcd", "--data-dir=/var/lib/etcd --cert-file=/pki/etcd.crt --key-file=/pki/etcd.key");
        SetUp(
            "kube-apiserver",
            "--etcd-prefix=/prod/kubernetes/ --tls-cert-file=/pki/api.crt --tls-private-key-file=/pki/api.key "
            + "--proxy-client-cert-file=/pki/proxy.crt --proxy-client-key-file=/pki/proxy.key");
        SetUp("kube-controller-manager", "");
        SetUp("kube-scheduler", "--kubeconfig=/pki/scheduler.conf --config=${CONFIG}");
        _machine.Write("/pki/scheduler.conf", "{}");
        Array.ForEach(["etcd", "api", "proxy"], name => Issue(name, daysLeft: 9));
    }

    [Theory]
    [InlineData("/pki/etcd.key", null, "etcd would not start: its --key-file is /pki/etcd.key, which is missing")]
    [InlineData("/pki/proxy.crt", "", "kube-apiserver would not start: its --proxy-client-cert-file is /pki/proxy.crt, which holds no")]
    [InlineData("/pki/api.crt", "-----BEGIN CERTIFICATE-----\nMIIB", "kube-apiserver would not start: its --tls-cert-file")]
    [InlineData("/pki/scheduler.conf", "users: [", "kube-scheduler would not start: its --kubeconfig is /pki/scheduler.conf, which is not valid")]
    [InlineData("/pki/scheduler.conf", "", "kube-scheduler would not start: its --kubeconfig is /pki/scheduler.conf, which is empty")]
    [InlineData("/pki/scheduler.conf", null, "kube-scheduler would not start: its --kubeconfig")]
    public async Task File_that_a_program_needs_to_start_is_an_obstacle_when_lost_or_damaged(string path, string? text, string obstacle)
    {
        _machine.Files.Delete(path);
        if (text is not null)
        {
            _machine.Write(path, text);
        }

        var found = await new RestoreChecks(_machine.Machine).OfMachine(CancellationToken.None);

        Assert.StartsWith(obstacle, Assert.Single(found.Obstacles), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("/pki/etcd.crt", "/pki/etcd.key", "/pki/etcd.key holds no private key")]
    [InlineData("/pki/etcd.key", "/pki/etcd.crt", "/pki/etcd.crt holds no certificate")]
    [InlineData("/pki/api.key", "/pki/etcd.key", "the key in /pki/etcd.key does not fit the certificate in /pki/etcd.crt")]
    public async Task File_that_was_overwritten_with_another_is_an_obstacle(string from, string to, string fault)
    {
        _machine.Write(to, _machine.Files.Read(from)!);

        var found = await new RestoreChecks(_machine.Machine).OfMachine(CancellationToken.None);

        Assert.Equal([$"etcd would not start with its --cert-file and --key-file: {fault}. Put the right files back first"], found.Obstacles);
    }

    [Theory]
    [InlineData(-60, false)]
    [InlineData(1, false)]
    [InlineData(60, true)]
    public async Task Settings_that_a_program_has_never_started_with_are_a_warning(int secondsAfterStart, bool isWarning)
    {
        const long Boot = 1_700_000_000;
        SetUp("kube-scheduler", "--config=/etc/scheduler.yaml");
        _machine.Run(7, "kube-scheduler.service", "/usr/bin/kube-scheduler", "--config=/etc/scheduler.yaml");
        _machine.Write("/proc/stat", $"cpu 1 2 3\nbtime {Boot}\n");
        _machine.Write("/proc/7/stat", "7 (a) b) S 1 7 7 0 -1 4194560 9 0 0 0 5 5 0 0 20 0 8 0 50000 1024 64\n");
        _machine.Write("/etc/scheduler.yaml", "kind: KubeSchedulerConfiguration\n");
        File.SetLastWriteTimeUtc(_machine.Files.Locate("/etc/scheduler.yaml"), DateTime.UnixEpoch.AddSeconds(Boot + 500 + secondsAfterStart));

        var found = await new RestoreChecks(_machine.Machine).OfMachine(CancellationToken.None);

        Assert.Empty(found.Obstacles);
        Assert.Equal(isWarning ? ["/etc/scheduler.yaml was changed"] : [], found.Warnings.Select(text => text.Split(" at ")[0]));
    }

    [Theory]
    [InlineData("Error: unknown flag: --audit-log-max-age", true)]
    [InlineData("Error: it does not take any arguments, got [b]", false)]
    public async Task Flag_that_a_program_does_not_know_is_an_obstacle(string complaint, bool isObstacle)
    {
        _machine.Files.Write("/usr/bin/kube-scheduler", $"#!/bin/sh\necho Usage >&2; echo '{complaint}' >&2; exit 1\n", MachineFiles.Executable);

        var found = await new RestoreChecks(_machine.Machine).OfMachine(CancellationToken.None);

        string[] expected = [$"kube-scheduler would not start with the flags of its unit: {complaint}. Correct the unit first"];
        Assert.Equal(isObstacle ? expected : [], found.Obstacles);
    }

    [Theory]
    [InlineData("/var/lib/etcd", false)]
    [InlineData("/var/lib/etcd/member-log", false)]
    [InlineData("/var/lib/etcd/member", true)]
    [InlineData("/var/lib/etcd/member/wal", true)]
    public async Task Disk_that_is_mounted_in_the_folder_that_a_restore_replaces_is_an_obstacle(string mount, bool isObstacle)
    {
        _machine.Write("/var/lib/etcd/member/wal/0.wal", "");
        _machine.Write("/proc/mounts", $"/dev/vdb {mount} ext4 rw 0 0\n");

        var found = await new RestoreChecks(_machine.Machine).OfMachine(CancellationToken.None);

        Assert.Equal(isObstacle ? [$"{mount} is a mount point"] : [], found.Obstacles.Select(text => text.Split(',')[0]));
    }

    [Theory]
    [InlineData("etcd", 1, false)]
    [InlineData("etcd", -1, true)]
    [InlineData("api", -1, true)]
    [InlineData("proxy", -1, false)]
    public async Task Expired_certificate_is_an_obstacle_if_the_API_needs_it(string name, int daysLeft, bool isObstacle)
    {
        Issue(name, daysLeft);

        var found = await new RestoreChecks(_machine.Machine).OfMachine(CancellationToken.None);

        string[] expected = isObstacle ? [$"/pki/{name}.crt expired"] : [];
        Assert.Equal(expected, found.Obstacles.Select(text => text.Split(" at ")[0]));
        Assert.Equal("/prod/kubernetes", found.EtcdPrefix);
    }

    [Theory]
    [InlineData("", 2000, false)]
    [InlineData("", 2048, true)]
    [InlineData("--quota-backend-bytes=0", 2048, true)]
    [InlineData("--quota-backend-bytes=8589934592", 2048, false)]
    [InlineData("--quota-backend-bytes=-1", 100_000, false)]
    public async Task Data_must_be_below_the_quota(string flag, long mebibytes, bool isTooLarge)
    {
        SetUp("etcd", "--data-dir=/var/lib/etcd " + flag);

        var fit = await new RestoreChecks(_machine.Machine).OfData(new SnapshotDemands(mebibytes << 20, []), CancellationToken.None);

        Assert.Equal(isTooLarge, fit.TooLarge is not null);
    }

    public void Dispose() => _machine.Dispose();

    private void SetUp(string program, string flags)
    {
        _machine.Write("/usr/bin/" + program, "");
        _machine.Write($"/etc/systemd/system/{program}.service", $"[Service]\nExecStart=/usr/bin/{program} {flags}\n");
        _machine.Services.Starts[program + ".service"] = $"/usr/bin/{program} {flags}";
        _ = _machine.Services.Enable([program + ".service"], CancellationToken.None);
    }

    private void Issue(string name, int daysLeft)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var now = TimeProvider.System.GetUtcNow();
        using var certificate = new CertificateRequest("CN=etcd", key, HashAlgorithmName.SHA256)
            .CreateSelfSigned(now.AddDays(-9), now.AddDays(daysLeft));
        _machine.Write($"/pki/{name}.crt", certificate.ExportCertificatePem());
        _machine.Write($"/pki/{name}.key", key.ExportPkcs8PrivateKeyPem());
    }
}
