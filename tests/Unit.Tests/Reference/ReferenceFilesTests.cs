using Daytwo.ReferenceGen;

namespace Daytwo.Unit.Tests.Reference;

public sealed class ReferenceFilesTests
{
    [Fact]
    public void Reference_pages_and_schemas_are_current()
    {
        var outdated = string.Join(
            ", ",
            from generated in ReferenceFiles.All(Repository.Root)
            let path = Repository.Path(generated.File)
            where !File.Exists(path) || File.ReadAllText(path) != generated.Text
            select generated.File);

        Assert.True(outdated.Length == 0, $"Run '{ReferenceFiles.Command}'. These files are out of date: {outdated}");
    }

    [Fact]
    public void No_file_outlives_its_CRD()
    {
        string[] folders = ["schemas", "docs/reference/resources"];
        string[] present = [.. folders.SelectMany(folder => Directory.GetFiles(Repository.Path(folder)))];

        var others = present.Except(ReferenceFiles.All(Repository.Root).Select(generated => Repository.Path(generated.File)));

        Assert.Equal("rule-suite.schema.json", Path.GetFileName(Assert.Single(others)));
    }
}
