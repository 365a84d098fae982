using System.CommandLine;
using Daytwo.Cli;
using Daytwo.Cli.CommandLine;
using Daytwo.Unit.Tests.Cli.Support;

namespace Daytwo.Unit.Tests.Cli.CommandLine;

/// <summary>Walks the parser's tree, so that a new command has the options of the others.</summary>
public sealed class OptionNamesTests
{
    private static readonly (string Path, Command Command)[] Commands = [.. HelpTests.All(Root(spec: null), "")];

    private static IEnumerable<(string Path, Option Option, string[] Names)> Options =>
        from one in Commands
        from option in one.Command.Options
        select (one.Path, option, option.Aliases.Append(option.Name).ToArray());

    /// <param name="others">Where one of the names means something else.</param>
    [Theory]
    [InlineData("--spec -f", "pool", "rules")]
    [InlineData("--store --to --from", "upgrade plan")]
    [InlineData("--level --verify")]
    [InlineData("--output -o")]
    [InlineData("--watch -w")]
    [InlineData("--namespace -n", "operator", "webhooks")]
    public void Option_with_one_of_these_names_has_them_all(string names, params string[] others)
    {
        var alike = Options
            .Where(one => one.Names.Intersect(names.Split(' ')).Any())
            .Where(one => !others.Any(path => one.Path.StartsWith(path, StringComparison.Ordinal)))
            .ToArray();

        Assert.True(alike.Length > 1);
        Assert.Empty(alike.SelectMany(one => names.Split(' ').Except(one.Names), (one, name) => $"{one.Path} lacks {name}"));
    }

    [Fact]
    public void Each_command_that_can_show_its_changes_first_calls_that_a_dry_run() => Assert.Equal(
        "backup delete, backup prune, backup recover, backup setup, cluster apply, cluster destroy, cluster keys prune, drain, install, restore apply, uninstall",
        string.Join(", ", Options.Where(one => one.Names.Contains("--dry-run")).Select(one => one.Path).Order(StringComparer.Ordinal)));

    [Fact]
    public void No_option_swallows_the_next_one_when_its_value_is_missing()
    {
        var root = Root(spec: null);
        var lines = Options.Where(one => one.Option.Arity.MinimumNumberOfValues > 0)
            .Select(one => $"{one.Path} {one.Option.Name} --help".Split(' ', StringSplitOptions.RemoveEmptyEntries))
            .ToArray();

        Assert.InRange(lines.Length, 300, int.MaxValue);
        Assert.All(lines, words => Assert.Throws<CliException>(() => MissingValues.Refuse(root.Parse(words), words)));
        string[] meant = ["uninstall", "--save-keys=--help"];
        Assert.Null(Record.Exception(() => MissingValues.Refuse(root.Parse(meant), meant)));
    }

    [Fact]
    public void No_command_has_a_name_twice() =>
        Assert.Distinct(Options.SelectMany(one => one.Names, (one, name) => $"{one.Path} {name}"));

    [Fact]
    public void Help_shows_no_option_with_a_unit_of_time_in_its_name() =>
        Assert.All(Options.Where(one => !one.Option.Hidden), one => Assert.DoesNotMatch("(seconds|minutes|hours|days)$", one.Option.Name));

    [Fact]
    public void Each_command_that_reports_has_JSON()
    {
        string[] acting =
        [
            "lab up", "lab ssh", "lab import-image", "lab cut-power", "lab down", "cluster apply", "cluster remove", "cluster replace",
            "cluster destroy", "cluster keys new-recovery-key", "cluster keys backup", "cluster keys prune", "certs rescue",
            "restart", "reboot", "fence", "etcd defragment", "restore apply", "restore undo", "resume", "agent join",
            "upgrade undo", "upgrade commit", "backup pin", "backup unpin", "backup take-over",
        ];
        string[] serving = ["demo", "dashboard", "operator", "webhooks", "agent exec", "embedded", "cel"];
        string[] printingAFile =
            ["lab kubeconfig", "cluster init", "cluster adopt", "cluster schema", "report", "backup runbook", "crds", "completion", "help"];
        var withJson = Options.Where(one => one.Names.Contains("-o") && one.Option.HelpName!.Split('|').Contains("json"));

        var without = Commands.Where(one => one.Command.Subcommands.Count == 0).Select(one => one.Path)
            .Except(withJson.Select(one => one.Path));

        Assert.Equal(acting.Concat(serving).Concat(printingAFile).Order(), without.Order());
    }

    [Fact]
    public void Variable_names_the_spec_only_where_one_is_required()
    {
        var file = typeof(OptionNamesTests).Assembly.Location;
        var root = Root(file);

        // These need a spec too, unless a kit has one, or etcd is named in its place.
        string[] withKit = ["backup setup", "cluster replace", "restore plan", "restore apply", "restore undo"];
        Assert.NotEmpty(Root(spec: null).Parse("restore plan").Errors);
        Assert.All(
            Options.Where(one => one.Option.Name == "--spec"),
            one => Assert.Equal(one.Option.Required || withKit.Contains(one.Path), root.Parse(one.Path).GetValue<string>("--spec") == file));
        Assert.Empty(root.Parse("cluster plan").Errors);
    }

    [Fact]
    public void Variable_with_a_missing_file_is_named_unless_the_option_replaces_it()
    {
        var root = Root("/missing.yaml");

        Assert.Contains("DAYTWO_SPEC: the file '/missing.yaml'", Assert.Single(root.Parse("cluster plan").Errors).Message, StringComparison.Ordinal);
        Assert.Equal("other.yaml", root.Parse("cluster plan -f other.yaml").GetValue<string>("--spec"));
    }

    [Fact]
    public void Cluster_may_be_chosen_before_each_command_that_reads_a_kubeconfig() => Assert.All(
        Options.Where(one => one.Option.Name == "--context"),
        one =>
        {
            var parsed = LeadingOptions.Parse(Root(spec: null), ["--context", "status", "--kubeconfig=file", .. one.Path.Split(' ')]);
            Assert.Equal(("status", "file"), (parsed.GetValue<string>("--context"), parsed.GetValue<string>("--kubeconfig")));
        });

    [Theory]
    [InlineData("--timeout 1d12h", 36 * 60)]
    [InlineData("--minutes 7", 7)]
    public void Duration_is_read_in_both_forms(string words, int minutes)
    {
        var (command, option) = (new Command("wait"), new DurationOption("--timeout", "", "--minutes", TimeSpan.FromMinutes(1)));
        option.AddTo(command);

        Assert.Equal(TimeSpan.FromMinutes(minutes), option.Read(command.Parse(words)));
    }

    private static RootCommand Root(string? spec) => DaytwoCommand.Create(
        DaytwoProgram.Surroundings(TextWriter.Null, TextWriter.Null) with { Variable = name => name == "DAYTWO_SPEC" ? spec : null });
}
