namespace Daytwo.Unit.Tests.Backup.Changes;

public sealed class FollowerStoryTests
{
    private static readonly StoryFiles Stories = new("Backup/Changes/testdata");

    public static TheoryData<string> Names => Stories.Names();

    [Theory]
    [MemberData(nameof(Names))]
    public void Follower_takes_the_steps_of_the_story(string name) => Stories.Check(name, new FollowerStory().Play);
}
