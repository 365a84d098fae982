using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Procedures.Restoring;
using Daytwo.Agent.Procedures.Sandboxing;
using Daytwo.Agent.Snapshots;
using Daytwo.AgentApi;
using Daytwo.Backup;
using Daytwo.Backup.Reading;
using Daytwo.Storage;
using Daytwo.Storage.S3;
using Daytwo.Tests.Support.Receiving;

namespace Daytwo.Unit.Tests.Agent.Snapshots;

[Collection(ChangedEnvironment.Collection)]
public sealed class SnapshotDeliveryTests : IDisposable
{
    private readonly TestMachine _machine = new();

    public SnapshotDeliveryTests() => _machine.Write("/proc/meminfo", "MemTotal: 8000000 kB\nMemAvailable:    4096000 kB\n");

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    public void Dispose() => _machine.Dispose();

    [Theory]
    [InlineData("ASIAEXAMPLE", "token"), InlineData("AKIAEXAMPLE", null)]
    public async Task Endpoint_of_a_backup_does_not_get_the_machines_credentials(string keyId, string? token)
    {
        using var environment = new ChangedEnvironment(
            ("AWS_ACCESS_KEY_ID", keyId),
            ("AWS_SECRET_ACCESS_KEY", "secret"),
            ("AWS_SESSION_TOKEN", token));
        await using var server = new LoopbackReceiver();
        var store = new S3Settings { Address = BucketAddress.Of("backups", ""), Region = "us-east-1", Endpoint = new Uri(server.Url) };
        await using var sandbox = await Sandbox.Create(_machine.Machine, TimeSpan.FromMinutes(1), Ct);

        var refused = await Assert.ThrowsAsync<HostException>(
            () => new SnapshotDelivery(_machine.Machine, new SnapshotAccess(SnapshotId.Parse("a"), store, Key: null)).Into(sandbox, Ct));

        Assert.Matches($"^{server.Url} is not Amazon S3.*credentialsSecret", refused.Message);
        Assert.Empty(server.Requests);
    }

    [Theory]
    [InlineData("mnt"), InlineData("net"), InlineData("ipc")]
    public async Task Check_and_sandbox_name_the_setting_that_forbids_a_namespace(string kind)
    {
        _machine.Run(7, "kube-apiserver.service", "/usr/local/bin/kube-apiserver");
        _machine.Write($"/proc/sys/user/max_{kind}_namespaces", "0\n");

        var refused = await Assert.ThrowsAsync<HostException>(() => Sandbox.Create(_machine.Machine, TimeSpan.FromMinutes(1), Ct));

        Assert.StartsWith($"user.max_{kind}_namespaces is 0", refused.Message, StringComparison.Ordinal);
        Assert.Contains(refused.Message, await new RestoreDrill(_machine.Machine).Obstacles(Ct));
    }

    [Fact]
    public async Task Link_to_another_disk_is_used_and_stays_with_the_owners_files()
    {
        _machine.Write("/srv/big/notes", "the owner's");
        _machine.Files.CreatePrivateFolder(MachineFiles.Own);
        Directory.CreateSymbolicLink(_machine.Files.Locate(Sandbox.Home), _machine.Files.Locate("/srv/big"));

        await using (await Sandbox.Create(_machine.Machine, TimeSpan.FromMinutes(1), Ct))
        {
            Assert.True(_machine.Files.HasFolder("/srv/big/daytwo-jobs/snapshot"));
        }

        Assert.Equal(["notes"], Directory.GetFileSystemEntries(_machine.Files.Locate(Sandbox.Home)).Select(Path.GetFileName));
    }

    [Fact]
    public async Task Disk_that_every_user_can_write_to_gets_no_keys()
    {
        Assert.SkipUnless(Environment.IsPrivilegedProcess, "needs root");
        _machine.Files.CreatePrivateFolder(Sandbox.Home);
        File.SetUnixFileMode(_machine.Files.Locate(Sandbox.Home), (UnixFileMode)0b1_111_111_111);

        var refused = await Assert.ThrowsAsync<HostException>(() => Sandbox.Create(_machine.Machine, TimeSpan.FromMinutes(1), Ct));

        Assert.EndsWith("is writable by every user: run 'chmod go-w /var/lib/daytwo/sandbox'", refused.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(null, "3000 MiB, three quarters")]
    [InlineData("9000", "3000 MiB, three quarters")]
    [InlineData("200", "200 MiB, which the agent's DAYTWO_SANDBOX_MEMORY_MIB sets")]
    public void Variable_only_lowers_the_limit_of_memory(string? value, string limit) =>
        Assert.Contains(limit, SandboxLimits.Of(_machine.Machine with { Variable = _ => value }).Memory, StringComparison.Ordinal);

    [Theory]
    [InlineData("2G"), InlineData("0"), InlineData("-5")]
    public void Variable_that_is_no_number_of_MiB_is_refused(string value)
    {
        var refused = Assert.Throws<HostException>(() => SandboxLimits.Of(_machine.Machine with { Variable = _ => value }));

        Assert.Contains($"is '{value}': write a number of MiB", refused.Message, StringComparison.Ordinal);
    }
}
