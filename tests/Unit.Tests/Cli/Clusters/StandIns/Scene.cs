using System.Text;
using System.Text.Json.Nodes;
using Daytwo.Kubernetes.Transport;
using Daytwo.Tests.Support.Sweeping;

namespace Daytwo.Unit.Tests.Cli.Clusters.StandIns;

/// <summary>One story on a <see cref="StandInCluster"/>, on a clock whose waits cost no time. It needs the collection of sweeps.</summary>
internal static class Scene
{
    public static readonly DateTimeOffset Start = new(2026, 5, 1, 12, 0, 0, TimeSpan.Zero);

    public static Task Play(Func<StandInCluster, Task> story) => Play((cluster, _) => story(cluster));

    public static Task Play(Func<StandInCluster, SweepRun, Task> story) => Task.Factory.StartNew(
        () =>
        {
            using var run = new SweepRun(Start, new RequestNames(null), null);
            run.Clock.Drive(
                async () =>
                {
                    using var cluster = await StandInCluster.Start(run);
                    await story(cluster, run);
                    return true;
                },
                TimeSpan.FromHours(1));
        },
        CancellationToken.None,
        TaskCreationOptions.LongRunning | TaskCreationOptions.RunContinuationsAsynchronously,
        TaskScheduler.Default);

    public static ApiResponse Refusal(int code) => Json(code, $$"""{"kind":"Status","code":{{code}},"message":"refused with {{code}}"}""");

    /// <summary>Answers questions about rights as RBAC does for someone who may do all but one thing.</summary>
    public static Func<ApiRequest, ApiResponse?> Without(string verb, string resource) => request =>
    {
        if (!request.Path.EndsWith("/selfsubjectaccessreviews", StringComparison.Ordinal))
        {
            return null;
        }

        var asked = JsonNode.Parse(request.Body.Span)!["spec"]!["resourceAttributes"]!;
        var isDenied = (string?)asked["verb"] == "*" || ((string?)asked["verb"] == verb && (string?)asked["resource"] == resource);
        return Json(201, new JsonObject { ["status"] = new JsonObject { ["allowed"] = !isDenied } }.ToJsonString());
    };

    public static ApiResponse Json(int code, string text) =>
        new(code, new MemoryStream(Encoding.UTF8.GetBytes(text))) { ContentType = "application/json" };
}
