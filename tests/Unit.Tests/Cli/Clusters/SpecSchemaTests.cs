using System.Text.Json.Nodes;
using Daytwo.Unit.Tests.Cli.Support;

namespace Daytwo.Unit.Tests.Cli.Clusters;

public sealed class SpecSchemaTests
{
    [Fact]
    public async Task New_spec_names_its_schema_and_a_command_that_writes_it()
    {
        var lines = (await DaytwoProgram.Run("cluster", "init")).Output.Split('\n');
        var command = lines[1].Split("daytwo ")[1].Split(" > ");

        var schema = JsonNode.Parse((await DaytwoProgram.Run(command[0].Split(' '))).Output)!;

        Assert.Equal("# yaml-language-server: $schema=./" + command[1], lines[0]);
        Assert.Equal("http://json-schema.org/draft-07/schema#", (string?)schema["$schema"]);
        Assert.Contains("HAProxy", (string?)schema["properties"]!["balancer"]!["description"], StringComparison.Ordinal);
    }
}
