using System.Diagnostics;
using Daytwo.Cli;
using Daytwo.Cli.CommandLine;
using Daytwo.Unit.Tests.Cli.CommandLine;
using Daytwo.Unit.Tests.Cli.Support;
using RealPrograms = Daytwo.Tests.Support.RealPrograms.Programs;

namespace Daytwo.Unit.Tests.Cli.Manual;

public sealed class ManPageTests : IDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("daytwo-man-");

    public void Dispose() => _folder.Delete(recursive: true);

    [Fact]
    public async Task Groff_prints_each_command_with_its_options_and_examples_as_they_are_typed()
    {
        var groff = RealPrograms.Require("groff").Path;
        var commands = HelpTests.All(DaytwoCommand.Create(DaytwoProgram.Surroundings(TextWriter.Null, TextWriter.Null)), "daytwo").ToArray();

        Assert.Equal(ExitCode.Success, (await DaytwoProgram.Run("man", _folder.FullName)).Code);

        Assert.Equal(commands.Length, _folder.GetFiles().Length);
        foreach (var (path, command) in commands)
        {
            var page = await Printed(groff, path.Replace(' ', '-') + ".1");
            var options = command.Options.Where(option => !option.Hidden).SelectMany(option => new[] { option.Name, option.Description! });
            string[] expected = [path, command.Description!, .. options, .. Examples.Of(command)];
            Assert.All(expected, text => Assert.Contains(text, page, StringComparison.Ordinal));
        }
    }

    private async Task<string> Printed(string program, string file)
    {
        // All warnings, no bold or underlined letters, and lines so long that none is wrapped.
        string[] arguments = ["-man", "-Tutf8", "-ww", "-P-cbou", "-rLL=1000n", Path.Combine(_folder.FullName, file)];
        using var groff = Process.Start(
            new ProcessStartInfo(program, arguments) { RedirectStandardOutput = true, RedirectStandardError = true })!;
        var page = groff.StandardOutput.ReadToEndAsync();
        Assert.Equal("", await groff.StandardError.ReadToEndAsync());
        return await page;
    }
}
