using Daytwo.Crds.Hosts;
using Daytwo.Crds.Rotations;
using Daytwo.Operator.CertRotations;

namespace Daytwo.Unit.Tests.Operator.CertRotations;

/// <summary>A rotation must not leave behind what the cluster would come back from.</summary>
public sealed class CopyWaitTests
{
    /// <summary>The cluster itself judges after each step that the stored copies have every key that is needed.</summary>
    [Theory]
    [InlineData(KeyName.Encryption, true), InlineData(KeyName.Encryption, false)]
    [InlineData(KeyName.ServiceAccounts, true), InlineData(KeyName.ServiceAccounts, false)]
    public void Rotation_never_gets_ahead_of_a_store_that_fails_at_any_step(KeyName key, bool hasKit)
    {
        for (var seed = 0; seed < 100; seed++)
        {
            var cluster = new KeyedCluster(key, seed) { Copies = new SealedKeyStore(hasKit) };
            cluster.Run(1 + seed);
            cluster.Copies.Works = false;
            cluster.Run(300);
            cluster.Copies.Works = true;

            cluster.Run();

            Assert.Equal((seed, AuthorityPhase.Complete, "new"), (seed, cluster.Phase, string.Concat(cluster.Trusted)));
        }
    }

    [Theory]
    [InlineData(true, 1, false), InlineData(true, 0, true), InlineData(false, 1, true), InlineData(null, 1, true)]
    public void Stored_kit_counts_once_its_services_have_run_and_the_machine_has_reported(bool? hasRun, int secondsSinceTask, bool waits)
    {
        var (now, store) = (RotationScenes.Now, new SealedKeyStore(hasKit: true));
        var host = RotationScenes.Machine("c0", new() { SealedFiles = new() { Sealed = "text", SealedAt = now, HasRun = hasRun } });
        var status = new CertRotationStatus { LastRenewal = new() { Host = "c0", CompletedAt = now.AddSeconds(-secondsSinceTask) } };
        store.Store([host]);

        Assert.Equal(waits, CopyWait.Of(RotationScenes.Seen(new(), status, host) with { Backups = [store.Backup] }) is not null);
    }

    /// <param name="busy">The machine whose task runs, or has ended after the last report of c1.</param>
    [Theory]
    [InlineData("kit:ran", "kit:ran", "", false), InlineData("kit:ran", "kit:untried", "", true)]
    [InlineData("kit:ran", "keys:stored", "", true), InlineData("kit:ran", "kit:ran", "runs:c0", true)]
    [InlineData("kit:ran", "kit:ran", "ended:c1", true), InlineData("kit:ran", "kit:ran", "ended:c0", false)]
    [InlineData("", "keys:stored", "", false), InlineData("", "keys:stored", "runs:c0", true), InlineData("", "keys:fresh", "", true)]
    [InlineData("", "keys:broken", "", true), InlineData("", "", "runs:c0", false)]
    public void Step_waits_until_the_copies_of_all_controllers_are_stored(string first, string second, string busy, bool waits)
    {
        var (now, store) = (RotationScenes.Now, new SealedKeyStore(hasKit: true));
        Daytwo.Crds.Host[] hosts = [Sealing("c0", first, 0), Sealing("c1", second, 2), Sealing("w0", "keys:fresh", 0)];
        store.Store([.. hosts.Where(host => host.Status.SealedFiles is not null)]);
        var last = busy.Value("ended") is { } name ? new RenewalOutcome { Host = name, CompletedAt = now.AddSeconds(-1) } : null;
        var task = busy.Value("runs") is { } working ? RotationScenes.TaskOf(working, HostTaskState.Running) : null;

        var seen = RotationScenes.Seen(new(), new() { LastRenewal = last }, hosts) with { Backups = [store.Backup], Task = task };

        Assert.Equal(waits, CopyWait.Of(seen) is not null);

        Daytwo.Crds.Host Sealing(string host, string state, int silence)
        {
            var (kit, keys) = (state.Value("kit"), state.Value("keys"));
            var status = new HostStatus
            {
                SealedFiles = kit is null ? null : new() { Sealed = host, SealedAt = now, HasRun = kit == "ran" },
                KeyCopy = keys is null ? null
                    : new() { Sealed = keys == "broken" ? null : keys, Contents = keys, Stored = keys == "stored" },
            };
            return RotationScenes.Machine(host, status, silence);
        }
    }

    [Theory]
    [InlineData(KeyName.Encryption, AuthorityPhase.Trusting)]
    [InlineData(KeyName.ServiceAccounts, AuthorityPhase.Overlapping)]
    public void Rotation_that_waits_for_its_copy_can_be_undone(KeyName key, AuthorityPhase waitsIn)
    {
        var cluster = new KeyedCluster(key) { Copies = new SealedKeyStore(hasKit: true) };
        cluster.Run(1);
        cluster.Copies.Works = false;
        cluster.Run(500);
        Assert.Equal((waitsIn, "Waiting"), (cluster.Phase, cluster.Status.Conditions!.Single(one => one.Type == "Ready").Reason));

        cluster.Spec = cluster.Spec with { Undo = true };
        cluster.Run();

        Assert.Equal((AuthorityPhase.Complete, "old"), (cluster.Phase, string.Concat(cluster.Trusted)));
    }
}
