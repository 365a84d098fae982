using Daytwo.Blockers;

namespace Daytwo.Unit.Tests.Blockers;

public sealed class BlockerTests
{
    [Fact]
    public void Text_begins_with_the_subject_if_there_is_one()
    {
        Assert.Equal("c0: its clock is wrong", Blocker.On("c0", "its clock is wrong").ToString());
        Assert.Equal("c0 has no room", Blocker.That("c0", "has no room").ToString());
        Assert.Equal("c0, c1 are copies", new Blocker("c0, c1 are copies").ToString());
    }

    [Theory]
    [InlineData(null, "has no room")]
    [InlineData("free some", "has no room: free some")]
    [InlineData("Free some", "has no room. Free some")]
    public void Message_has_problem_and_remedy_without_the_subject(string? remedy, string message) =>
        Assert.Equal(message, Blocker.That("c0", "has no room", remedy).Message);
}
