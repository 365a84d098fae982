using System.Text;
using Daytwo.Agent.Procedures.Restoring;
using Daytwo.AgentApi.Restoring;
using static Daytwo.Unit.Tests.Machines.Restoring.RestoringMachine;

namespace Daytwo.Unit.Tests.Machines.Restoring;

public sealed class SnapshotSurveyTests
{
    private const string Sealed = "k8s:enc:aesgcm:v1:key1:text";

    [Theory]
    [InlineData("secrets/default/a", Sealed, "Secret secrets"), InlineData("secrets/default/a", "plain", "Secret secrets")]
    [InlineData("configmaps/default/a", "plain", "BuiltIn configmaps"), InlineData("minions/a", "plain", "BuiltIn nodes")]
    [InlineData("volumeattributesclasses/a", Sealed, "BuiltIn volumeattributesclasses")]
    [InlineData("apiextensions.k8s.io/customresourcedefinitions/a", Sealed, "BuiltIn customresourcedefinitions")]
    [InlineData("apiregistration.k8s.io/apiservices/a", Sealed, "BuiltIn apiservices")]
    [InlineData("events/default/a", Sealed, "Optional "), InlineData("example.com/things/a", Sealed, "Optional ")]
    [InlineData("podsecuritypolicy/a.b", Sealed, "BuiltIn "), InlineData("health", Sealed, "BuiltIn ")]
    [InlineData("podsecuritypolicy/a", "plain", null), InlineData("daytwo.dev/hosts/c0", "{}", null)]
    public void Sample_says_how_much_the_API_needs_it_and_holds_no_plain_text(string path, string value, string? expected)
    {
        var samples = Survey((path, value)).Demands.Samples;

        Assert.Equal(expected, samples.Select(sample => $"{sample.Kind} {sample.Resource?.Plural}").SingleOrDefault());
        Assert.All(samples, sample => Assert.Equal(value == Sealed ? Sealed : "", Encoding.UTF8.GetString(sample.Value)));
    }

    [Fact]
    public void Each_key_of_each_resource_has_one_sample_and_Secrets_come_first()
    {
        var survey = Survey(
            ("events/a", Sealed), ("pods/a", Sealed), ("secrets/a", Sealed), ("secrets/bb", Sealed),
            ("secrets/c", "k8s:enc:aesgcm:v1:key2:"));

        Assert.Equal(["/k8s/secrets/a", "/k8s/secrets/c", "/k8s/pods/a", "/k8s/events/a"], survey.Demands.Samples.Select(one => one.Key));
        Assert.Equal((7, 6), (survey.Revision, survey.Keys));
    }

    [Theory]
    [InlineData("c0", """{"status":{"kubernetesVersion":"v1.37.1+build"}}""", "1.37.1")]
    [InlineData("w0", """{"status":{"kubernetesVersion":"v1.37.1"}}""", null)]
    [InlineData(
        "c0", """{"status":{"kubernetesVersion":"v1.37.1","trial":{"from":"v1.36.3","state":"Running","programs":[]}}}""", "1.36.3")]
    [InlineData(
        "c0", """{"status":{"kubernetesVersion":"v1.37.1","trial":{"from":"v1.36.3","state":"Committed","programs":[]}}}""", "1.37.1")]
    [InlineData("c0", """{"status":{"kubernetesVersion":"v1.37.1","trial":{"from":"v1.36.3","state":"Undone"}}}""", "1.37.1")]
    [InlineData("c0", "{}", null), InlineData("c0", "{", null), InlineData("c0", "[]", null)]
    public void Release_is_that_of_a_controller_and_during_a_trial_the_one_before(string host, string json, string? release)
    {
        var survey = Survey(("daytwo.dev/hosts/" + host, json));

        Assert.Equal(release, survey.ControlPlaneReleases.SingleOrDefault()?.ToString());
        Assert.Empty(survey.KubeletReleases);
    }

    [Fact]
    public void Each_release_of_a_kubelet_is_named_once_and_unreadable_Nodes_are_skipped()
    {
        var survey = Survey(
            ("minions/a", Node("v1.36.3")), ("minions/b", Node("v1.36.3")), ("minions/c", Node("v1.35.4")),
            ("minions/d", "k8s\0\u0012\u007f"), ("minions/e", "json" + Node("v1.30.0")[4..]), ("pods/a", Node("v1.31.0")));

        Assert.Equal([new Version(1, 35, 4), new Version(1, 36, 3)], survey.KubeletReleases.Order());
        Assert.Empty(survey.ControlPlaneReleases);
        Assert.Equal(["nodes", "pods"], survey.Demands.Samples.Select(sample => sample.Resource!.Plural));

        static string Node(string release) => "k8s\0" + Encoding.UTF8.GetString(new[] { 7, 3, 2 }
            .Aggregate(new ProtoWriter().Text(7, release), (inner, field) => new ProtoWriter().Message(field, inner)).Written.Span);
    }

    [Theory]
    [InlineData(true, 1), InlineData(false, 0)]
    public void Only_a_machine_with_an_apiserver_needs_keys(bool hasApi, int missing) => Assert.Equal(
        missing, new DataRequirements(hasApi, null, long.MaxValue).FitOf(Survey(("secrets/a", Sealed)).Demands).Missing.Length);

    [Fact]
    public void Each_sample_that_cannot_be_read_is_reported_with_its_kind_and_resource()
    {
        var demands = Survey(("secrets/a", Sealed), ("pods/a", "plain"), ("configmaps/a", Sealed), ("events/a", Sealed)).Demands;

        var missing = new DataRequirements(true, null, long.MaxValue).FitOf(demands).Missing;

        Assert.Equal(["Secret secrets", "BuiltIn configmaps", "Optional "], missing.Select(key => $"{key.Kind} {key.Resource?.Plural}"));
        Assert.All(missing, key => Assert.Contains("key1", key.Name, StringComparison.Ordinal));
    }

    [Theory]
    [InlineData(0, true), InlineData(1, false)]
    public void Data_and_one_percent_must_be_below_the_quota(long more, bool isTooLarge) => Assert.Equal(
        isTooLarge, new DataRequirements(true, null, (101L << 20) + more).FitOf(new SnapshotDemands(100L << 20, [])).TooLarge is not null);

    [Fact]
    public void Requirements_name_sizes_and_never_show_their_keys()
    {
        var requirements = new DataRequirements(true, KeysWith("key1"), 77L << 20);

        Assert.Matches(@"\b101\b.*\b77\b", requirements.FitOf(new SnapshotDemands(100L << 20, [])).TooLarge);
        Assert.DoesNotContain("key1", requirements.ToString(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("k8s:enc:kms:v2:vault:", "example.com/things/a", true), InlineData("k8s:enc:kms:v2:vault:", "pods/a", false)]
    [InlineData("k8s:enc:kms:v2:other:", "secrets/a", false), InlineData("k8s:enc:cut", "secrets/a", false)]
    [InlineData("plain", "pods/a", true), InlineData("plain", "secrets/a", false)]
    public void Any_entry_counts_only_for_resources_that_are_not_stable(string value, string path, bool isReadable)
    {
        var keys = new StoredSecrets(KeysWith("key1").Replace("[aesgcm", "[kms: {name: vault}, aesgcm", StringComparison.Ordinal));

        Assert.Equal(isReadable, keys.Missing(Assert.Single(Survey((path, value)).Demands.Samples)) is null);
    }

    /// <summary>The database also has a Secret of another cluster, which never counts.</summary>
    private static SnapshotSurvey Survey(params (string Path, string Value)[] objects) => SnapshotSurvey.Read(
        new MemoryPages(DatabaseOf(
        [
            ("/k9s/secrets/a", "k8s:enc:aesgcm:v1:foreign:"u8.ToArray()),
            .. objects.Select(one => ("/k8s/" + one.Path, Encoding.UTF8.GetBytes(one.Value))),
        ])),
        "/k8s",
        ["c0"],
        default);
}
