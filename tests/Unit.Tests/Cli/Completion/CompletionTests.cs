using System.Diagnostics;
using Daytwo.Cli;
using Daytwo.Unit.Tests.Cli.Support;
using RealPrograms = Daytwo.Tests.Support.RealPrograms.Programs;

namespace Daytwo.Unit.Tests.Cli.Completion;

public sealed class CompletionTests
{
    [Theory]
    [InlineData("bash")]
    [InlineData("zsh")]
    public async Task Script_has_the_shells_syntax(string shell)
    {
        var program = RealPrograms.Require(shell).Path;
        var script = (await DaytwoProgram.Run("completion", shell)).Output;
        using var process = Process.Start(
            new ProcessStartInfo(program, ["-n"]) { RedirectStandardInput = true, RedirectStandardError = true })!;
        await process.StandardInput.WriteAsync(script);
        process.StandardInput.Close();

        Assert.Equal("", await process.StandardError.ReadToEndAsync());
        await process.WaitForExitAsync();
        Assert.Equal(0, process.ExitCode);
    }

    [Theory]
    [InlineData("daytwo back", "backup")]
    [InlineData("daytwo backup ", "now")]
    [InlineData("daytwo backup now --", "--endpoints")]
    [InlineData("daytwo backup list -o ", "yaml")]
    [InlineData("daytwo completion ", "zsh")]
    public async Task Scripts_of_earlier_releases_get_their_answers(string line, string word)
    {
        var ran = await DaytwoProgram.Run($"[suggest:{line.Length}]", line);

        Assert.Equal(ExitCode.Success, ran.Code);
        Assert.Contains(word, ran.Output.Split('\n'));
    }

    [Theory]
    [InlineData("sta", "status")]
    [InlineData("help backup li", "list")]
    [InlineData("--context prod backup list --st", "--store")]
    [InlineData("backup list -o ", "json table yaml")]
    [InlineData("backup list --output=j", "--output=json")]
    [InlineData("lab down -", "--help --name")]
    [InlineData("certs --kubeconfig /missing res", "rescue")]
    [InlineData("status --spec ", "")]
    public async Task Program_lists_what_the_last_word_can_become(string line, string expected)
    {
        var ran = await DaytwoProgram.Run(["__complete", .. line.Split(' ')]);

        Assert.Equal((ExitCode.Success, expected), (ran.Code, ran.Output.Trim().Replace('\n', ' ')));
    }

    [Theory]
    [InlineData("daytwo sta", "status", "<__complete><sta> status")]
    [InlineData("daytwo --context arn:aws:e", "arn:aws:eks", "<__complete><--context><arn:aws:e> eks")]
    [InlineData("daytwo restart w0 ", "$(echo run)", @"<__complete><restart><w0><> \$\(echo\ run\)")]
    public async Task Bash_passes_the_words_and_takes_the_answer_as_text(string line, string answer, string expected)
    {
        var bash = RealPrograms.Require("bash").Path;
        var script = (await DaytwoProgram.Run("completion", "bash")).Output;
        using var process = Process.Start(
            new ProcessStartInfo(bash, ["-s"]) { RedirectStandardInput = true, RedirectStandardOutput = true })!;
        await process.StandardInput.WriteAsync($$"""
            exec 3>&1
            daytwo() { printf '<%s>' "$@" >&3; echo '{{answer}}'; }
            {{script}}
            COMP_LINE='{{line}}' COMP_POINT={{line.Length}}
            _daytwo
            echo " ${COMPREPLY[*]}"
            """);
        process.StandardInput.Close();

        Assert.Equal(expected, (await process.StandardOutput.ReadToEndAsync()).Trim());
    }

    [Fact]
    public async Task Fish_passes_the_words_and_offers_the_answer()
    {
        var fish = RealPrograms.Require("fish").Path;
        var script = $"""
            function daytwo; string join + -- $argv; end
            {(await DaytwoProgram.Run("completion", "fish")).Output}
            complete -C 'daytwo backup '
            """;
        using var process = Process.Start(new ProcessStartInfo(fish, ["-c", script]) { RedirectStandardOutput = true })!;

        Assert.Equal("__complete+backup+\n", await process.StandardOutput.ReadToEndAsync());
    }

    [Theory]
    [InlineData("fpath=($PWD \\$fpath); autoload -Uz compinit; compinit -u -D")]
    [InlineData("autoload -Uz compinit; compinit -u -D; source ./_daytwo")]
    public async Task Zsh_completes_the_first_time_with_the_script_sourced_or_in_fpath(string setUp)
    {
        var zsh = RealPrograms.Require("zsh").Path;
        var folder = Directory.CreateTempSubdirectory("daytwo-zsh-").FullName;
        await File.WriteAllTextAsync(Path.Combine(folder, "_daytwo"), (await DaytwoProgram.Run("completion", "zsh")).Output);
        await File.WriteAllTextAsync(Path.Combine(folder, "daytwo"), """
            #!/bin/sh
            case $1 in __complete) printf 'status\nsnapshot\n';; *) echo "$@" > ran;; esac

            """);
        File.SetUnixFileMode(Path.Combine(folder, "daytwo"), UnixFileMode.UserRead | UnixFileMode.UserExecute);

        // A terminal in which someone types a beginning, Tab and Enter.
        using var process = Process.Start(
            new ProcessStartInfo(zsh, ["-f", "-s"]) { RedirectStandardInput = true, WorkingDirectory = folder })!;
        await process.StandardInput.WriteAsync($$"""
            zmodload zsh/zpty
            zpty term zsh -f -i
            zpty -w term "PS1=; path=($PWD \$path); {{setUp}}; echo rea''dy"
            zpty -r term line '*ready*'
            zpty -w -n term $'daytwo stat\t'
            zpty -w -n term $'\nexit\n'
            while zpty -r term line; do :; done

            """);
        process.StandardInput.Close();
        await process
            .WaitForExitAsync(TestContext.Current.CancellationToken)
            .WaitAsync(TimeSpan.FromSeconds(60), TestContext.Current.CancellationToken);

        Assert.Equal("status\n", await File.ReadAllTextAsync(Path.Combine(folder, "ran"), TestContext.Current.CancellationToken));
        Directory.Delete(folder, recursive: true);
    }
}
