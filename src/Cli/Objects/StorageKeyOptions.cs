using System.CommandLine;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Protocol;
using Daytwo.Bootstrap.Spec;
using Daytwo.Cli.CommandLine;
using Daytwo.Kubernetes.Encryption;

namespace Daytwo.Cli.Objects;

/// <summary>The options that say where the keys are with which kube-apiserver encrypts Secrets.</summary>
internal sealed class StorageKeyOptions(Surroundings around)
{
    private readonly ValueOption<string?> _file = new(
        "--encryption-provider-config", "FILE", "kube-apiserver's file of that name, to read Secrets that it encrypted");

    /// <summary>In these commands, <c>--file</c> is a snapshot.</summary>
    private readonly Option<string?> _spec = new(SpecOption.Name, "-f")
    {
        Description = "The spec of the cluster, to read that file on a control plane machine over ssh",
        HelpName = "FILE",
    };

    public void AddTo(Command command)
    {
        command.Options.Add(_file);
        command.Options.Add(_spec);
    }

    public bool IsGiven(ParseResult parsed) => parsed.GetValue(_file) is not null || parsed.GetValue(_spec) is not null;

    /// <summary>What to do about objects that stay encrypted.</summary>
    public string Advice(ParseResult parsed) => IsGiven(parsed)
        ? "the keys that were given do not fit, so name a file with kube-apiserver's keys of that time"
        : $"name kube-apiserver's file with {_file.Name}, or the cluster's spec with {_spec.Name}";

    public async Task<StorageKeys> Read(ParseResult parsed, CancellationToken ct)
    {
        var (source, text) = (parsed.GetValue(_file), parsed.GetValue(_spec)) switch
        {
            ({ } file, _) => ($"{_file.Name} {file}", InputFile.Text(_file.Name, file)),
            (_, { } spec) => await Fetch(SpecOption.Read(spec), ct),
            _ => ("", null),
        };
        try
        {
            return text is null ? StorageKeys.None : StorageKeys.Parse(text, source);
        }
        catch (FormatException e)
        {
            throw new CliException($"{source}: {e.Message}", ExitCode.Usage, e);
        }
    }

    /// <summary>From the first machine that answers. The keys stay in memory.</summary>
    private async Task<(string Source, string? Text)> Fetch(ClusterSpec spec, CancellationToken ct)
    {
        var faults = new List<string>();
        foreach (var machine in spec.Controllers)
        {
            try
            {
                await using var session = await around.Machines(spec.Ssh).Open(machine, ct);
                var text = await session.Ask(Verbs.ReadEncryptionKeys, Nothing.Value, ct);
                return ($"the encryption configuration of {machine.Name}", text.Length == 0 ? null : text);
            }
            catch (HostException e)
            {
                faults.Add(e.Message);
            }
        }

        throw new CliException($"{_spec.Name}: no control plane machine answers; name a copy of the file with {_file.Name}\n{string.Join('\n', faults)}");
    }
}
