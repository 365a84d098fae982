using System.CommandLine;

namespace Daytwo.Cli.CommandLine;

/// <summary>The settings with which a parsed command line is invoked. Exceptions and signals are left to the caller.</summary>
internal sealed class CommandInvocation : InvocationConfiguration
{
    public CommandInvocation(Surroundings around)
    {
        EnableDefaultExceptionHandler = false;
        ProcessTerminationTimeout = null;
        Output = around.Output;
        Error = around.Error;
        Start = around.CommandStart;
    }

    public TaskCreationOptions Start { get; }
}
