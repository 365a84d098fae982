using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Tasks;

namespace Daytwo.Unit.Tests.Agent.Tasks;

public sealed class TaskJournalTests
{
    [Fact]
    public void Journal_knows_a_task_from_its_beginning_and_then_its_result()
    {
        using var machine = new TestMachine();
        var (journal, result) = (new TaskJournal(machine.Files), new TaskResult("1", true, "done", DateTimeOffset.UnixEpoch));

        journal.Begin(new("1", new()));
        Assert.Equal((true, false), (journal.HasBegun("1"), journal.HasBegun("2")));
        journal.End(result);
        Assert.Equal((null, result, null), (journal.Begun, journal.Read("1"), journal.Read("2")));
        journal.Begin(new("2", new()));
        journal.Cancel();
        Assert.Null(journal.Begun);
    }

    /// <summary>Otherwise the task would be done a second time.</summary>
    [Fact]
    public void Journal_that_cannot_be_looked_at_does_not_say_that_a_task_never_ran()
    {
        using var machine = new TestMachine();
        var folder = machine.Files.Locate(MachineFiles.Own.TrimEnd('/'));
        Directory.CreateDirectory(Path.GetDirectoryName(folder)!);
        File.CreateSymbolicLink(folder, folder);
        var journal = new TaskJournal(machine.Files);

        Assert.Throws<IOException>(() => journal.Read("uid"));
        Assert.Throws<IOException>(() => journal.Begun);
    }
}
