using System.Text.Json.Nodes;
using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Crds.Rotations;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Results;
using Daytwo.Operator.CertRotations;
using static Daytwo.Crds.Rotations.AuthorityPhase;
using static Daytwo.Unit.Tests.Operator.CertRotations.AuthorityScenes;
using static Daytwo.Unit.Tests.Operator.CertRotations.RotationScenes;

namespace Daytwo.Unit.Tests.Operator.CertRotations;

/// <summary>How the replacement of a CA begins and ends, also for aggregated APIs.</summary>
public sealed class AuthorityCourseTests
{
    [Theory]
    [InlineData(Switched), InlineData(Both), InlineData(Old)]
    public void Undo_remembers_which_authority_was_the_new_one(string state)
    {
        var progress = Scene("undo", Signing, Member("c0", state)).Decide().Status.Authority!;

        Assert.Equal((Id("old"), Id("new")), (progress.Previous, progress.Signer));
    }

    [Theory]
    [InlineData(AuthorityName.Cluster, Switched, "spec.distrustOld"), InlineData(AuthorityName.Cluster, New, "metrics-server")]
    [InlineData(AuthorityName.Etcd, New, null)]
    public void User_is_told_what_is_left_to_do(AuthorityName name, string state, string? advice)
    {
        var message = Of(name, Scene("", Overlapping, Member("c0", state))).Decide().Message();

        Assert.Equal(advice, "spec.distrustOld metrics-server".Split(' ').SingleOrDefault(message.Contains));
    }

    [Theory]
    [InlineData(AuthorityName.Etcd, "e0", false, "NotOurs Stalled")]
    [InlineData(AuthorityName.Cluster, "e0", false, "Current Reconciling c0")]
    [InlineData(AuthorityName.Etcd, "w0", false, "Current Reconciling c0"), InlineData(AuthorityName.Etcd, "c1", false, "NotOurs Stalled")]
    [InlineData(AuthorityName.Etcd, "c1", true, "Current Reconciling c0")]
    public void Only_the_start_is_refused_for_a_machine_that_needs_the_key(AuthorityName name, string other, bool begun, string outcome)
    {
        Host[] hosts = [Member("c0", Prepared), Member(other, "trusts:old")];

        Assert.Equal(outcome, Of(name, begun ? Scene("", Trusting, hosts) : Seen(EtcdCa, new(), hosts)).Decide().Outcome());
    }

    [Theory]
    [InlineData("", "Current Reconciling c0"), InlineData("refused", "AlreadyDone Stalled")]
    public void Refusal_stays_when_machines_get_a_new_authority_of_a_later_rotation(string before, string outcome)
    {
        var status = before.Length == 0 ? new() : Seen(EtcdCa, new(), Member("c0", Old + " did:Etcd/r")).Decide().Status;

        Assert.Equal(outcome, Seen(EtcdCa, status, Member("c0", Prepared + " did:Etcd/r")).Decide().Outcome());
    }

    [Theory]
    [InlineData("task"), InlineData("renewal"), InlineData("signer")]
    public void Rotation_is_not_refused_for_its_own_work(string trace)
    {
        var status = new CertRotationStatus
        {
            LastRenewal = trace == "renewal" ? new() { Host = "c0" } : null,
            Authority = trace == "signer" ? new() { Signer = Id("new") } : null,
        };
        var seen = Seen(EtcdCa, status, Member("c0", New + " did:Etcd/r"));

        Assert.Null(RepeatedRotation.Refusal(seen with { Task = trace == "task" ? TaskOf("c0", HostTaskState.Running) : null }));
    }

    [Theory]
    [InlineData(New, "", "old", true), InlineData(New, "", "new", false), InlineData(Old, "undo", "old", false)]
    [InlineData(Old, "undo", "new", true)]
    public void Aggregated_apis_forget_only_an_authority_that_is_gone(string state, string how, string trusted, bool forgets)
    {
        var seen = Scene(how, Distrusting, Member("c0", state)) with { Aggregated = [Id(trusted)!] };

        Assert.Equal(forgets, Of(AuthorityName.Cluster, seen).Decide().Effect is ForgetTrust);
    }

    [Theory]
    [InlineData(AuthorityName.Cluster, Complete, "old"), InlineData(AuthorityName.FrontProxy, Distrusting, "later")]
    [InlineData(AuthorityName.Etcd, Complete, null), InlineData(AuthorityName.Cluster, Overlapping, null)]
    public async Task Aggregated_trust_is_read_at_the_end_from_the_field_of_the_ca(AuthorityName name, AuthorityPhase phase, string? ca)
    {
        var (old, later) = (Authorities["old"].CertificatePem, Authorities["later"].CertificatePem);
        var data = new JsonObject { ["client-ca-file"] = $"{old}\n{old}\n", ["requestheader-client-ca-file"] = later };
        var api = new CannedApi(_ => (200, $$"""{"data": {{data}} }"""));

        var trusted = await new AggregatedTrust(new(api)).Read(Of(name, Scene("", phase)).Rotation, CancellationToken.None);

        Assert.Equal((Id(ca), ca is null), (trusted.SingleOrDefault(), api.Requests.IsEmpty));
    }

    [Theory]
    [InlineData(200, "", true), InlineData(404, "NotFound", true), InlineData(403, "Forbidden", false)]
    public async Task Missing_trust_is_none_and_a_refusal_is_a_failure(int code, string reason, bool works)
    {
        var api = new CannedApi(_ => code == 200 ? (code, "{}") : CannedApi.Refusal(code, reason));
        var (trust, rotation) = (new AggregatedTrust(new KubernetesClient(api)), Of(AuthorityName.Cluster, Scene("", Complete)).Rotation);

        var outcome = await trust.Forget(CancellationToken.None);
        var error = await Record.ExceptionAsync(async () => Assert.Empty(await trust.Read(rotation, CancellationToken.None)));

        Assert.Equal((works, works ? null : typeof(ApiErrorException)), (outcome.Failure is null, error?.GetType()));
        Assert.Equal(["DELETE", "GET"], api.Requests.Select(request => request.Method));
    }

    private static RotationSeen Of(AuthorityName name, RotationSeen seen)
    {
        var hosts = seen.Hosts.Select(host => host with
        {
            Status = host.Status with { Programs = null, Authorities = [host.Status.Authorities![0] with { Name = name }] },
        });
        return seen with { Rotation = seen.Rotation with { Spec = seen.Rotation.Spec with { Authority = name } }, Hosts = [.. hosts] };
    }
}
