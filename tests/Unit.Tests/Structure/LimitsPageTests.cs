using System.Globalization;
using System.Text.RegularExpressions;

namespace Daytwo.Unit.Tests.Structure;

/// <summary>The figures of docs/reference/limits.md are those of the code.</summary>
public sealed partial class LimitsPageTests
{
    /// <summary>By the start of a row: the type and name of the constant for each figure of its limit.</summary>
    private static readonly Dictionary<string, string[]> Constants = new()
    {
        ["a file of objects"] = ["InputText.MaxBytes"],
        ["the same from a pipe"] = ["InputText.MaxPipedBytes"],
        ["a line of an audit log"] = ["InputText.MaxLineBytes"],
        ["nesting of YAML"] = ["YamlComposer.DeepestNesting", "YamlComposer.MostExpanded"],
        ["a file that an option,"] = ["SmallFile.MaxBytes"],
        ["a kubeconfig"] = ["KubeconfigFile.MaxBytes"],
        ["a snapshot of a store"] = [],
        ["a snapshot's file that is packed"] = ["UnpackedFile.MaxBeyondDatabase"],
        ["the database in such a file"] = ["UnpackedFile.MaxPercentOfFreeSpace"],
        ["layers of gzip"] = ["DetachedSnapshot.MaxGzipLayers"],
        ["a page of a snapshot"] = ["PageReader.MostPageBytes", "BoltWalker.MostLevels"],
        ["a block in a file of changes"] = ["ChangeBlock.MostBytes"],
        ["a manifest"] = ["InventoryReader.MaxDocumentSize"],
        ["the sealed keys of a cluster"] = ["KeyStore.MaxBytes"],
        ["any other answer of S3"] = ["S3ResponseHandler.MaxLength"],
        ["checksums"] = ["ReleaseLimits.MaxChecksumsBytes"],
        ["a binary or an archive"] = ["ReleaseLimits.MaxProgramBytes"],
        ["a reply of a machine"] = ["HostSession.MaxReplyBytes"],
        ["what a machine's shell prints"] = ["AgentReplies.MaxGreetingCharacters"],
        ["what ssh prints"] = ["SshConnection.MaxErrorCharacters"],
        ["an answer of a service's health check"] = ["LocalHealth.MaxAnswerBytes"],
        ["the result of a restore test"] = ["Sandbox.MaxAnswerBytes"],
        ["a line of an apiserver's metrics"] = ["DeprecationMetrics.MaxLineBytes"],
        ["what a pod of"] = ["PodMessages.MaxBytes", "ProbePods.MaxAnswerBytes"],
        ["connections that a machine relays"] = ["ApiRelay.MaxConnections"],
        ["an answer of EC2, SQS"] = ["WholeAnswers.MaxBytes"],
        ["an answer of EC2's metadata"] = ["OwnNotices.MaxAnswerBytes"],
        ["a name, version or id"] = ["Reported.MaxName", "Reported.MaxPath"],
        ["a subject, user"] = ["Reported.MaxLine", "Reported.MaxText"],
        ["conditions, services"] = ["Reported.MaxShortList", "Reported.MaxLongList"],
        ["the name of a token's holder"] = ["HostKey.MaxName"],
        ["the apiserver's public keys"] = ["HostKey.Jwks", "HostTaskStatus.Sealed"],
        ["the sealed copy of all keys"] = ["HostKeyCopy.MaxLength", "HostKeyCopy.MaxProblemLength"],
        ["the client certificate for etcd"] = ["HostStatus.MaxEtcdClientLength"],
        ["one object from the API"] = ["ApiExchange.MaxObjectBytes"],
        ["a refusal of the API"] = ["ApiExchange.MaxRefusalBytes"],
        ["a message of etcd"] = ["EtcdClientOptions.MaxMessageBytes"],
        ["a request to the dashboard"] = ["DashboardApplication.LargestBody"],
        ["a review;"] = ["WebhookServer.LargestBody", "ReviewReader.DeepestNesting"],
        ["all reviews"] = ["WebhookServer.MostUnderWay"],
        ["connections to a replica"] = ["WebhookServer.MostConnections"],
        ["an object that a rule mutates"] = ["MutationLimits.MaxDepth", "MutationLimits.MaxValues"],
        ["a CEL expression"] = ["Parser.MostCodePoints", "RuleDepth.Limit"],
        ["a regular expression"] = ["PatternParser.MaxRepeat", "PatternParser.MaxHeight"],
        ["the [cost]"] = ["CelProgram.DefaultCostLimit", "BoundEvaluation.CostBudget", "MatchConditions.CostBudget"],
    };

    private static readonly ILookup<string, string> Files = Directory
        .EnumerateFiles(Source.Folder("src"), "*.cs", SearchOption.AllDirectories)
        .ToLookup(file => Path.GetFileNameWithoutExtension(file));

    private static readonly (string Input, string Limit)[] Rows =
    [
        .. from line in File.ReadLines(Path.Combine(Source.Folder("docs"), "reference/limits.md"))
        where line.StartsWith("| ", StringComparison.Ordinal)
        let cells = line.Split('|', StringSplitOptions.TrimEntries)
        where cells[1] != "input" && cells[2].Length > 0
        select (cells[1], cells[2]),
    ];

    public static TheoryData<string> Inputs => [.. Constants.Keys];

    [Theory, MemberData(nameof(Inputs))]
    public void Row_has_the_figures_of_its_constants(string input)
    {
        var row = Assert.Single(Rows, row => row.Input.StartsWith(input, StringComparison.Ordinal));

        Assert.Equal(Constants[input].Select(Constant), Figure().Matches(row.Limit).Select(Number));
    }

    [Fact]
    public void Every_row_is_held_to_the_code() =>
        Assert.All(Rows, row => Assert.Contains(Constants.Keys, input => row.Input.StartsWith(input, StringComparison.Ordinal)));

    private static long Number(Match figure)
    {
        var number = long.Parse(figure.Groups["number"].Value, NumberStyles.AllowThousands, CultureInfo.InvariantCulture);
        return number << (10 * Array.IndexOf(["", "KiB", "MiB", "GiB"], figure.Groups["unit"].Value));
    }

    /// <summary>Reads a constant such as <c>16 &lt;&lt; 20</c> or <c>7 * 1024</c>, or a field's length, from the source.</summary>
    private static long Constant(string name)
    {
        var parts = name.Split('.');
        var constant = $@"(?:int|long) {parts[1]} (?:{{ get; init; }} )?= (?<value>[^;]+);";
        var length = $@"(?<value>[\d_]+)\)\]\s+public [^{{]+ {parts[1]} {{";
        var definition = new Regex($"{constant}|{length}");
        var found = Files[parts[0]].SelectMany(file => definition.Matches(File.ReadAllText(file)));
        var value = Assert.Single(found).Groups["value"].Value;
        var shift = value.Replace("_", "", StringComparison.Ordinal).Replace("L", "", StringComparison.Ordinal).Split("<<");
        var product = shift[0].Split('*').Aggregate(1L, (all, factor) => all * long.Parse(factor, CultureInfo.InvariantCulture));
        return shift.Length == 1 ? product : product << int.Parse(shift[1], CultureInfo.InvariantCulture);
    }

    [GeneratedRegex(@"(?<number>\d+(,\d{3})*)( (?<unit>[KMG]iB))?")]
    private static partial Regex Figure();
}
