using System.CommandLine;
using Daytwo.Cli.CommandLine;
using Daytwo.Crds;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Configuration;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Objects;
using Daytwo.Kubernetes.Results;
using Daytwo.Kubernetes.Transport;
using Surroundings = Daytwo.Cli.CommandLine.Surroundings;

namespace Daytwo.Cli.Completion;

/// <summary>The names that complete a command line, from the kubeconfig, spec or cluster that it has chosen so far.</summary>
internal sealed class KnownNames(ParseResult parsed, string[] words, Surroundings around)
{
    /// <summary>The user's shell hangs meanwhile.</summary>
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(3);

    private ConnectionRequest Login => new() { KubeconfigPath = Given("--kubeconfig"), Context = Given("--context"), Interactive = false };

    /// <param name="place">The name of an option or an argument.</param>
    public async Task<IEnumerable<string>> For(string place, CancellationToken ct)
    {
        try
        {
            return await Find(place, ct);
        }
        catch (Exception e) when (e is CliException or ApiErrorException or ApiUnreachableException or OperationCanceledException)
        {
            // The other words still help, such as 'certs rescue'. The command itself will say what is wrong.
            return [];
        }
    }

    private async Task<IEnumerable<string>> Find(string place, CancellationToken ct) => place switch
    {
        "--context" => ConnectionLoader.Contexts(Login, Kubernetes.Configuration.Surroundings.OfProcess),
        "--backup" or "BACKUP" => await Names(Kinds.EtcdBackups, ct),
        "--from-host" or "--without" or "--skip" or "HOST" => await Machines(ct),
        "NODE" => await Names(Node.Resource, ct),
        "RULE" => await Names(Kinds.AdmissionRules, ct),
        "SERVICE" => await Services(ct),
        _ => [],
    };

    /// <summary>Commands with a spec work when the API is down, and so does their completion.</summary>
    private async Task<IEnumerable<string>> Machines(CancellationToken ct)
    {
        if (parsed.CommandResult.Command.Options.All(option => option.Name != SpecOption.Name))
        {
            return await Names(Kinds.Hosts, ct);
        }

        var file = Given(SpecOption.Name, "-f", "--file") ?? around.Variable(SpecOption.Variable);
        return File.Exists(file) ? SpecOption.Read(file).Machines.Select(machine => machine.Name) : [];
    }

    private async Task<IEnumerable<string>> Services(CancellationToken ct) =>
        from host in await List(Kinds.Hosts, ct)
        where words.Contains(host.Metadata.Name)
        from program in host.Status.Programs ?? []
        where program.Unit is not null
        select program.Name;

    private async Task<IEnumerable<string>> Names<T>(Resource<T> kind, CancellationToken ct)
        where T : class, IObject => (await List(kind, ct)).Select(one => one.Metadata.Name);

    private async Task<IReadOnlyList<T>> List<T>(Resource<T> kind, CancellationToken ct)
        where T : class, IObject
    {
        using var transport = around.Api(ClusterOptions.Connection(Login, around.Time), around.Time);
        using var over = new CancellationTokenSource(Patience, around.Time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(ct, over.Token);
        return await new KubernetesClient(transport).ListIfInstalled(kind, either.Token);
    }

    /// <summary>From the words themselves, because an unfinished line does not parse. The shell has not expanded them yet.</summary>
    private string? Given(params string[] names)
    {
        var split = words.SelectMany(word => word.StartsWith('-') ? word.Split('=', 2) : [word]);
        var value = split.SkipWhile(word => !names.Contains(word)).Skip(1).FirstOrDefault();
        return value is ['~', '/', ..] ? around.Variable("HOME") + value[1..] : value;
    }
}
