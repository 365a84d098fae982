using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Crds.Writes;
using Daytwo.Embedded;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Manifests;
using Daytwo.Kubernetes.Objects;
using Daytwo.Kubernetes.Requests;

namespace Daytwo.Unit.Tests.Agent.Reporting;

/// <summary>What agents take for the address of an API, and what the API lets them report.</summary>
public sealed class ApiAddressTests : IDisposable
{
    private readonly EmbeddedApi _api = new();

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Agent_reports_what_the_API_takes()
    {
        var client = new KubernetesClient(new EmbeddedApiTransport(_api));
        var status = new ApplyRequest("test", Force: true, Subresource: "status");
        await new ManifestWriter(client, [CustomResourceDefinition.Resource.Type], "test").Apply(CrdManifests.Yaml, "the kinds", Ct);
        var created = new HostWrite { Metadata = new ObjectMetaWrite { Name = "w1" } };
        var host = (await client.Create(Kinds.Hosts, null, created, CrdsJson.Default.HostWrite, Ct)).Required();

        foreach (var (address, isOne) in new[]
        {
            ("https://10.240.0.5:6443", true), ("https://api.example.com", true), ("https://[fd00::1]:6443", true),
            ("https://10.240.0.5:6443 --insecure", false), ("https://10.240.0.5:6443\n", false), ("https://10.240.0.5:6443/", false),
            ("https://a;reboot", false), ("http://10.240.0.5:6443", false), ("", false), ("https://" + new string('a', 300), false),
        })
        {
            var write = HostWrite.StatusOf(host.Metadata, new HostStatus { ApiServer = address });
            var answer = await client.Apply(Kinds.Hosts, null, "w1", write, CrdsJson.Default.HostWrite, status, Ct);

            Assert.Equal((address, isOne, isOne), (address, ApiAddress.IsValid(address), answer.Error is null));
        }
    }

    public void Dispose() => _api.Dispose();
}
