using System.Text.Json.Nodes;
using Daytwo.ApiModel.Offline;
using Daytwo.Kubernetes.Yaml;

namespace Daytwo.Unit.Tests.Embedded.Offline;

public sealed class OfflineApiTests
{
    private const string Definition = """
        apiVersion: apiextensions.k8s.io/v1
        kind: CustomResourceDefinition
        metadata: {name: indices.example.com}
        spec:
          group: example.com
          scope: Cluster
          names: {plural: indices, kind: Index}
          versions:
          - name: v1
            served: true
            storage: true
            subresources: {scale: {specReplicasPath: .spec.shards, statusReplicasPath: .status.shards}}
            schema:
              openAPIV3Schema:
                type: object
                properties:
                  spec:
                    type: object
                    required: [name]
                    properties:
                      name: {type: string, maxLength: 3}
                      shards: {type: integer, default: 2}
        """;

    private static readonly OfflineApi Api = new([Object(Definition)]);

    [Fact]
    public void Object_gets_defaults_and_loses_empty_fields()
    {
        var spec = Read(
            "{apiVersion: apps/v1, kind: Deployment, metadata: {name: a}, spec: {template: {spec: {volumes: , containers: [{name: c, image: 'a:1', resources: {limits: }}]}}}}").Json["spec"]!;
        Assert.Equal(1, (int)spec["replicas"]!);
        Assert.False(spec["template"]!["spec"]!.AsObject().ContainsKey("volumes"));
        Assert.Equal("{}", spec["template"]!["spec"]!["containers"]![0]!["resources"]!.ToJsonString());
        Assert.Equal("IfNotPresent", (string?)spec["template"]!["spec"]!["containers"]![0]!["imagePullPolicy"]);
    }

    [Theory]
    [InlineData("2", "2")]
    [InlineData("0.5", "500m")]
    [InlineData("'1000m'", "1")]
    [InlineData("2048Mi", "2Gi")]
    [InlineData("0", "0")]
    public void Quantity_has_one_text_however_it_was_written(string written, string kept) =>
        Assert.Equal(
            kept,
            (string?)
                Read($"{{apiVersion: v1, kind: Pod, spec: {{containers: [{{name: c, resources: {{limits: {{cpu: {written}}}}}}}]}}}}").Json[
                    "spec"
                ]!["containers"]![0]!["resources"]!["limits"]!["cpu"]);

    [Theory]
    [InlineData(
        "{apiVersion: v1, kind: Pod, spec: {containers: [{name: c, image: 7}]}}",
        "spec.containers[0].image: 7 is not a string; put it in quotes")]
    [InlineData(
        "{apiVersion: apps/v1, kind: Deployment, spec: {replicas: '3'}}", "spec.replicas: \"3\" is not a whole number; remove the quotes")]
    [InlineData("{apiVersion: v1, kind: Pod, metadata: {labels: {a: yes}}}", "metadata.labels.a: true is not a string; put it in quotes")]
    [InlineData("{apiVersion: v1, kind: Pod, metadata: {name: 7}}", "metadata.name: 7 is not a string; put it in quotes")]
    [InlineData("{apiVersion: v1, kind: Secret, stringData: {pin: 1234}}", "stringData.pin: the value is not a string; put it in quotes")]
    [InlineData(
        "{apiVersion: v1, kind: Secret, data: {pin: hush!}}", "data.pin: the value is not base64; encode it, or write it under stringData")]
    [InlineData(
        "{apiVersion: autoscaling/v1, kind: Scale}",
        "apiVersion, kind: objects of kind Scale are not stored; they are sent to replicationcontrollers/scale or ")]
    [InlineData(
        "{apiVersion: v1, kind: Pod, spec: {containers: [{name: c, resources: {limits: {cpu: much}}}]}}",
        "spec.containers[0].resources.limits.cpu: \"much\" is not a quantity such as 500m, 2 or 1.5Gi")]
    [InlineData(
        "{apiVersion: extensions/v1beta1, kind: Deployment}",
        "apiVersion, kind: there is no kind Deployment in extensions/v1beta1; it is in apps/v1")]
    [InlineData("{apiVersion: v1, kind: Deployment}", "apiVersion, kind: there is no kind Deployment in v1; it is in apps/v1")]
    [InlineData(
        "{apiVersion: networking.k8s.oi/v1, kind: Ingress}",
        "apiVersion, kind: there is no kind Ingress in networking.k8s.oi/v1; it is in networking.k8s.io/v1")]
    [InlineData(
        "{apiVersion: apps/v1, kind: Deploymnet}", "apiVersion, kind: there is no kind Deploymnet in apps/v1; did you mean Deployment?")]
    [InlineData(
        "{apiVersion: example.com/v2, kind: Index}", "apiVersion, kind: there is no kind Index in example.com/v2; it is in example.com/v1")]
    public void Refusal_names_field_and_remedy(string yaml, string refusal) =>
        Assert.StartsWith(refusal, Assert.Single(Read(yaml).Refusals), StringComparison.Ordinal);

    [Theory]
    [InlineData(
        "{apiVersion: v1, kind: Pod, spec: {containers: [{name: c, imag: x}]}}",
        "spec.containers[0].imag: unknown field; did you mean image?",
        "\"imag\"")]
    [InlineData("{apiVersion: v1, kind: Pod, metadata: {lables: {a: b}}}", "metadata.lables: unknown field; did you mean labels?", "lables")]
    public void Unknown_field_is_left_out_and_named(string yaml, string unknown, string left)
    {
        var read = Read(yaml);
        Assert.Equal([unknown], read.Unknown);
        Assert.Empty(read.Refusals);
        Assert.DoesNotContain(left, read.Json.ToJsonString(), StringComparison.Ordinal);
    }

    /// <summary>As kube-apiserver v1.36.3 answers.</summary>
    [Theory]
    [InlineData("{apiVersion: v1, kind: ConfigMap, data: {a: }}", "data", """{"a":""}""")]
    [InlineData("{apiVersion: v1, kind: Secret, data: {a: \"aGVs\\nbG8=\\n\"}}", "data", """{"a":"aGVsbG8="}""")]
    [InlineData(
        "{apiVersion: v1, kind: LimitRange, spec: {limits: [{type: Container, max: {cpu: 2}}]}}",
        "spec",
        """{"limits":[{"type":"Container","max":{"cpu":"2"},"default":{"cpu":"2"},"defaultRequest":{"cpu":"2"}}]}""")]
    [InlineData(
        "{apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, roleRef: {kind: Role, name: a}}",
        "roleRef",
        """{"kind":"Role","name":"a","apiGroup":"rbac.authorization.k8s.io"}""")]
    public void Value_is_what_the_API_makes_of_it(string yaml, string field, string json) =>
        Assert.Equal(json, Read(yaml).Json[field]!.ToJsonString());

    [Fact]
    public void Pod_requests_what_it_is_limited_to()
    {
        var spec = Read(
            "{apiVersion: v1, kind: Pod, spec: {hostNetwork: true, resources: {limits: {cpu: 4, memory: 1Gi}}, containers: [{name: a, ports: [{containerPort: 80}], resources: {requests: {cpu: 1}}}, {name: b, resources: {limits: {cpu: 500m}}}]}}").Json["spec"]!;
        Assert.Equal("""{"cpu":"1500m","memory":"1Gi"}""", spec["resources"]!["requests"]!.ToJsonString());
        Assert.Equal("""{"cpu":"500m"}""", spec["containers"]![1]!["resources"]!["requests"]!.ToJsonString());
        Assert.Equal("80", spec["containers"]![0]!["ports"]![0]!["hostPort"]!.ToJsonString());
    }

    [Fact]
    public void Generated_name_is_a_name() =>
        Assert.Empty(Api.Check(Read("{apiVersion: v1, kind: ConfigMap, metadata: {generateName: a-}}")));

    [Fact]
    public void Custom_resource_follows_its_definition()
    {
        var read = Read("{apiVersion: example.com/v1, kind: Index, metadata: {name: a}, spec: {name: long}}");
        Assert.Equal(("indices", false, 2L), (read.Type!.Plural, read.Type.Namespaced, (long)read.Json["spec"]!["shards"]!));
        Assert.StartsWith("spec.name: Too long", Assert.Single(Api.Check(read)), StringComparison.Ordinal);
    }

    [Fact]
    public void Kind_without_a_definition_may_be_anything()
    {
        var read = Read("{apiVersion: other.example.com/v1, kind: Thing, spec: {a: }}");
        Assert.Null(read.Type);
        Assert.Empty(read.Refusals);
    }

    [Theory]
    [InlineData("deployments", "scale", "{apiVersion: autoscaling/v1, kind: Scale, spec: {replicas: 2}}", null)]
    [InlineData("indices", "scale", "{apiVersion: autoscaling/v1, kind: Scale, spec: {replicas: 2}}", null)]
    [InlineData("pods", "eviction", "{apiVersion: policy/v1, kind: Eviction, metadata: {name: a}}", null)]
    [InlineData("pods", "exec", "{apiVersion: v1, kind: PodExecOptions, command: [sh]}", null)]
    [InlineData(
        "deployments",
        "scale",
        "{apiVersion: apps/v1, kind: Deployment}",
        "apiVersion, kind: deployments/scale takes autoscaling/v1 Scale, not apps/v1 Deployment")]
    public void Subresource_takes_objects_of_its_own_kind(string resource, string subresource, string yaml, string? refusal) =>
        Assert.Equal(refusal, Api.Read(Object(yaml), Api.Named(resource).First(), subresource).Refusals.SingleOrDefault());

    private static ObjectReading Read(string yaml) => Api.Read(Object(yaml));

    private static JsonObject Object(string yaml) => Assert.Single(YamlReader.ReadAll(yaml, "f")).AsObject();
}
