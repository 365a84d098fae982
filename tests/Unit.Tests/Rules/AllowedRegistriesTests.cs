using System.Text.Json;
using System.Text.Json.Nodes;
using Daytwo.Admission.Policies;
using Daytwo.Admission.Validating;

namespace Daytwo.Unit.Tests.Rules;

/// <summary>The rule judges every spelling of an image as it would judge the full name that a container runtime pulls.</summary>
public sealed class AllowedRegistriesTests
{
    private static readonly string[] Registries =
        ["", "docker.io/", "index.docker.io/", "docker.io.example.org/", "localhost/", "localhost:5000/", "Mirror/", "quay.io/"];

    private static readonly string[] Paths = ["nginx", "my.app", "library/nginx", "bitnami/redis", "bitnami-x/redis", "quay.io/web"];
    private static readonly string[] Tags = ["", ":1.29", "@sha256:0a1b"];

    [Theory]
    [InlineData("docker.io/", "docker.io/"), InlineData("docker.io", "docker.io/"), InlineData("index.docker.io", "docker.io/")]
    [InlineData("docker.io/library", "docker.io/library/"), InlineData("docker.io/bitnami/", "docker.io/bitnami/")]
    [InlineData("bitnami", "docker.io/bitnami/"), InlineData("docker.io/quay.io", "docker.io/quay.io/")]
    [InlineData("localhost", "localhost/"), InlineData("quay.io", "quay.io/")]
    public void Entry_allows_exactly_the_images_below_it(string entry, string prefix)
    {
        var text = File.ReadAllText(Repository.Path("config", "rules", "allowed_registries.yaml"));
        var (_, rendered) = TestFiles.Read(text.Replace("- registry.k8s.io/", "- " + entry, StringComparison.Ordinal));
        var policies = new ValidatingPolicies([
            ValidatingPolicy.Compile(
                rendered.Objects[0].Json.Deserialize(PolicyJson.Default.ValidatingAdmissionPolicy)!,
                rendered.Objects[1].Json.Deserialize(PolicyJson.Default.ValidatingAdmissionPolicyBinding)!),
        ]);
        string[] images = [.. from registry in Registries from path in Paths from tag in Tags select registry + path + tag];
        string[] allowed = [.. images.Where(image => FullName(image).StartsWith(prefix, StringComparison.Ordinal))];

        Assert.Equal(allowed, images.Where(image => Passes($$"""{"containers": [{"image": "{{image}}"}]}""")));
        Assert.Equal(allowed, images.Where(image => Passes($$"""{"volumes": [{"image": {"reference": "{{image}}"} }]}""")));

        bool Passes(string spec)
        {
            var pod = JsonNode.Parse($$"""{"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "a"}, "spec": {{spec}} }""")!.AsObject();
            return policies.Evaluate(SampleObjects.Creation(pod), SampleObjects.Cluster, CancellationToken.None).Findings is [];
        }
    }

    private static string FullName(string image)
    {
        var path = image;
        if (image.Split('/', 2) is [var first, var rest] && (first == "localhost" || first.Any(c => c is '.' or ':' || char.IsUpper(c))))
        {
            if (first is not ("docker.io" or "index.docker.io"))
            {
                return image;
            }

            path = rest;
        }

        return path.Contains('/') ? "docker.io/" + path : "docker.io/library/" + path;
    }
}
