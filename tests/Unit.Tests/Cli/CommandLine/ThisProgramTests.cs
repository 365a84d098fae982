using System.Diagnostics;
using Daytwo.Cli.CommandLine;

namespace Daytwo.Unit.Tests.Cli.CommandLine;

public sealed class ThisProgramTests
{
    [Theory]
    [InlineData("/bin/sh")]
    [InlineData("/bin/bash")]
    public async Task Shell_function_passes_every_word_as_it_is(string shell)
    {
        var function = ThisProgram.ShellFunction("/usr/bin/printf", ["[%s]", "/it's here/$HOME/daytwo.dll"]);
        using var process = Process.Start(new ProcessStartInfo(shell, ["-c", function + "daytwo backup 'two words'"]) { RedirectStandardOutput = true })!;

        var output = await process.StandardOutput.ReadToEndAsync(TestContext.Current.CancellationToken);

        Assert.Equal("[/it's here/$HOME/daytwo.dll][backup][two words]", output);
    }
}
