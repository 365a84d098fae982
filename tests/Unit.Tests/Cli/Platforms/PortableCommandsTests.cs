using System.CommandLine;
using System.Reflection;
using Daytwo.Cli;
using Daytwo.Cli.CommandLine;
using Daytwo.Cli.Platforms;
using Daytwo.Runtime.Hosting;
using Daytwo.Unit.Tests.Cli.Support;

namespace Daytwo.Unit.Tests.Cli.Platforms;

public sealed class PortableCommandsTests
{
    /// <summary>They compare a path that the user or a pod gave with those of Linux, and open none.</summary>
    private static readonly string[] OnlyComparing = ["InputText.IsStandardInput", "SuiteRunner.FolderOf", "LostDisk..cctor"];

    [Fact]
    public void Commands_that_need_no_machine_reach_nothing_that_only_Linux_has()
    {
        string[] commands = ["Status", "Dashboard", "Report", "Backup", "Rules", "Version", "Completion", "Help"];
        MethodBase[] starts =
        [
            .. commands.Select(Creation),
            typeof(NativeHeap).GetMethod(nameof(NativeHeap.ShareOneArena))!,
            typeof(SharedArrays).GetMethod(nameof(SharedArrays.KeepMore))!,
            typeof(Surroundings).GetMethod(nameof(Surroundings.OfProcess))!,
            typeof(Failure).GetMethod(nameof(Failure.Of))!,
            .. typeof(Interruption).GetConstructors(),
        ];

        var uses = LinuxUses.From(starts).Where(use => !OnlyComparing.Contains(LinuxUses.Name(use.User))).ToArray();

        Assert.True(uses.Length == 0, string.Join('\n', uses.Select(use => use.Trail)));
    }

    [Fact]
    public void Parser_of_all_commands_is_made_without_Linux()
    {
        // The root calls the others through delegates, which this search does not follow.
        var creations = typeof(DaytwoCommand).Assembly.GetTypes()
            .Select(type => type.GetMethods().FirstOrDefault(method => method.Name == "Create"))
            .OfType<MethodInfo>()
            .Where(method => method.ReturnType.IsAssignableTo(typeof(Command)))
            .ToArray();

        Assert.Contains(Creation("Lab"), creations);
        Assert.All(LinuxUses.From(creations, delegates: false), use => Assert.Fail(use.Trail));
    }

    [Theory]
    [InlineData("> /proc/")]
    [InlineData("SetUnixFileMode")]
    [InlineData("PInvoke")]
    public void Same_search_finds_Linux_in_the_agent(string what) =>
        Assert.Contains(LinuxUses.From([Creation("Agent")]), use => use.Trail.Contains(what, StringComparison.Ordinal));

    [Theory]
    [InlineData("demo", "demo")]
    [InlineData("lab up", "lab")]
    [InlineData("cluster schema", "cluster")]
    [InlineData("etcd status", "etcd")]
    [InlineData("--context status install", "install")]
    public void Other_commands_say_that_they_need_Linux(string line, string group)
    {
        var refusal = Assert.Throws<CliException>(() => LinuxOnly.RequirePortable(Parse(line)));

        Assert.StartsWith($"'daytwo {group}' needs Linux.", refusal.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("")]
    [InlineData("--version")]
    [InlineData("lab up --help")]
    [InlineData("help lab")]
    [InlineData("--context lab status")]
    [InlineData("dashboard")]
    [InlineData("backup list")]
    [InlineData("rules audit")]
    public void Help_and_portable_commands_are_not_refused(string line) =>
        Assert.Null(Record.Exception(() => LinuxOnly.RequirePortable(Parse(line))));

    private static ParseResult Parse(string line) => LeadingOptions.Parse(
        DaytwoCommand.Create(DaytwoProgram.Surroundings(TextWriter.Null, TextWriter.Null)),
        line.Split(' ', StringSplitOptions.RemoveEmptyEntries));

    private static MethodInfo Creation(string command) =>
        typeof(DaytwoCommand).Assembly.GetTypes().Single(type => type.Name == command + "Command").GetMethod("Create")!;
}
