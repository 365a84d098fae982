using System.Diagnostics;
using Daytwo.Agent.Machines.Files;

namespace Daytwo.Unit.Tests.Machines.Files;

public sealed class LockedFileTests : IDisposable
{
    private readonly TestMachine _machine = new();

    public void Dispose() => _machine.Dispose();

    [Fact]
    public void Locked_file_is_read_at_any_offset()
    {
        _machine.Write("/db", "0123456789");
        var path = _machine.Files.Locate("/db");
        using var locked = new FileStream(path, FileMode.Open, FileAccess.ReadWrite, FileShare.None);
        var piece = new byte[2];

        using var file = LockedFile.Open(path);
        RandomAccess.Read(file, piece, fileOffset: 5);

        Assert.Equal("56"u8, piece);
    }

    [Fact]
    public void Pipe_is_refused_without_waiting_for_its_writer()
    {
        var path = _machine.Files.Locate("/pipe");
        Assert.Equal(0, Process.Run("mkfifo", [path]).ExitCode);

        Assert.Null(LockedFile.TryOpen(path));
    }
}
