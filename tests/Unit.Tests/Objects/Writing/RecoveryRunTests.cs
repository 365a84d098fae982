using System.Text.Json.Nodes;
using Daytwo.Objects.Checking;
using Daytwo.Objects.Recovery;

namespace Daytwo.Unit.Tests.Objects.Writing;

/// <summary>The cluster changes, or stops answering, after the plan was made.</summary>
public sealed class RecoveryRunTests : IDisposable
{
    private const string Account = "apiVersion: v1\nkind: ServiceAccount\n";
    private const string NewAccount = Account + "metadata: {name: default}";
    private const string SavedAccount = Account + "metadata: {name: default, uid: old}\nimagePullSecrets: [{name: saved}]";
    private const string ChangedAccount = NewAccount + "\nimagePullSecrets: [{name: theirs}]";

    private const string HeldSet = """
        apiVersion: apps/v1
        kind: StatefulSet
        metadata: {name: db, uid: old}
        spec:
          updateStrategy: {type: OnDelete}
          selector: {matchLabels: {app: db}}
          template: {metadata: {labels: {app: db}}, spec: {containers: [{name: c, image: db}]}}
        status: {currentRevision: db-1, updateRevision: db-2}
        """;

    private readonly EmbeddedRecovery _cluster = new();

    public void Dispose() => _cluster.Dispose();

    [Theory]
    [InlineData(false, ChangedAccount)]
    [InlineData(true, ChangedAccount)]
    [InlineData(false, NewAccount + "\nautomountServiceAccountToken: false")]
    [InlineData(true, Account + "metadata: {name: default, annotations: {role: reader}}")]
    [InlineData(false, Account + "metadata: {name: default, finalizers: [example.com/keep]}")]
    public async Task Default_account_that_somebody_changed_after_the_plan_stays_and_fails_the_check(bool existed, string changed)
    {
        var plan = await PlanAccount(existed);
        var theirs = await _cluster.Apply(changed);

        var results = await _cluster.Run(plan);

        Assert.True(JsonNode.DeepEquals(theirs, await _cluster.Read(NewAccount)));
        Assert.True(await _cluster.Check(plan, results) is [{ Verdict: Verdict.Different, IsFailure: true }]);
    }

    [Theory]
    [InlineData(false, false, NewAccount)]
    [InlineData(true, false, NewAccount)]
    [InlineData(true, true, ChangedAccount)]
    public async Task Default_account_is_replaced_when_it_is_untouched_or_the_user_says_so(bool existed, bool overwrite, string meanwhile)
    {
        var plan = await PlanAccount(existed, overwrite);
        await _cluster.Apply(meanwhile);

        await _cluster.Run(plan);

        Assert.Equal("saved", (await _cluster.Read(NewAccount)).Items("imagePullSecrets").Single().Text("name"));
    }

    [Fact]
    public async Task Default_account_is_finished_although_the_answer_to_its_replacement_was_lost()
    {
        var plan = await PlanAccount(existed: true);
        _cluster.LosesAnswer = request => request.Method == HttpMethod.Put;

        var results = await _cluster.Run(plan);

        Assert.Equal((RecoveryOutcome.Replaced, null), (results[0].Outcome, results[0].Problem));
        Assert.False(FieldManagers.IsUnfinished(await _cluster.Read(NewAccount)));
    }

    [Fact]
    public async Task StatefulSet_keeps_its_revision_although_some_reads_get_no_answer()
    {
        var (plan, reads) = (await _cluster.Plan([HeldSet]), 0);
        _cluster.LosesAnswer = request => request.Method == HttpMethod.Get && ++reads is 1 or 3;

        var results = await _cluster.Run(plan);

        Assert.Null(Assert.Single(results).Problem);
        Assert.Equal("db-1", (await _cluster.Read(HeldSet)).Map("status").Text("currentRevision"));
    }

    [Fact]
    public async Task StatefulSet_that_cannot_be_read_is_reported_and_left_to_the_next_run()
    {
        var plan = await _cluster.Plan([HeldSet]);
        _cluster.LosesAnswer = request => request.Method == HttpMethod.Get;

        var results = await _cluster.Run(plan);

        Assert.StartsWith("it was not seen to keep db-1", Assert.Single(results).Problem, StringComparison.Ordinal);
        _cluster.LosesAnswer = _ => false;
        Assert.Equal(RecoveryAction.Finish, (await _cluster.Plan([HeldSet])).Steps.Single().Action);
    }

    [Fact]
    public async Task No_field_manager_names_an_owner_that_is_gone()
    {
        const string Orphan = """
            apiVersion: v1
            kind: ConfigMap
            data: {a: b}
            metadata:
              name: result
              ownerReferences: [{apiVersion: batch/v1, kind: Job, name: import, uid: gone}]
              managedFields:
              - {manager: writer, operation: Update, apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:a': {}}}}
              - {manager: linker, operation: Update, apiVersion: v1, fieldsType: FieldsV1,
                 fieldsV1: {'f:metadata': {'f:ownerReferences': {'.': {}, 'k:{"uid":"gone"}': {}}}}}
            """;

        await _cluster.Run(await _cluster.Plan([Orphan]));

        Assert.Equal("writer", Assert.Single((await _cluster.Read(Orphan)).Map("metadata").Items("managedFields")).Text("manager"));
    }

    [Fact]
    public async Task Labels_of_a_job_that_had_its_uid_get_the_new_one()
    {
        const string Job = """
            apiVersion: batch/v1
            kind: Job
            metadata: {name: import, uid: old, labels: {team: a, controller-uid: old, batch.kubernetes.io/controller-uid: old}}
            spec: {template: {spec: {restartPolicy: Never, containers: [{name: c, image: import}]}}}
            """;

        await _cluster.Run(await _cluster.Plan([Job]));

        var metadata = (await _cluster.Read(Job)).Map("metadata");
        string[] labels = ["controller-uid", "batch.kubernetes.io/controller-uid"];
        Assert.All(labels, label => Assert.Equal(metadata.Text("uid"), metadata.Map("labels").Text(label)));
    }

    private async Task<RecoveryPlan> PlanAccount(bool existed, bool overwrite = false)
    {
        if (existed)
        {
            await _cluster.Apply(NewAccount);
        }

        var plan = await _cluster.Plan([SavedAccount], overwrite);
        Assert.Equal(existed ? RecoveryAction.Replace : RecoveryAction.Create, plan.Steps.Single().Action);
        return plan;
    }
}
