using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Requests;
using Daytwo.Kubernetes.Results;
using Daytwo.Kubernetes.Transport;
using Daytwo.Tests.Support.Sweeping;

namespace Daytwo.Unit.Tests.Agent.Sweeps;

/// <summary>The sweep finds programs that are wrong on purpose. Each looks at the Node w1, which exists.</summary>
[Collection(RefusalSweep.Alone)]
public sealed class RefusalSweepTests
{
    private const string Read = "GET /api/v1/nodes/w1 (#1)";

    private static CancellationToken Ct => CancellationToken.None;

    [Fact]
    public async Task Program_that_passes_on_every_fault_is_right() =>
        Assert.Empty(await Sweep(async (client, _) => new SweepOutcome((await Get(client)).Required().Metadata.Name)));

    [Fact]
    public async Task Refusal_that_is_called_not_found_is_found()
    {
        var findings = await Sweep(async (client, _) => new SweepOutcome("", await Exists(client) ? null : "no node is named w1"));

        Assert.Equal(
            ["ForbiddenForAWhile", "Unauthorized", "Forbidden", "TooManyRequests", "InternalError"],
            findings.Select(finding => finding.Split($" for {Read}: it fails without naming the cause")[0]));
    }

    [Fact]
    public async Task Step_that_is_skipped_is_found() => Assert.Contains(
        $"Forbidden for {Read}: it ends in another state:\n    - drained\n    + not drained",
        await Sweep(async (client, _) => new SweepOutcome(await Exists(client) ? "drained" : "not drained")));

    [Fact]
    public async Task Refusal_without_a_visible_effect_is_found() => Assert.Contains(
        $"Forbidden for {Read}: it continues without an answer, and never asks again",
        await Sweep(async (client, _) =>
        {
            await Exists(client);
            return new SweepOutcome("done");
        }));

    [Fact]
    public async Task Invariant_that_is_broken_for_a_moment_is_found() => Assert.Contains(
        $"Forbidden for {Read}: this does not hold: w1 is never cordoned",
        await Sweep(async (client, run) =>
        {
            run.Always("w1 is never cordoned", () => run.Cluster.Find(Node.Resource, "w1")!.Spec?.Unschedulable != true);
            await Cordon(client, !await Exists(client));
            await Cordon(client, false);
            return new SweepOutcome("done");
        }));

    [Fact]
    public async Task Write_that_is_repeated_after_a_lost_answer_is_found() => Assert.StartsWith(
        "BrokenAfterWrite for PATCH /api/v1/nodes/w1 (#1): it ends in another state",
        Assert.Single(await Sweep(async (client, run) =>
        {
            JsonPatchOperation[] add = [JsonPatchOperation.Add("/metadata/finalizers/-", "example.com/b")];
            await new Daytwo.Waiting.Poll(run.Clock, TimeSpan.FromMinutes(1)).Retry(
                async () => (await client.JsonPatch(Node.Resource, null, "w1", add, null, Ct)).Required(), _ => true, Ct);
            return new SweepOutcome(string.Join(' ', run.Cluster.Find(Node.Resource, "w1")!.Metadata.Finalizers!));
        })),
        StringComparison.Ordinal);

    [Fact]
    public async Task Clock_stands_still_while_work_is_under_way() => Assert.Empty(await Sweep(async (client, run) =>
    {
        using var limit = new CancellationTokenSource(TimeSpan.FromMilliseconds(1), run.Clock);
        await Parallel.ForAsync(0, 200, limit.Token, async (_, _) => await Task.Yield());
        await run.Wait(TimeSpan.FromHours(1));
        return new SweepOutcome($"{(await Get(client)).Required().Metadata.Name} after {run.Clock.Passed}");
    }));

    private static ValueTask<ApiResult<Node>> Get(KubernetesClient client) => client.Get(Node.Resource, null, "w1", Ct);

    private static async Task<bool> Exists(KubernetesClient client) => (await Get(client)).Succeeded(out _);

    private static async Task Cordon(KubernetesClient client, bool isCordoned) => (await client.JsonPatch(
        Node.Resource, null, "w1", [JsonPatchOperation.Add("/spec/unschedulable", isCordoned)], null, Ct)).Required();

    private static Task<IReadOnlyList<string>> Sweep(Func<KubernetesClient, SweepRun, Task<SweepOutcome>> program) =>
        new RefusalSweep(async run =>
        {
            run.Cluster.Apply("{apiVersion: v1, kind: Node, metadata: {name: w1, finalizers: [example.com/a]}, spec: {}}");
            try
            {
                return await program(new KubernetesClient(run.Api), run);
            }
            catch (Exception e) when (e is ApiErrorException or ApiUnreachableException)
            {
                return new SweepOutcome("", e.Message);
            }
        }).Find(SweepDepth.Full);
}
