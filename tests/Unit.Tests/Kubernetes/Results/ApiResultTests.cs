using System.Text;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Results;
using Daytwo.Kubernetes.Transport;

namespace Daytwo.Unit.Tests.Kubernetes.Results;

public sealed class ApiResultTests
{
    [Fact]
    public async Task OrNull_returns_the_object() =>
        Assert.Equal("w1", (await Get(200, """{"metadata":{"name":"w1"}}""")).OrNull()!.Metadata.Name);

    [Fact]
    public async Task OrNull_is_null_for_404() => Assert.Null((await Get(404, Status(404))).OrNull());

    [Fact]
    public async Task OrNull_throws_the_message_of_every_other_refusal()
    {
        foreach (var code in Enumerable.Range(400, 112).Where(code => code != 404))
        {
            var result = await Get(code, Status(code));

            Assert.Contains($"refused with {code}", Assert.Throws<ApiErrorException>(result.OrNull).Message, StringComparison.Ordinal);
        }
    }

    private static string Status(int code) =>
        $$"""{"kind":"Status","status":"Failure","code":{{code}},"message":"refused with {{code}}"}""";

    private static ValueTask<ApiResult<Node>> Get(int code, string body) =>
        new KubernetesClient(new OneAnswer(code, body)).Get(Node.Resource, null, "w1", CancellationToken.None);

    private sealed class OneAnswer(int code, string body) : IApiTransport
    {
        public ValueTask<ApiResponse> Send(ApiRequest request, CancellationToken ct) => ValueTask.FromResult(
            new ApiResponse(code, new MemoryStream(Encoding.UTF8.GetBytes(body))) { ContentType = "application/json" });
    }
}
