namespace Daytwo.Unit.Tests.Placement;

public sealed class StoryTests
{
    private static readonly StoryFiles Files = new("Placement/testdata");

    public static TheoryData<string> Stories() => Files.Names();

    [Theory]
    [MemberData(nameof(Stories))]
    public void Plans_follow_the_story(string name) => Files.Check(name, Story.Play);
}
