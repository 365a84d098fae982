using Daytwo.Agent.Procedures.Restoring;
using Daytwo.AgentApi.Protocol;
using Daytwo.AgentApi.Restoring;
using Daytwo.Bootstrap;
using Daytwo.Bootstrap.Restoring;
using Daytwo.Unit.Tests.Bootstrap.Support;

namespace Daytwo.Unit.Tests.Bootstrap.Restoring;

public sealed class RestoreWithVersionsTests : RestoreStory
{
    private const string All = "c0 c1 c2 w0 w1";

    public RestoreWithVersionsTests() => Release = new WantedRelease(null);

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Release_is_switched_also_on_a_busy_worker_between_closing_the_api_and_exchanging_the_data(bool undo)
    {
        var order = await Reach(undo ? RestorePhase.Finished : RestorePhase.Ready);
        Machines.Fail("w0", RestoreVerbs.SwitchRelease.Name, busy: true, times: 2);

        await (undo ? Undo() : Apply());

        Assert.Equal(
            [undo ? "lock c0 c1 c2" : $"prepare-release {All}", "CloseApi c0 c1 c2", $"switch-release {All}", "ExchangeData c0 c1 c2"],
            Steps.Skip(undo ? 0 : 2).Take(4));
        Assert.Equal(["Finish c0 c1 c2", $"await-worker {All}"], Steps[^2..]);
        Assert.All(Machines.Orders(RestoreVerbs.SwitchRelease), one => Assert.Equal(new(order.Id, "v1.36.3", undo), one.Order));
    }

    [Theory]
    [InlineData("w1", "check-release", "lock")]
    [InlineData("w1", "prepare-release", "CloseApi")]
    [InlineData("c1", "prepare-release", "CloseApi")]
    [InlineData("c1", "switch-release", "ExchangeData")]
    public async Task Machine_that_cannot_get_the_release_ends_the_restore(string machine, string verb, string notTaken)
    {
        Machines.Fail(machine, verb);

        Mentions($"{machine}: {verb}", await Refused(Apply));
        Assert.False(Took(notTaken));
    }

    [Theory]
    [InlineData("switch-release", "c0 c1 c2 w0")]
    [InlineData("await-worker", All)]
    public async Task Worker_that_fails_once_the_api_is_closed_is_reported_after_the_restore(string verb, string awaited)
    {
        Machines.Fail("w1", verb);

        Mentions($"w1: {verb}", await Refused(Apply));
        Assert.Equal(["Finish c0 c1 c2", $"await-worker {awaited}"], Steps[^2..]);
    }

    [Fact]
    public async Task Workers_that_are_off_are_a_warning_before_and_a_failure_after_the_restore()
    {
        Machines.Unreachable["w0"] = Machines.Unreachable["w1"] = ScriptedMachines.Silence;

        Assert.Equal(["w0", "w1"], (await Plan()).Warnings.Select(warning => Names(warning)[0]));
        Mentions("w1", await Refused(Apply));
        Assert.True(Took("Finish"));
    }

    [Fact]
    public async Task Worker_that_is_also_the_balancer_must_not_be_off()
    {
        Spec = Spec with { Balancer = Spec.Workers[0] };
        Machines.Unreachable["w0"] = ScriptedMachines.Silence;

        Mentions("w0", await Refused(Plan));
    }

    [Theory]
    [InlineData(true, false, null, true)]
    [InlineData(true, true, null, true)]
    [InlineData(true, true, "1.36.3", true)]
    [InlineData(true, true, "1.36.4", false)]
    [InlineData(false, true, null, false)]
    [InlineData(false, false, null, true)]
    public async Task Restore_that_has_begun_keeps_its_release(bool begunWith, bool wanted, string? named, bool continues)
    {
        Release = begunWith ? Release : null;
        var order = await Reach(RestorePhase.Exchanging);
        Release = wanted ? new(SnapshotSurvey.Release(named)) : null;
        Machines.Fail("w0", RestoreVerbs.CheckRelease.Name);

        if (continues)
        {
            Assert.Equal(order.Kubernetes, (await Plan()).Order.Kubernetes);
        }
        else
        {
            Mentions(order.Kubernetes ?? order.Snapshot, await Refused(Plan));
        }
    }

    [Fact]
    public async Task Order_that_was_prepared_with_a_release_is_not_continued_without()
    {
        await Reach(RestorePhase.Ready);
        Release = null;

        Assert.Null((await Plan()).Order.Kubernetes);
    }

    [Theory]
    [InlineData("v1.36.0", "", null, "v1.36.0")]
    [InlineData("v1.35.4", "", "1.36.0", "v1.36.0")]
    [InlineData("v1.36.3", "1.35.4 1.36.3", "1.35.4", "v1.35.4")]
    [InlineData("v1.36.3", "1.35.4 1.36.3", "1.34.9", null)]
    [InlineData("v1.36.3", "1.35.4 1.35.5", "1.35.4", null)]
    [InlineData(null, "", "1.34.9", "v1.34.9")]
    public void Release_may_be_the_next_or_one_that_an_apiserver_still_had(string? manifest, string hosts, string? named, string? chosen)
    {
        string? found = null;

        var refusal = Record.Exception(() => found = Compare(manifest, hosts, "", "1.37.1", new(SnapshotSurvey.Release(named))).Kubernetes);

        Assert.Equal((chosen, chosen is null), (found, refusal is BootstrapException));
    }

    [Theory]
    [InlineData("1.35.9", false)]
    [InlineData("1.36.0", true)]
    public void Only_a_kubelet_of_a_newer_minor_release_is_named(string kubelet, bool isNamed) => Assert.Equal(
        isNamed, Assert.Single(Compare(null, "", kubelet, "1.35.4").Warnings).Contains(kubelet, StringComparison.Ordinal));

    [Theory]
    [InlineData("v1.99", false, "kubernetes: v1.99.0,")]
    [InlineData("v1.99.2", true, "kubernetes: v1.99.2,")]
    [InlineData("v1.36.1", false, "kubernetes: v1.36.3,")]
    public void Remedy_names_a_whole_release_that_is_no_older_than_the_spec(string manifest, bool adopted, string line)
    {
        Spec = Spec with { Adopted = adopted, Versions = Spec.Versions with { Kubernetes = "v1.36.3" } };

        var remedy = Compare(manifest, "", "", "1.35.4").Problems[^1];

        Mentions(line, remedy);
        Assert.Equal(!adopted, remedy.Contains("daytwo cluster destroy", StringComparison.Ordinal));
    }

    [Fact]
    public void One_member_with_an_older_etcd_is_enough_for_the_remedy()
    {
        Members["c1"] = Members["c1"] with { Version = "3.5.35" };

        Assert.Single(Compare("v1.36.3", "", "", "1.36.3").Problems);
    }

    private RestoreFindings Compare(string? manifest, string hosts, string kubelets, string installed, WantedRelease? wanted = null)
    {
        var survey = new SnapshotSurvey(1, 1, new(0, []), Releases(hosts), Releases(kubelets));
        return new RestoreReleases(Spec, Source.Snapshot with { KubernetesVersion = manifest }, survey)
            .Compare(new Dictionary<string, string> { ["c0"] = installed }, Members, wanted);

        static Version[] Releases(string list) => [.. Names(list).Select(Version.Parse)];
    }
}
