using System.CommandLine;
using Daytwo.Bootstrap.Removing;
using Daytwo.Cli.CommandLine;
using Daytwo.Cli.Hosts;

namespace Daytwo.Cli.Clusters;

/// <summary>The options that say how a machine leaves its cluster.</summary>
internal sealed class RemovalOptions
{
    private readonly Option<bool> _force = DrainCommand.ForceOption();
    private readonly Option<bool> _data = DrainCommand.DataOption("Also give up its data in emptyDir, hostPath and local volumes");
    private readonly DurationOption _timeout = new(
        "--drain-timeout", "How long its pods may take to leave (default: 5m)", "--drain-minutes", TimeSpan.FromMinutes(1));

    public void AddTo(Command command)
    {
        command.Options.Add(_force);
        command.Options.Add(_data);
        _timeout.AddTo(command);
    }

    /// <param name="gone">Whether the machine will never answer again.</param>
    public HostRemovalOptions Of(ParseResult parsed, bool gone)
    {
        var options = new HostRemovalOptions { Gone = gone, Force = parsed.GetValue(_force), DeleteLocalData = parsed.GetValue(_data) };
        return _timeout.Read(parsed) is { } timeout ? options with { DrainLimit = timeout } : options;
    }
}
