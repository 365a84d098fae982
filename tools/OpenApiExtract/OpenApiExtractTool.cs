using System.Text.Json.Nodes;

namespace Daytwo.OpenApiExtract;

internal static class OpenApiExtractTool
{
    public static async Task<int> Run(string[] args)
    {
        if (args is not [var from, var output])
        {
            Console.Error.WriteLine("""
                usage: OpenApiExtract URL FILE            URL is a `kubectl proxy` of a running cluster, FILE gets the definitions
                       OpenApiExtract DEFINITIONS FILE    DEFINITIONS was written before, FILE gets the table of fields
                """);
            return 2;
        }

        if (File.Exists(from))
        {
            var definitions = JsonNode.Parse(await File.ReadAllTextAsync(from))!["definitions"]!.AsObject();
            await File.WriteAllTextAsync(output, new FieldTable(definitions).Write());
            return 0;
        }

        using var client = new HttpClient { BaseAddress = new Uri(from.TrimEnd('/') + "/") };
        var extract = new Extract(client);
        var text = await extract.Run();
        await File.WriteAllTextAsync(output, text);
        Console.WriteLine($"{extract.Count} definitions of Kubernetes {extract.Version} written to {output}");
        return 0;
    }
}
