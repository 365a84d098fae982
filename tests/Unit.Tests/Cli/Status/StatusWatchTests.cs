using System.Text.Json.Nodes;
using Daytwo.Cli.Status;
using Daytwo.Kubernetes.Configuration;
using Daytwo.Kubernetes.Results;
using Daytwo.Kubernetes.Transport;
using Daytwo.Unit.Tests.Cli.Support;

namespace Daytwo.Unit.Tests.Cli.Status;

public sealed class StatusWatchTests
{
    [Fact]
    public async Task Watch_outlasts_failures_of_the_API_and_ends_at_a_mistake_of_the_user()
    {
        var busy = new ApiErrorException(new ApiError(default, 429, "", "slow down", [], null));
        var looks = new Queue<Exception?>(
        [
            busy, busy, new HttpIOException(HttpRequestError.ResponseEnded, "dropped"), new ApiProtocolException("half an answer"), null, null,
            new ConfigurationException("no such context"),
        ]);
        using StringWriter output = new(), error = new();
        var watch = new StatusWatch(DaytwoProgram.Surroundings(output, error) with { Time = new HurriedClock() }, StatusFormat.Json);
        var view = new StatusView(new StoryCluster().Objects, StoryCluster.Now);

        await Assert.ThrowsAsync<ConfigurationException>(() => watch.Run(
            () => looks.Dequeue() is { } failure ? throw failure : Task.FromResult(view), TestContext.Current.CancellationToken));

        Assert.Matches("^daytwo: 429: slow down\ndaytwo: dropped.*\ndaytwo: half an answer\n$", error.ToString());
        var report = JsonNode.Parse(output.ToString())!;
        var (host, backup) = (report["hosts"]![0]!, report["etcdBackups"]![0]!);
        Assert.Equal("true true True True", $"{host["ready"]} {host["good"]} {backup["rpoMet"]} {backup["promiseMet"]}");
    }
}
