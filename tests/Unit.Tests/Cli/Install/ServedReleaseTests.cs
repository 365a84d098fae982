using Daytwo.Tests.Support.Sweeping;
using Daytwo.Unit.Tests.Cli.Clusters.StandIns;

namespace Daytwo.Unit.Tests.Cli.Install;

/// <summary>An old apiserver would take only a part of the objects, so 'install' asks for its release first.</summary>
[Collection(RefusalSweep.Alone)]
public sealed class ServedReleaseTests
{
    [Theory]
    [InlineData(200, """{"gitVersion":"v1.29.15"}""", "need v1.30 or later")]
    [InlineData(403, """{"kind":"Status","code":403,"message":"the release is secret"}""", "the release is secret")]
    [InlineData(500, """{"kind":"Status","code":500,"message":"the apiserver is broken"}""", "the apiserver is broken")]
    public Task Nothing_is_installed_on_an_old_or_unknown_release(int code, string answer, string cause) =>
        Scene.Play(async (cluster, run) =>
        {
            run.OtherEndpoints = request => request.Path == "/version" ? Scene.Json(code, answer) : null;

            var ran = await cluster.Run("install --image example.com/daytwo:1 LOGIN");

            Assert.NotEqual(0, ran.Code);
            Assert.Contains(cause, ran.Error, StringComparison.Ordinal);
            Assert.All(run.Api.Requests, request => Assert.Equal("GET /version", request));
        });
}
