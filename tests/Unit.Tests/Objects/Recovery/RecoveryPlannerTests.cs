namespace Daytwo.Unit.Tests.Objects.Recovery;

public sealed class RecoveryPlannerTests
{
    private static readonly StoryFiles Files = new("Objects/Recovery/testdata");

    public static TheoryData<string> Stories() => Files.Names();

    [Theory]
    [MemberData(nameof(Stories))]
    public void Plan_is_as_the_story_tells(string name) => Files.Check(name, RecoveryStory.Play);
}
