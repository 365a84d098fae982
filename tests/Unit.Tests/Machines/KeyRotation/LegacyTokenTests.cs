using System.Text.Json.Nodes;
using Daytwo.Agent.Procedures.KeyRotation;

namespace Daytwo.Unit.Tests.Machines.KeyRotation;

public sealed class LegacyTokenTests
{
    /// <summary>Kubernetes notes no use where something else checks the token, or its client has not needed it yet.</summary>
    [Theory]
    [InlineData("{}", "legacy token shop/ci (no use recorded)")]
    [InlineData("""{"kubernetes.io/legacy-token-last-used": "2026-12-01"}""", "legacy token shop/ci (last used 2026-12-01)")]
    [InlineData("""{"kubernetes.io/legacy-token-invalid-since": "2026-12-01"}""", null)]
    public void Every_token_that_works_is_a_holder(string labels, string? name)
    {
        var secret = JsonNode.Parse($$"""{"metadata": {"namespace": "shop", "name": "ci", "labels": {{labels}} }, "data": {"token": "YQ=="} }""");

        Assert.Equal(name, TokenHolders.Legacy([secret!]).SingleOrDefault()?.Name);
    }
}
