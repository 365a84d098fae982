using Daytwo.Bootstrap.Removing;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Results;
using Daytwo.Kubernetes.Transport;
using Daytwo.Unit.Tests.Bootstrap.Support;

namespace Daytwo.Unit.Tests.Bootstrap.Removing;

public sealed class HostRemovalTests : IDisposable
{
    private readonly TestCluster _cluster = new();

    [Fact]
    public async Task Worker_is_not_wiped_with_a_login_that_has_expired()
    {
        await _cluster.Apply();
        var before = _cluster["w1"].Tree("/");
        var removal = new HostRemoval(
            _cluster.Spec, _cluster.Open, new KubernetesClient(new Expired()), TimeProvider.System, (_, _) => { });

        await Assert.ThrowsAsync<ApiErrorException>(() => removal.Run("w1", new HostRemovalOptions(), default));

        Assert.Equal(before, _cluster["w1"].Tree("/"));
    }

    public void Dispose() => _cluster.Dispose();

    private sealed class Expired : IApiTransport
    {
        public ValueTask<ApiResponse> Send(ApiRequest request, CancellationToken ct) => ValueTask.FromResult(
            new ApiResponse(401, new MemoryStream("""{"kind":"Status","code":401,"message":"Unauthorized"}"""u8.ToArray()))
            {
                ContentType = "application/json",
            });
    }
}
