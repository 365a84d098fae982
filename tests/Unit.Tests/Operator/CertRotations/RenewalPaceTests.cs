using Daytwo.Crds.Hosts;
using Daytwo.Crds.Rotations;
using Daytwo.Operator.Hosts;
using Daytwo.Operator.Hosts.Gating;
using static Daytwo.Unit.Tests.Operator.CertRotations.RotationScenes;

namespace Daytwo.Unit.Tests.Operator.CertRotations;

public sealed class RenewalPaceTests
{
    private static readonly HostStatus Due = new() { Certificates = [Aged(66)] }, Fresh = new() { Certificates = [Aged(1)] };
    private static readonly CertRotationStatus Running = new() { Conditions = [new() { Type = "Reconciling", Status = "True" }] };

    [Theory]
    [InlineData(179, 180, 66, true, "Waiting Reconciling"), InlineData(180, 181, 66, true, "Current Reconciling w1")]
    [InlineData(10, 10, 66, true, "Current Reconciling w1"), InlineData(10, 11, 1, true, "Current")]
    [InlineData(10, 11, 1, false, "NotInUse Reconciling"), InlineData(10, 10, 1, false, "NotInUse")]
    [InlineData(10, 10, 66, false, "Current Reconciling w1"), InlineData(10, 10, 100, true, "Expired Reconciling w1")]
    public void Rotation_keeps_its_place_while_it_awaits_a_report(int ended, int reported, int age, bool used, string outcome)
    {
        var status = Running with { LastRenewal = new() { Host = "w0", CompletedAt = Now.AddSeconds(-ended) } };
        var next = Machine("w1", new() { Certificates = [Aged(age) with { Served = used }] });

        var decision = Seen(new(), status, Machine("w0", Fresh, reported), next).Decide();

        Assert.Equal((outcome, ended == 179), (decision.Outcome(), decision.WakeAt == Now.AddSeconds(1)));
    }

    [Theory]
    [InlineData(true, true, "Waiting Reconciling"), InlineData(true, false, "Waiting"), InlineData(false, true, "Waiting")]
    public void Rotation_that_ran_keeps_its_place_only_behind_a_command(bool ran, bool isCommand, string outcome)
    {
        var gate = new OperationGate([new(OperationKind.Apply, "A", true, "") { IsCommand = isCommand }]);

        var decision = (Seen(new(), ran ? Running : new(), Machine("w0", Due)) with { Gate = gate }).Decide();

        Assert.Equal((outcome, Now + OperationGate.PollInterval), (decision.Outcome(), decision.WakeAt));
    }

    /// <param name="minutes">Since the task failed; null when its agent did not answer.</param>
    [Theory]
    [InlineData(null, false, 0, false, "Current Reconciling w1"), InlineData(null, false, 180, false, "MachineFailed Reconciling w1")]
    [InlineData(null, true, 0, false, "MachineFailed Reconciling w1"), InlineData(null, true, 0, true, "Waiting")]
    [InlineData(null, true, 180, true, "MachineFailed Stalled"), InlineData(14, false, 0, false, "MachineFailed Stalled")]
    [InlineData(15, false, 0, false, "Current Reconciling w1"), InlineData(15, true, 0, false, "MachineFailed Reconciling w1")]
    [InlineData(15, false, 180, false, "MachineFailed Reconciling w1")]
    public void Failure_ends_when_its_machine_works_and_is_done(int? minutes, bool isDue, int silence, bool isPaused, string outcome)
    {
        CertRotationStatus status = new() { LastFailure = new() { Host = "w0", CompletedAt = Now - (minutes * TimeSpan.FromMinutes(1)) } };
        var seen = Seen(new() { Paused = isPaused }, status, Machine("w0", isDue ? Due : Fresh, silence), Machine("w1", Due));

        Assert.Equal(outcome, seen.Decide().Outcome());
    }

    [Fact]
    public void Failure_stays_while_it_is_unknown_what_is_left_to_do()
    {
        CertRotationStatus status = new() { LastFailure = new() { Host = "w0", CompletedAt = Now.AddHours(-1) } };
        var seen = Seen(new() { Key = KeyName.Encryption }, status, Machine("w0", Fresh)) with { ClusterUnknown = "why" };

        Assert.Equal(status.LastFailure, seen.Decide().Status.LastFailure);
    }

    [Fact]
    public void Failure_that_leaves_nothing_to_do_is_looked_at_again_after_its_pause()
    {
        var decision = Seen(new(), new() { LastFailure = new() { Host = "w0", CompletedAt = Now } }, Machine("w0", Fresh)).Decide();

        Assert.Equal(("MachineFailed Stalled", Now.AddMinutes(15)), (decision.Outcome(), decision.WakeAt));
    }

    [Theory]
    [InlineData("w0", HostTaskState.Succeeded, "Current Reconciling"), InlineData("w0", HostTaskState.Running, "MachineFailed Reconciling")]
    [InlineData("w1", HostTaskState.Succeeded, "MachineFailed Reconciling")]
    [InlineData("w1", HostTaskState.Failed, "MachineFailed Stalled")]
    public void Failure_is_cleared_by_a_success_of_the_same_machine(string host, HostTaskState state, string outcome)
    {
        var seen = Seen(new(), new() { LastFailure = new() { Host = "w0", CompletedAt = Now } }, Machine("w0", Due), Machine("w1", Due));

        Assert.Equal(outcome, (seen with { Task = TaskOf(host, state) }).Decide().Outcome());
    }

    [Theory]
    [InlineData(null, 0, "Current Reconciling w1"), InlineData("w2", 0, "Current Reconciling w2"), InlineData("w9", 0, "NoCertificates")]
    [InlineData("w0", 0, "Waiting"), InlineData("w0", 180, "Waiting")]
    public void Machines_that_are_paused_silent_or_not_named_are_passed_over(string? only, int silence, string outcome)
    {
        var paused = Machine("w0", Due, silence) with { Spec = new() { Paused = true } };

        var decision = Seen(new() { Hosts = only is null ? null : [only] }, new(), Machine("w2", Due), paused, Machine("w1", Due)).Decide();

        Assert.Equal((outcome, silence > 0 ? Now.AddMinutes(3) : null), (decision.Outcome(), decision.WakeAt));
    }

    [Theory]
    [InlineData(1, 66, false, "NotRenewable Stalled", 65), InlineData(1, 66, true, "NotRenewable Stalled", 65)]
    [InlineData(66, 66, true, "MachineFailed Reconciling w0", null), InlineData(66, 66, false, "NotRenewable Reconciling w0", null)]
    [InlineData(1, 60, false, "Current", 6), InlineData(62, 60, false, "Current", 4)]
    public void Keyless_certificate_stalls_when_due_and_hides_no_failure(int age, int keyless, bool failed, string outcome, int? wake)
    {
        var foreign = Aged(keyless) with { Renewable = false, Subject = "CN=x" };
        var w0 = Machine("w0", new() { Certificates = [Aged(0), Aged(age), foreign, foreign with { ExpiresAt = Now.AddDays(900) }] });

        var result = Seen(new(), new() { LastFailure = failed ? new() { Host = "w0", CompletedAt = Now.AddDays(-1) } : null }, w0).Decide();

        Assert.Equal((outcome, wake), (result.Outcome(), (result.WakeAt - Now)?.Days));
        Assert.Equal(Now.AddDays(66 - age), result.Status.NextRenewalAt);
    }

    [Theory]
    [InlineData(50, 50), InlineData(51, 50), InlineData(49, 49)]
    public void Task_names_no_more_certificates_than_the_api_takes(int due, int ordered)
    {
        var host = Machine("w0", new() { Certificates = [.. Enumerable.Range(0, due).Select(one => Aged(66) with { Path = $"/{one}" })] });

        var order = Assert.IsType<MachineEffect.Order>(Seen(new(), new(), host).Decide().Effect);

        Assert.Equal(Enumerable.Range(0, ordered).Select(one => $"/{one}"), order.Spec.Renew!.Certificates);
    }

    [Theory]
    [InlineData(3, null), InlineData(4, "1"), InlineData(8, "5")]
    public void Fault_names_three_certificates_and_counts_the_rest(int expired, string? rest)
    {
        var words = Seen(new(), new(), Machine("wa", new() { Certificates = [.. Enumerable.Repeat(Aged(100), expired)] }))
            .Decide().Message().Split(' ');

        Assert.Equal((3, rest), (words.Count(word => word == "/a.pem"), words.SingleOrDefault(word => word.Any(char.IsDigit))));
    }

    [Theory]
    [InlineData(true, "CN=other", 1, "Current Reconciling w0"), InlineData(false, "CN=other", 1, "NotRenewable Stalled")]
    [InlineData(false, "CN=w0-ca@1", 1, "Current"), InlineData(false, "CN=w0-ca@1", 66, "NotRenewable Stalled")]
    public void Leak_concerns_every_certificate_but_one_that_a_kubelet_made(bool renewable, string issuer, int age, string outcome)
    {
        var certificate = Aged(age) with { Renewable = renewable, Issuer = issuer, Subject = "CN=x" };
        var (w0, w1) = (Machine("w0", new() { Certificates = [certificate] }), Machine("w1", new() { Certificates = [Aged(0)] }));

        Assert.Equal(outcome, Seen(new() { RenewIssuedBefore = Now }, new(), w0, w1).Decide().Outcome());
    }

    [Fact]
    public void Too_short_a_validity_is_laid_to_the_first_machine_that_has_certificates()
    {
        var spec = new CertRotationSpec { Validity = TimeSpan.FromHours(1) };
        var seen = Seen(spec, new(), Machine("w2", Fresh), Machine("w0", new()), Machine("w1", Fresh));

        Assert.Contains("w1", seen.Decide().Message(), StringComparison.Ordinal);
    }

    [Fact]
    public void Machine_that_is_not_named_tells_of_authorities_and_clients_but_refuses_no_validity()
    {
        var certificate = Aged(1) with { Issuer = "CN=ca", Subject = "CN=proxy", Fingerprint = "new" };
        var named = Machine("w0", new() { Certificates = [certificate], MinCertificateValidity = TimeSpan.FromHours(1) });
        var other = Machine("c0", new()
        {
            Certificates = [new() { Subject = "CN=ca", ExpiresAt = Now.AddDays(49) }],
            Clients = [new() { User = "proxy", Certificate = "old" }],
        });

        var decision = Seen(new() { Hosts = ["w0"], Validity = TimeSpan.FromHours(1) }, new(), named, other).Decide();

        Assert.Equal(("NotInUse", Now.AddDays(32)), (decision.Outcome(), decision.Status.NextRenewalAt));
    }

    [Theory]
    [InlineData(false, false, true), InlineData(true, false, false), InlineData(false, true, false)]
    public void Rotation_asks_to_begin_only_before_its_first_task(bool ran, bool hasTask, bool begins)
    {
        var seen = Seen(new(), ran ? Running : new()) with { Task = hasTask ? TaskOf("w0", HostTaskState.Running) : null };

        Assert.Equal(begins, seen.BeginsWith(Running));
    }

    [Theory]
    [InlineData(50, 20, false, 33), InlineData(0, 0, false, 66), InlineData(150, 20, false, 66), InlineData(50, 20, true, 66)]
    public void Certificate_ends_with_the_last_authority_of_its_issuers_name(int days, int formerDays, bool isLeaf, int due)
    {
        var authority = new HostCertificate { Subject = "CN=ca", ExpiresAt = Now.AddDays(days), Renewable = isLeaf };
        HostCertificate[] all = [Aged(0) with { Issuer = "CN=ca" }, authority, authority with { ExpiresAt = Now.AddDays(formerDays) }];

        Assert.Equal(Now.AddDays(due), Seen(new(), new(), Machine("w0", new() { Certificates = all })).Decide().Status.NextRenewalAt);
    }
}
