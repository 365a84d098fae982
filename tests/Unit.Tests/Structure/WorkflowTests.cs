using System.Text.RegularExpressions;

namespace Daytwo.Unit.Tests.Structure;

/// <summary>What the release workflow signs runs as root on every machine of its users.</summary>
public sealed partial class WorkflowTests
{
    private static readonly string Folder = Source.Folder(".github/workflows");

    [Fact]
    public void Every_foreign_action_is_pinned_by_commit()
    {
        var actions = Directory.GetFiles(Folder)
            .SelectMany(file => Uses().Matches(File.ReadAllText(file)))
            .Select(use => use.Groups["action"].Value)
            .ToArray();

        Assert.NotEmpty(actions);
        Assert.All(actions, action => Assert.Matches(@"^\./|@[0-9a-f]{40}$", action));
    }

    [Fact]
    public void Job_that_signs_has_an_environment_and_takes_only_tags_on_main()
    {
        var jobs = Job().Split(File.ReadAllText(Path.Combine(Folder, "release.yml")));

        var signing = Assert.Single(jobs, job => job.Contains("id-token: write", StringComparison.Ordinal));
        Assert.Contains("\n    environment: release\n", signing, StringComparison.Ordinal);
        Assert.Matches(@"(?s)git merge-base --is-ancestor HEAD origin/main.*eng/release\.sh", signing);
    }

    [GeneratedRegex(@"uses: *(?<action>\S+)")]
    private static partial Regex Uses();

    [GeneratedRegex(@"\n  [a-z]+:\n")]
    private static partial Regex Job();
}
