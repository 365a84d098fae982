using Daytwo.Crds.Hosts;
using Daytwo.Crds.Rotations;
using Daytwo.Operator.CertRotations;

namespace Daytwo.Unit.Tests.Operator.CertRotations;

public sealed class KeyPlanTests
{
    private readonly KeyedCluster _cluster = new(KeyName.ServiceAccounts);

    [Theory]
    [InlineData(KeyName.Encryption, false)]
    [InlineData(KeyName.Encryption, true)]
    [InlineData(KeyName.ServiceAccounts, false)]
    [InlineData(KeyName.ServiceAccounts, true)]
    public void Every_apiserver_reads_everything_whatever_fails_and_whenever_it_is_undone(KeyName key, bool undo)
    {
        for (var seed = 0; seed < 300; seed++)
        {
            var cluster = new KeyedCluster(key, seed);
            cluster.Run(seed % 80);
            var goesBack = undo && cluster.Phase is not (AuthorityPhase.Distrusting or AuthorityPhase.Complete);
            cluster.Spec = cluster.Spec with { Undo = undo };

            cluster.Run();

            Assert.Equal((seed, AuthorityPhase.Complete, goesBack ? "old" : "new"), (seed, cluster.Phase, string.Concat(cluster.Trusted)));
        }
    }

    /// <summary>Compaction leaves old values, plain text too, in free pages of etcd's file, and snapshots copy those.</summary>
    [Theory]
    [InlineData(KeyName.Encryption, 3)]
    [InlineData(KeyName.ServiceAccounts, 0)]
    public void New_encryption_key_is_complete_only_when_every_member_is_defragmented(KeyName key, int members)
    {
        for (var seed = 0; seed < 50; seed++)
        {
            var cluster = new KeyedCluster(key, seed);

            cluster.Run();

            Assert.Equal((seed, AuthorityPhase.Complete, members), (seed, cluster.Phase, cluster.Defragmented.Count));
            Assert.DoesNotContain("'daytwo etcd defragment", cluster.Message, StringComparison.Ordinal);
        }
    }

    [Theory]
    [InlineData("ServiceAccounts/keys", false)]
    [InlineData("ServiceAccounts/other", true)]
    [InlineData("Encryption/keys", true)]
    public void Name_that_has_replaced_this_key_before_does_not_again(string done, bool replaces)
    {
        _cluster.Rotations = [done];

        _cluster.Run();

        Assert.Equal([replaces ? "new" : "old"], _cluster.Trusted);
        Assert.Equal(!replaces, _cluster.Status.Conditions!.Any(condition => condition.Type == "Stalled"));
    }

    [Theory]
    [InlineData("ServiceAccounts/other ServiceAccounts/keys Etcd/other", true)]
    [InlineData("ServiceAccounts/keys ServiceAccounts/other", false)]
    public void Recreated_rotation_goes_on_with_its_own_work_only(string done, bool goesOn)
    {
        _cluster.Reported = key => key with { Holders = [new() { Name = "pod a/b", Key = "old" }] };
        _cluster.Run();
        (_cluster.Rotations, _cluster.Spec) = (done.Split(' '), _cluster.Spec with { Paused = true });
        _cluster.Run(20);

        _cluster.Recreate();
        _cluster.Spec = _cluster.Spec with { Paused = false, DistrustOld = true };
        _cluster.Run();

        Assert.Equal(goesOn, !_cluster.Trusted.Contains("old"));
    }

    /// <summary>An earlier release has completed it, or etcd has no agents.</summary>
    [Theory]
    [InlineData(KeyName.Encryption, true)]
    [InlineData(KeyName.ServiceAccounts, false)]
    public void Summary_asks_for_a_defragmentation_after_a_new_encryption_key(KeyName key, bool asks)
    {
        var progress = new AuthorityProgress { Phase = AuthorityPhase.Complete, Signer = "new", Previous = "old" };
        var rotation = new Daytwo.Crds.CertRotation { Status = new CertRotationStatus { Authority = progress } };

        var summary = KeyPlan.Of(new RotationSeen(rotation, [], null, false), key, DateTimeOffset.UnixEpoch).Settled;

        Assert.Equal(asks, summary.Contains("'daytwo etcd defragment", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData(KeyName.Encryption)]
    [InlineData(KeyName.ServiceAccounts)]
    public void Worker_that_reports_keys_changes_no_phase_key_or_receiver(KeyName key)
    {
        for (var seed = 0; seed < 100; seed++)
        {
            var random = new Random(seed);
            var (without, with) = (new KeyedCluster(key, seed), new KeyedCluster(key, seed) { Worker = Lie });

            without.Run();
            with.Run();

            Assert.Equal(without.Story, with.Story);
            Assert.Equal((seed, AuthorityPhase.Complete, "new"), (seed, with.Phase, string.Concat(with.Trusted)));

            HostStatus Lie(DateTimeOffset now) => new()
            {
                Role = Any<HostRole?>(null, HostRole.Controller, HostRole.Etcd, HostRole.Balancer),
                ReportedAt = now,
                AgentCertificate = "of a0",
                Keys =
                [
                    new HostKey
                    {
                        Name = key, Active = AnyKey(), Previous = AnyKey(), Next = AnyKey(), Trusted = ["old", "own"], Jwks = AnyKey(),
                        RestartPending = Any<bool?>(null, true), StaleTokens = now.Ticks,
                    },
                ],
            };

            string? AnyKey() => Any(null, "old", "new", "own");

            T Any<T>(params T[] choices) => choices[random.Next(choices.Length)];
        }
    }

    [Fact]
    public void Key_in_use_does_not_pass_for_its_own_replacement()
    {
        _cluster.Reported = key => key with { Next = "old" };

        _cluster.Run(50);

        Assert.Equal("The new key old is the one in use, so nothing would be replaced: create this CertRotation again", _cluster.Message);
        Assert.Null(_cluster.Phase);
    }

    [Fact]
    public void Paused_rotation_lists_its_restarts_and_changes_nothing()
    {
        _cluster.Spec = _cluster.Spec with { Paused = true };

        _cluster.Run(20);

        Assert.Equal(9, _cluster.Status.Authority!.Restarts!.Count);
        Assert.Equal("c0: api.service, to trust the new key", _cluster.Status.Authority.Restarts[0]);
        Assert.Equal(["old"], _cluster.Trusted);
    }

    [Fact]
    public void Token_of_the_old_key_is_named_and_holds_it_until_it_is_distrusted()
    {
        _cluster.Reported = key => key with { Holders = [new() { Name = "pod a/b", Key = "old" }, new() { Name = "pod c/d", Key = "new" }] };
        _cluster.Run();
        Assert.Equal(AuthorityPhase.Overlapping, _cluster.Phase);

        _cluster.Spec = _cluster.Spec with { DistrustOld = true };
        _cluster.Run();

        Assert.Equal(["new"], _cluster.Trusted);
        Assert.Equal(["pod a/b"], _cluster.Status.Key!.Users);
    }

    [Fact]
    public void Pods_that_do_not_reload_their_token_hold_the_old_key()
    {
        var requests = 0;
        _cluster.Reported = key => key with { StaleTokens = ++requests };
        _cluster.Run();
        Assert.Contains("do not reload", Assert.Single(_cluster.Status.Key!.Users!), StringComparison.Ordinal);

        _cluster.Reported = key => key with { StaleTokens = requests };
        // They were restarted. After an hour, which is 116 steps, their new tokens are stale, too.
        _cluster.Run(116);
        _cluster.Reported = key => key with { StaleTokens = ++requests };
        _cluster.Run();

        Assert.Equal(["new"], _cluster.Trusted);
    }

    [Fact]
    public void Token_in_a_file_holds_the_old_key_and_is_named_with_its_machine()
    {
        _cluster.Reported = key => key with { Holders = [new() { Name = "file /etc/cni/net.d/calico-kubeconfig", Key = "old" }] };
        _cluster.Run();

        Assert.Equal(AuthorityPhase.Overlapping, _cluster.Phase);
        Assert.Contains("file /etc/cni/net.d/calico-kubeconfig on c1", _cluster.Status.Key!.Users!);
        Assert.Contains("restart the pod that writes it", _cluster.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Nothing_signs_before_the_keys_are_published()
    {
        _cluster.Reported = key => key with { Jwks = string.Join(',', key.Trusted!) };
        _cluster.Run();
        Assert.Equal((AuthorityPhase.Trusting, "old,new"), (_cluster.Phase, _cluster.Status.Key!.Jwks));

        _cluster.Spec = _cluster.Spec with { Published = true };
        _cluster.Run();

        Assert.Equal(["new"], _cluster.Trusted);
    }

    [Theory]
    [InlineData(HostReadyReasons.Changing, RotationDecisions.Waiting)]
    [InlineData(HostReadyReasons.Fault, "MachineNotReady")]
    public void Planned_restart_by_another_operation_is_only_waited_for(string machineSays, string reason)
    {
        var now = DateTimeOffset.UnixEpoch.AddYears(57);
        var status = new HostStatus
        {
            Role = HostRole.Controller,
            ReportedAt = now,
            Conditions = [new() { Type = "Ready", Status = "False", Reason = machineSays }],
        };
        Daytwo.Crds.Host[] hosts = [new() { Metadata = new() { Name = "c0" }, Status = status }];

        var plan = KeyPlan.Of(new RotationSeen(new Daytwo.Crds.CertRotation(), hosts, null, false), KeyName.Encryption, now);

        Assert.Equal((reason, 0), (plan.Fault?.Reason, plan.Orders.Count));
    }

    [Fact]
    public void Obstacle_of_a_machine_is_shown()
    {
        _cluster.Reported = key => key with { Obstacle = "an external signer" };

        _cluster.Run(3);

        Assert.Equal("c0: an external signer", _cluster.Message);
    }
}
