using System.CommandLine;
using Daytwo.Cli.CommandLine;

namespace Daytwo.Cli.Clusters;

/// <summary>The machines of a cluster that has no spec, as ssh takes them.</summary>
internal sealed class SshHostsOptions
{
    private readonly ValueOption<string> _hosts = new("--ssh", "USER@HOST,…", "All machines of the cluster, separated by commas");

    private readonly Option<string?> _configuration =
        new("--ssh-config") { Description = "An ssh configuration file (default: the user's)", HelpName = "FILE" };

    public SshHostsOptions(bool required) => _hosts.Required = required;

    public void AddTo(Command command)
    {
        command.Options.Add(_hosts);
        command.Options.Add(_configuration);
    }

    /// <summary>The machines; none when the option was not given.</summary>
    public IReadOnlyList<string> Hosts(ParseResult parsed) => CommaList.Of(parsed.GetValue(_hosts));

    public string? Configuration(ParseResult parsed) => parsed.GetValue(_configuration);
}
