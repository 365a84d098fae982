using Daytwo.Agent.Procedures.Restoring;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Restoring;

namespace Daytwo.Unit.Tests.Machines.Restoring;

/// <summary>A state is written as the files below the log's folder, with their content; R is the folder of the restore.</summary>
public sealed class RestoreLogTests : IDisposable
{
    private const string Old = "0.tmp=spare 1.wal=old 2.wal=old";
    private const string New = "0.tmp=spare 0.wal=new R/before/1.wal=old R/before/2.wal=old";

    private readonly TestMachine _machine = new();

    /// <summary>Every state that an exchange passes through.</summary>
    public static TheoryData<string> Forward =>
    [
        "1.wal=old 2.wal=old R/restored/0.wal=new",
        "2.wal=old R/moving/1.wal=old R/restored/0.wal=new",
        "R/moving/1.wal=old R/moving/2.wal=old R/restored/0.wal=new",
        "R/before/1.wal=old R/before/2.wal=old R/restored/0.wal=new",
        "0.wal=new R/before/1.wal=old R/before/2.wal=old",
    ];

    /// <summary>And those of an undoing, after the restored etcd has written more.</summary>
    public static TheoryData<string> Back =>
    [
        "0.wal=new 1.wal=new R/before/1.wal=old R/before/2.wal=old",
        "1.wal=new R/before/1.wal=old R/before/2.wal=old",
        "1.wal=old R/moving/2.wal=old",
        "1.wal=old 2.wal=old",
    ];

    private RestoreLog Log => new(_machine.Files, "/wal", RestoreOrder.ForDrill("one", "", ""));

    [Theory]
    [MemberData(nameof(Forward))]
    public void Interrupted_exchange_is_finished(string state)
    {
        Arrange(state);

        Log.Exchange(undo: false, () => { });

        Assert.Equal(New, State());
        Assert.Throws<HostException>(Log.Delete);
    }

    [Theory]
    [MemberData(nameof(Forward))]
    [MemberData(nameof(Back))]
    public void Log_from_before_comes_back_from_any_state(string state)
    {
        Arrange(state);

        Log.Exchange(undo: true, () => { });
        Log.Delete();

        Assert.Equal(Old, State());
        Assert.Empty(Directory.GetDirectories(_machine.Files.Locate("/wal")));
    }

    [Fact]
    public void Data_is_not_exchanged_without_the_log_that_belongs_to_it()
    {
        _machine.Write("/wal/1.wal", "old");

        Assert.Throws<HostException>(() => Log.Exchange(undo: false, () => Assert.Fail("the data was exchanged")));
    }

    [Theory]
    [InlineData(false, New), InlineData(true, Old)]
    public void Etcd_stays_unable_to_start_until_a_failed_exchange_of_its_data_is_repeated_or_undone(bool undo, string expected)
    {
        Arrange("1.wal=old 2.wal=old R/restored/0.wal=new");

        Assert.Throws<IOException>(() => Log.Exchange(undo: false, () => throw new IOException()));
        Assert.Single(Guards());
        Log.Exchange(undo, () => { });

        Assert.Empty(Guards());
        Assert.StartsWith(expected, State(), StringComparison.Ordinal);

        string[] Guards() => Directory.GetDirectories(_machine.Files.Locate("/wal"), "*.wal");
    }

    public void Dispose() => _machine.Dispose();

    private void Arrange(string state)
    {
        _machine.Files.CreatePrivateFolder(Log.Root);
        foreach (var file in $"0.tmp=spare {state}".Replace("R/", "restore-one/", StringComparison.Ordinal).Split(' '))
        {
            _machine.Write("/wal/" + file.Split('=')[0], file.Split('=')[1]);
        }
    }

    private string State() => string.Join(' ', Directory.GetFiles(_machine.Files.Locate("/wal"), "*", SearchOption.AllDirectories)
        .Select(file => $"{Path.GetRelativePath(_machine.Files.Locate("/wal"), file)}={File.ReadAllText(file)}")
        .Order(StringComparer.Ordinal)).Replace("restore-one/", "R/", StringComparison.Ordinal);
}
