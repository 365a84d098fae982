using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Tasks;

namespace Daytwo.Unit.Tests.Agent.Tasks;

public sealed class RotationHistoryTests
{
    [Theory]
    [InlineData("", null), InlineData("a b", "a,b"), InlineData("a b b", "a,b"), InlineData("a b c a", "b,c,a")]
    public void Each_rotation_is_remembered_once_and_the_latest_last(string added, string? remembered)
    {
        using var machine = new TestMachine();

        Array.ForEach(added.Split(' ', StringSplitOptions.RemoveEmptyEntries), new RotationHistory(machine.Files).Add);

        Assert.Equal(remembered?.Split(','), new RotationHistory(machine.Files).Read());
    }

    [Fact]
    public void Only_the_hundred_latest_rotations_are_remembered()
    {
        using var machine = new TestMachine();
        var history = new RotationHistory(machine.Files);
        string[] entries = [.. Enumerable.Range(0, 101).Select(number => $"Etcd/{number}")];
        machine.Write(MachineFiles.Own + "rotation-history", string.Join('\n', entries[..^1]));

        history.Add(entries[^1]);

        Assert.Equal(entries[1..], history.Read());
    }
}
