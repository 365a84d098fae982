using System.CommandLine;
using Daytwo.Cli.Proof;
using Daytwo.Cli.Proof.Files;
using Daytwo.Crds;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Naming;
using Daytwo.Kubernetes.Requests;
using Daytwo.Kubernetes.Yaml;

namespace Daytwo.Cli.Rules;

/// <summary>The options that choose rules: from files, or those of the cluster.</summary>
internal sealed class RuleOptions
{
    private readonly Option<string[]> _files = new("--filename", "-f", "--file")
    {
        Description =
            "File or folder of AdmissionRules and RuleExceptions, or - for standard input; may be repeated (default: those of the cluster)",
        HelpName = "FILE",
    };

    private readonly Argument<string[]> _names = new("RULE")
    {
        Description = "Names of rules (default: all)",
        Arity = ArgumentArity.ZeroOrMore,
    };

    public void AddTo(Command command)
    {
        command.Arguments.Add(_names);
        command.Options.Add(_files);
        command.Validators.Add(result =>
        {
            var objects = command.Options.OfType<Option<string[]>>().FirstOrDefault(option => option.Name == "--objects");
            if (objects is not null
                && (result.GetValue(_files) ?? []).Concat(result.GetValue(objects) ?? []).Count(InputText.IsStandardInput) > 1)
            {
                result.AddError("--filename, --objects: standard input can be read only once; write it to a file first");
            }
        });
    }

    public bool FromFiles(ParseResult parsed) => parsed.GetValue(_files) is { Length: > 0 };

    /// <summary>The rules named.</summary>
    /// <param name="standardInput">Read for the file <c>-</c>.</param>
    /// <exception cref="CliException">A named rule does not exist, or there are no rules.</exception>
    public async Task<RuleSet> Read(ParseResult parsed, Stream standardInput, Func<KubernetesClient> cluster, CancellationToken ct)
    {
        var all = FromFiles(parsed) ? OfFiles(parsed.GetValue(_files)!, standardInput) : await OfCluster(cluster(), ct);
        var wanted = parsed.GetValue(_names) ?? [];
        if (Array.Find(wanted, name => all.Rules.All(rule => rule.Metadata.Name != name)) is { } missing)
        {
            var near = NearestWord.To(missing, all.Rules.Select(rule => rule.Metadata.Name));
            if (Path.Exists(missing))
            {
                near = "-f " + missing;
            }

            throw new CliException(
                $"there is no AdmissionRule {missing}{(near is null ? "" : $"; did you mean {near}?")}", ExitCode.NotFound);
        }

        var rules = all.Rules.Where(rule => wanted.Length == 0 || wanted.Contains(rule.Metadata.Name)).ToList();
        return rules.Count > 0
            ? all with
            {
                Rules = rules,
            }
            : throw new CliException(
                FromFiles(parsed)
                    ? "--filename: there are no AdmissionRules in these files"
                    : "there are no AdmissionRules in the cluster; use -f for files",
                ExitCode.NotFound);
    }

    private static RuleSet OfFiles(string[] paths, Stream standardInput)
    {
        try
        {
            return RuleFiles.Read(paths, standardInput);
        }
        catch (ProofException e)
        {
            throw new CliException($"--filename: {e.Message}", ExitCode.Usage, e);
        }
    }

    private static async Task<RuleSet> OfCluster(KubernetesClient client, CancellationToken ct) => new(
        (await client.List(Kinds.AdmissionRules, new ListRequest(), ct)).Required().RequireAll(),
        (await client.List(Kinds.RuleExceptions, new ListRequest(), ct)).Required().RequireAll());
}
