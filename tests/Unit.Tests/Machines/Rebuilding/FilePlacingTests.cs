using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Procedures.Rebuilding;
using Daytwo.AgentApi.Rebuilding;

namespace Daytwo.Unit.Tests.Machines.Rebuilding;

public sealed class FilePlacingTests : IDisposable
{
    private const UnixFileMode Mode = MachineFiles.Private | UnixFileMode.UserExecute | UnixFileMode.GroupWrite;

    private readonly TestMachine _machine = new();

    public void Dispose() => _machine.Dispose();

    [Theory]
    [InlineData("/etc/a", true, "new"), InlineData("/usr/a", true, "old"), InlineData("/usr/a", false, "new")]
    public void File_replaces_all_but_that_of_a_package(string path, bool isPresent, string expected)
    {
        _machine.Write(path + ".daytwo-new", "left by an interruption");
        _machine.Write(isPresent ? path : "/other", "old");

        Place(Saved(path, SavedKind.File) with { Content = "new"u8.ToArray() });

        Assert.Equal((expected, expected == "new"), (_machine.Files.Read(path), Status(path).Mode == Mode));
    }

    [Theory]
    [InlineData("/usr/a", "", "../b", "../b"), InlineData("/etc/a", "file", "/opt/b", "/opt/b")]
    [InlineData("/usr/a", "file", "b", null), InlineData("/etc/a", "link", "b", "old"), InlineData("/etc", "", "b", null)]
    public void Link_replaces_only_a_file_that_no_package_has(string path, string present, string target, string? expected)
    {
        _machine.Write(present == "file" ? path : "/file", "old");
        _machine.Files.Link(present == "link" ? path : "/link", "old");

        Place(Saved(path, SavedKind.Link) with { Target = target });

        Assert.Equal(
            expected is ['/', ..] ? _machine.Files.Locate(expected) : expected, new FileInfo(_machine.Files.Locate(path)).LinkTarget);
    }

    [Theory]
    [InlineData("/new", 0, 0, true), InlineData("/etc", 0, 0, false), InlineData("/etc", 900, 0, true), InlineData("/etc", 0, 800, true)]
    public void Present_folder_changes_only_if_it_was_not_roots(string path, uint owner, uint group, bool changes)
    {
        Assert.SkipUnless(Environment.IsPrivilegedProcess, "needs root, to give files to someone else");

        Place(new SavedFile(path, SavedKind.Folder, (int)Mode, $"{owner}", $"{group}"));

        Assert.Equal((changes, owner, group), (Status(path).Mode == Mode, Status(path).Owner, Status(path).Group));
    }

    private FileStatus Status(string path) => FileStatus.Of(_machine.Files.Locate(path))!.Value;

    private SavedFile Saved(string path, SavedKind kind) => new(path, kind, (int)Mode, $"{Status("").Owner}", $"{Status("").Group}");

    private void Place(SavedFile file) => new FilePlacing(_machine.Files).Place(file);
}
