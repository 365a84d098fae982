using Daytwo.AgentApi.Authorities;
using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Crds.Rotations;
using Daytwo.Kubernetes.Objects;
using Daytwo.Operator.CertRotations;
using Daytwo.Operator.Hosts;
using Daytwo.Pki.Issuing;
using Daytwo.Unit.Tests.Operator.Hosts;

namespace Daytwo.Unit.Tests.Operator.CertRotations;

public sealed class AuthorityPlanTests
{
    private static readonly DateTimeOffset Now = new(2026, 1, 1, 0, 0, 0, TimeSpan.Zero);

    /// <summary>It gets the authority that there is: a second one would never end.</summary>
    [Fact]
    public void Controller_that_reports_late_gets_the_authority_that_others_have()
    {
        using var present = CertificateAuthority.Create("etcd", Now, TimeSpan.FromDays(100));
        using var next = CertificateAuthority.Create("etcd 2", Now, TimeSpan.FromDays(100));
        var successor = new HostAuthoritySuccessor { Certificate = next.CertificatePem, Cross = present.CrossSign(next, Now) };
        var rotation = new CertRotation
        {
            Metadata = new ObjectMeta { Name = "etcd" },
            Status = new CertRotationStatus { Authority = new AuthorityProgress { Previous = AuthorityId.Of(present.CertificatePem) } },
        };

        var plan = AuthorityPlan.Of(
            new RotationSeen(rotation, [Controller("c0", present, null), Controller("c1", present, successor)], null, false), AuthorityName.Etcd);

        var order = Assert.Single(plan.Orders);
        Assert.Equal(("c1", AuthorityStep.Prepare), (order.Host.Metadata.Name, order.Spec.Authority!.Step));
        Assert.Equal(["c0"], order.Spec.Authority.Receivers!.Keys);
        Assert.Equal(AuthorityId.Of(next.CertificatePem), plan.Status.Authority!.Signer);
    }

    [Fact]
    public void Authority_that_was_lost_with_its_only_machine_is_made_again()
    {
        using var present = CertificateAuthority.Create("etcd", Now, TimeSpan.FromDays(100));
        var previous = AuthorityId.Of(present.CertificatePem);
        var progress = new AuthorityProgress { Phase = AuthorityPhase.Preparing, Previous = previous, Signer = "lost" };
        var rotation = new CertRotation { Status = new CertRotationStatus { Authority = progress } };

        var plan = AuthorityPlan.Of(new RotationSeen(rotation, [Controller("c1", present, null)], null, false), AuthorityName.Etcd);

        Assert.Equal(AuthorityStep.Prepare, Assert.Single(plan.Orders).Spec.Authority!.Step);
        Assert.Null(plan.Status.Authority!.Signer);
    }

    [Fact]
    public void Replacement_that_began_with_the_reports_of_a_backup_goes_on_where_the_machines_are()
    {
        using var old = CertificateAuthority.Create("etcd", Now, TimeSpan.FromDays(100));
        using var next = CertificateAuthority.Create("etcd 2", Now, TimeSpan.FromDays(100));
        var begun = PlanOf(new CertRotation(), Controller("c0", old, null));

        var plan = PlanOf(new CertRotation { Status = begun.Status }, TrustingBoth(next, old));

        var progress = plan.Status.Authority!;
        Assert.Equal((AuthorityPhase.Overlapping, Id(old), Id(next)), (progress.Phase, progress.Previous, progress.Signer));
    }

    /// <summary>People keep their manifests. An undo that comes too late finds the machines in the same state.</summary>
    [Theory]
    [InlineData(false), InlineData(true)]
    public void Complete_replacement_does_not_work_against_a_later_one(bool wasUndone)
    {
        using var present = CertificateAuthority.Create("etcd 2", Now, TimeSpan.FromDays(100));
        using var next = CertificateAuthority.Create("etcd 3", Now, TimeSpan.FromDays(100));
        var (from, to) = wasUndone ? (Id(present), Id(next)) : ("first", Id(present));
        var earlier = new CertRotation
        {
            Spec = new CertRotationSpec { Undo = wasUndone, DistrustOld = !wasUndone },
            Status = new CertRotationStatus { Authority = new() { Phase = AuthorityPhase.Complete, Previous = from, Signer = to } },
        };
        Host[] stages = [TrustingBoth(present, next), TrustingBoth(next, present), Controller("c0", next, null)];

        Assert.All(stages.Select(stage => PlanOf(earlier, stage)), plan =>
        {
            Assert.Empty(plan.Orders);
            Assert.Equal(earlier.Status, plan.Status);
        });
    }

    /// <summary>It offers a CA of its own with the proof that it wants, or the one in use as the new one.</summary>
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Worker_that_reports_a_signer_and_a_successor_changes_no_phase_target_or_receiver(bool offersOwn)
    {
        using var present = CertificateAuthority.Create("etcd", Now, TimeSpan.FromDays(100));
        using var own = CertificateAuthority.Create("etcd 2", Now, TimeSpan.FromDays(100));
        var (signer, offered) = offersOwn ? (present, own) : (own, present);
        var worker = Controller("a0", signer, new HostAuthoritySuccessor { Certificate = offered.CertificatePem, Cross = signer.CrossSign(offered, Now) });
        Host[] controllers = [Controller("c0", present, null), Controller("c1", present, null)];

        Assert.Equal($"Preparing {AuthorityId.Of(present.CertificatePem)} > : c0 Prepare for c1", Plan(controllers));
        Assert.Equal(Plan(controllers), Plan([worker, .. controllers]));

        static string Plan(Host[] reports)
        {
            var hosts = HostFilter.Apply(reports, Described.Cluster("c0", "c1")).All;
            var plan = AuthorityPlan.Of(new RotationSeen(new CertRotation(), hosts, null, false), AuthorityName.Etcd);
            var (progress, order) = (plan.Status.Authority!, Assert.Single(plan.Orders));
            var receivers = string.Join(',', order.Spec.Authority!.Receivers?.Keys ?? []);
            return $"{progress.Phase} {progress.Previous} > {progress.Signer}: {order.Host.Metadata.Name} {order.Spec.Authority.Step} for {receivers}";
        }
    }

    [Fact]
    public void Worker_whose_certificates_cannot_be_read_does_not_break_the_plan()
    {
        using var present = CertificateAuthority.Create("etcd", Now, TimeSpan.FromDays(100));
        var worker = new Host
        {
            Metadata = new ObjectMeta { Name = "a0" },
            Status = new HostStatus { Authorities = [new HostAuthority { Name = AuthorityName.Etcd, Certificates = ["", "no certificate"] }] },
        };

        var plan = AuthorityPlan.Of(
            new RotationSeen(new CertRotation(), [worker, Controller("c0", present, null)], null, false), AuthorityName.Etcd);

        Assert.Equal("c0", Assert.Single(plan.Orders).Host.Metadata.Name);
    }

    [Fact]
    public void Authority_in_use_does_not_pass_for_its_own_replacement()
    {
        using var present = CertificateAuthority.Create("etcd", Now, TimeSpan.FromDays(100));
        var same = new HostAuthoritySuccessor { Certificate = present.CertificatePem };

        var plan = AuthorityPlan.Of(new RotationSeen(new CertRotation(), [Controller("c0", present, same)], null, false), AuthorityName.Etcd);

        Assert.Equal(("SameKey", null), (plan.Fault?.Reason, plan.Status.Authority?.Phase));
    }

    /// <summary>It would come back with the old CA only, and reach nobody.</summary>
    [Fact]
    public void Machine_that_has_never_reported_holds_up_a_replacement_and_is_named()
    {
        using var present = CertificateAuthority.Create("etcd", Now, TimeSpan.FromDays(100));
        var off = new Host { Metadata = new ObjectMeta { Name = "w1" } };
        var rotation = new CertRotation { Metadata = new ObjectMeta { Name = "etcd" } };
        var complete = rotation with
        {
            Status = new CertRotationStatus { Authority = new AuthorityProgress { Phase = AuthorityPhase.Complete } },
        };

        var plan = Plan(rotation);

        Assert.Empty(plan.Orders);
        Assert.Equal("NeverReported", plan.Fault?.Reason);
        Assert.StartsWith("The agent of w1 has never reported", plan.Fault?.Message, StringComparison.Ordinal);
        Assert.Null(Plan(complete).Fault);

        RotationPlan Plan(CertRotation wanted) =>
            AuthorityPlan.Of(new RotationSeen(wanted, [Controller("c0", present, null), off], null, false), AuthorityName.Etcd);
    }

    [Theory]
    [InlineData(HostRole.Controller, "x lacks the key"), InlineData(HostRole.Etcd, "x runs etcd without kube-apiserver")]
    public void Machine_that_would_not_get_the_new_key_holds_the_first_step(HostRole role, string cause)
    {
        using var present = CertificateAuthority.Create("etcd", Now, TimeSpan.FromDays(100));
        var other = Controller("x", present, null);
        var keyless = other.Status.Authorities![0] with { Signer = null };
        other = other with { Status = other.Status with { Role = role, Authorities = [keyless] } };
        var rotation = new CertRotation { Metadata = new ObjectMeta { Name = "etcd" } };

        var plan = AuthorityPlan.Of(new RotationSeen(rotation, [Controller("c0", present, null), other], null, false), AuthorityName.Etcd);

        Assert.Empty(plan.Orders);
        Assert.StartsWith(cause, plan.Fault?.Message, StringComparison.Ordinal);
    }

    /// <summary>The one that signed before is the way back, whoever vouched for it.</summary>
    [Fact]
    public void Second_replacement_goes_on_with_another_object()
    {
        using var first = CertificateAuthority.Create("etcd", Now, TimeSpan.FromDays(100));
        using var second = CertificateAuthority.Create("etcd 2", Now, TimeSpan.FromDays(100));
        using var third = CertificateAuthority.Create("etcd 3", Now, TimeSpan.FromDays(100));
        var old = new HostAuthoritySuccessor { Certificate = second.CertificatePem, Cross = first.CrossSign(second, Now) };
        var rotation = new CertRotation { Metadata = new ObjectMeta { Name = "etcd" } };

        var plan = AuthorityPlan.Of(new RotationSeen(rotation, [Controller("c0", third, old)], null, false), AuthorityName.Etcd);

        Assert.Equal(
            (AuthorityId.Of(third.CertificatePem), AuthorityId.Of(second.CertificatePem)),
            (plan.Status.Authority!.Signer, plan.Status.Authority.Previous));
    }

    [Theory]
    [InlineData(true, AuthorityPhase.Renewing, null)]
    [InlineData(null, AuthorityPhase.Overlapping, "StillInUse")]
    public void Certificate_that_a_kubelet_renews_itself_does_not_hold_up_a_replacement(bool? self, AuthorityPhase phase, string? fault)
    {
        using var old = CertificateAuthority.Create("old", Now, TimeSpan.FromDays(100));
        using var next = CertificateAuthority.Create("next", Now, TimeSpan.FromDays(100));
        var previous = AuthorityId.Of(old.CertificatePem);
        var progress = new AuthorityProgress { Previous = previous, Signer = AuthorityId.Of(next.CertificatePem) };
        var rotation = new CertRotation { Metadata = new ObjectMeta { Name = "ca" }, Status = new CertRotationStatus { Authority = progress } };
        var host = Controller("c0", next, null);
        var status = host.Status with
        {
            Authorities = [host.Status.Authorities![0] with { Certificates = [next.CertificatePem, old.CertificatePem] }],
            Certificates = [new HostCertificate { Path = "/kubelet.pem", SignedBy = previous, Renewable = false, SelfRenewing = self }],
        };

        var plan = AuthorityPlan.Of(new RotationSeen(rotation, [host with { Status = status }], null, false), AuthorityName.Etcd);

        Assert.Equal((phase, fault), (plan.Status.Authority!.Phase, plan.Fault?.Reason));
    }

    /// <summary>kube-apiserver adds to what aggregated APIs trust, and takes nothing away.</summary>
    [Theory]
    [InlineData(AuthorityPhase.Complete, true)]
    [InlineData(AuthorityPhase.Overlapping, false)]
    public void Aggregated_apis_forget_an_authority_that_no_machine_trusts(AuthorityPhase phase, bool forgets)
    {
        using var old = CertificateAuthority.Create("kubernetes", Now, TimeSpan.FromDays(100));
        using var next = CertificateAuthority.Create("kubernetes 2", Now, TimeSpan.FromDays(100));
        var rotation = new CertRotation
        {
            Metadata = new ObjectMeta { Name = "cluster" },
            Spec = new CertRotationSpec { Authority = AuthorityName.Cluster, DistrustOld = phase == AuthorityPhase.Complete },
            Status = new CertRotationStatus
            {
                Authority = new AuthorityProgress
                {
                    Previous = AuthorityId.Of(old.CertificatePem),
                    Signer = AuthorityId.Of(next.CertificatePem),
                },
            },
        };
        string[] trusted = phase == AuthorityPhase.Complete ? [next.CertificatePem] : [old.CertificatePem, next.CertificatePem];
        var controller = Controller("c0", next, null);
        controller = controller with
        {
            Status = controller.Status with
            {
                Authorities = [controller.Status.Authorities![0] with { Name = AuthorityName.Cluster, Certificates = trusted }],
            },
        };
        var seen = new RotationSeen(rotation, [controller], null, false)
        {
            Aggregated = AggregatedTrust.Authorities($"{old.CertificatePem}\n{next.CertificatePem}\n"),
        };

        Assert.Equal(phase, AuthorityPlan.Of(seen, AuthorityName.Cluster).Status.Authority!.Phase);
        Assert.Equal(forgets, RotationDecisions.Decide(seen, Now).Effect is ForgetTrust);
    }

    [Theory]
    [InlineData(false, AuthorityPhase.Overlapping, 0)]
    [InlineData(true, AuthorityPhase.Distrusting, 1)]
    public void Old_authority_goes_only_after_the_sealed_copy_is_stored(bool isStored, AuthorityPhase phase, int orders)
    {
        using var old = CertificateAuthority.Create("etcd", Now, TimeSpan.FromDays(100));
        using var next = CertificateAuthority.Create("etcd 2", Now, TimeSpan.FromDays(100));
        var host = TrustingBoth(next, old);
        var copy = new HostKeyCopy { Sealed = "text", Contents = "both", Stored = isStored };
        host = host with { Status = host.Status with { KeyCopy = copy } };

        var plan = PlanOf(new CertRotation { Spec = new CertRotationSpec { DistrustOld = true } }, host);

        Assert.Equal((phase, orders), (plan.Status.Authority!.Phase, plan.Orders.Count));
    }

    private static string Id(CertificateAuthority authority) => AuthorityId.Of(authority.CertificatePem);

    private static RotationPlan PlanOf(CertRotation rotation, Host controller) =>
        AuthorityPlan.Of(new RotationSeen(rotation, [controller], null, false), AuthorityName.Etcd);

    private static Host TrustingBoth(CertificateAuthority signer, CertificateAuthority other)
    {
        var host = Controller("c0", signer, new HostAuthoritySuccessor { Certificate = other.CertificatePem });
        var both = host.Status.Authorities![0] with { Certificates = [signer.CertificatePem, other.CertificatePem] };
        return host with { Status = host.Status with { Authorities = [both] } };
    }

    private static Host Controller(string name, CertificateAuthority authority, HostAuthoritySuccessor? successor) => new()
    {
        Metadata = new ObjectMeta { Name = name },
        Status = new HostStatus
        {
            Role = HostRole.Controller,
            Authorities =
            [
                new HostAuthority
                {
                    Name = AuthorityName.Etcd,
                    Certificates = [authority.CertificatePem],
                    Signer = AuthorityId.Of(authority.CertificatePem),
                    Successor = successor,
                },
            ],
        },
    };
}
