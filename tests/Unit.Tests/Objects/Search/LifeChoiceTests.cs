namespace Daytwo.Unit.Tests.Objects.Search;

public sealed class LifeChoiceTests
{
    private static readonly StoryFiles Files = new("Objects/Search/testdata");

    public static TheoryData<string> Stories() => Files.Names();

    [Theory]
    [MemberData(nameof(Stories))]
    public void Each_object_has_the_moment_that_the_story_tells(string name) => Files.Check(name, SearchStory.Play);
}
