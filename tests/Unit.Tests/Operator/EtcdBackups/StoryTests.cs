namespace Daytwo.Unit.Tests.Operator.EtcdBackups;

public sealed class StoryTests
{
    private static readonly StoryFiles Files = new("Operator/EtcdBackups/testdata");

    public static TheoryData<string> Stories() => Files.Names();

    [Theory]
    [MemberData(nameof(Stories))]
    public void Decisions_follow_the_story(string name) => Files.Check(name, Story.Play);
}
