using System.Text.Json.Nodes;
using Daytwo.CrdGen;
using Daytwo.Crds;
using Daytwo.Kubernetes.Yaml;

namespace Daytwo.Unit.Tests.Crds.Generation;

public sealed class CommittedManifestsTests
{
    private const string Remedy = "run: dotnet run --project tools CrdGen config/crd";

    [Fact]
    public void Committed_manifests_are_what_the_types_generate()
    {
        foreach (var (file, text) in CrdManifestGenerator.All())
        {
            var path = Repository.Path("config", "crd", file);
            Assert.True(File.Exists(path), $"{path} is missing; {Remedy}");
            Assert.True(File.ReadAllText(path) == text, $"{path} differs from what the types generate; {Remedy}");
        }
    }

    /// <summary>Kubernetes enforces the format int32 only from 1.36, and Daytwo could not read a larger number.</summary>
    [Fact]
    public void Every_integer_of_32_bits_has_both_bounds()
    {
        var integers = CrdManifestGenerator.All()
            .SelectMany(manifest => Objects(YamlReader.ReadAll(manifest.Text, manifest.File)[0]))
            .Where(schema => $"{schema["format"]}" == "int32" || schema.ContainsKey("x-kubernetes-int-or-string"))
            .ToArray();

        Assert.NotEmpty(integers);
        Assert.Empty(integers.Where(schema => !HasBounds(schema)).Select(schema => schema.GetPath()));

        static bool HasBounds(JsonObject schema) => (long?)schema["minimum"] >= int.MinValue && (long?)schema["maximum"] <= int.MaxValue;

        static IEnumerable<JsonObject> Objects(JsonNode? node) => node switch
        {
            JsonObject fields => fields.SelectMany(field => Objects(field.Value)).Append(fields),
            JsonArray items => items.SelectMany(Objects),
            _ => [],
        };
    }

    [Fact]
    public void Config_crd_has_no_manifest_of_a_kind_that_is_gone()
    {
        var committed = Directory.GetFiles(Repository.Path("config", "crd"), $"{Kinds.Group}_*.yaml").Select(Path.GetFileName);

        Assert.Equal(CrdManifestGenerator.All().Select(manifest => manifest.File), committed.Order(StringComparer.Ordinal));
    }

    [Fact]
    public void Program_carries_the_committed_manifests()
    {
        Assert.Equal(
            [
                "admissionrules.daytwo.dev", "certrotations.daytwo.dev", "etcdbackups.daytwo.dev", "etcdsnapshots.daytwo.dev", "hosts.daytwo.dev",
                "hosttasks.daytwo.dev", "nodeclaims.daytwo.dev", "nodepools.daytwo.dev", "nodeupgrades.daytwo.dev", "ruleexceptions.daytwo.dev",
            ],
            CrdManifests.All.Select(manifest => manifest.Name));
        foreach (var manifest in CrdManifests.All)
        {
            var plural = manifest.Name.Split('.')[0];
            Assert.Equal(File.ReadAllText(Repository.Path("config", "crd", $"{Kinds.Group}_{plural}.yaml")), manifest.Yaml);
        }
    }
}
