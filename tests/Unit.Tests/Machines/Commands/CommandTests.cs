using Daytwo.Agent.Machines.Commands;
using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Procedures.Protocol;
using Daytwo.AgentApi;

namespace Daytwo.Unit.Tests.Machines.Commands;

public sealed class CommandTests
{
    /// <summary>It would wait for the rest for ever, and the machine would stay locked.</summary>
    [Fact]
    public async Task Program_whose_input_breaks_off_is_ended_and_the_command_fails()
    {
        using var limit = new CancellationTokenSource(TimeSpan.FromSeconds(30));
        using var connection = new MemoryStream(new byte[10]);
        await using var input = new AttachedStream(connection, 20);

        var failure = await Assert.ThrowsAsync<EndOfStreamException>(() => Command.Run("cat", [], limit.Token, input));

        Assert.Equal("the connection ended 10 bytes before the end of what was sent", failure.Message);
    }

    [Fact]
    public async Task Program_whose_file_is_still_open_for_writing_starts_once_it_is_closed()
    {
        using var machine = new TestMachine();
        machine.Write("/program", "#!/bin/sh\necho started\n");
        var path = machine.Files.Locate("/program");
        File.SetUnixFileMode(path, MachineFiles.Executable);

        Task<string> running;
        using (File.OpenHandle(path, FileMode.Open, FileAccess.Write))
        {
            running = Command.Run(path, [], TestContext.Current.CancellationToken);
        }

        Assert.Equal("started\n", await running);
    }

    [Fact]
    public async Task Program_that_does_not_read_its_input_is_judged_by_its_exit_code()
    {
        using var input = new MemoryStream(new byte[1 << 20]);

        var failure = await Assert.ThrowsAsync<HostException>(
            () => Command.Run("sh", ["-c", "echo no >&2; exit 3"], TestContext.Current.CancellationToken, input));

        Assert.Equal("sh failed (3): no", failure.Message);
    }
}
