using System.CommandLine;
using Daytwo.Bootstrap.Spec;
using Daytwo.Cli.CommandLine;

namespace Daytwo.Cli.Kits;

/// <summary>The options of a command that takes a spec, or a kit that has one.</summary>
internal sealed class KitOptions(Surroundings around)
{
    private readonly Option<string> _spec = SpecOption.Required(around);
    private readonly ValueOption<string?> _kit = new(Kit.Option, "DIR", "The kit of 'daytwo backup setup', for the spec, the store and the keys");

    private readonly ValueOption<string?> _hostKeys = new(
        "--host-key", "SHA256:…,…", "With --kit: the fingerprints of the new machines' ssh host keys, instead of being asked for each");

    private readonly ValueOption<string?> _copies = new(
        "--copy", "NAME,…", "With --kit: the sealed copies to rebuild machines from (default: the last with which their services ran)");

    public void AddTo(Command command, bool rebuilds = true)
    {
        var needsOne = _spec.Required;
        _spec.Required = false;
        Option[] ofRebuild = rebuilds ? [_hostKeys, _copies] : [];
        Array.ForEach([_spec, _kit, .. ofRebuild], command.Options.Add);
        command.Validators.Add(result =>
        {
            if (result.GetResult(_kit) is not null)
            {
                return;
            }

            if (needsOne && result.GetResult(_spec) is null)
            {
                result.AddError($"{SpecOption.Name} is missing: name the cluster's spec, or a kit with {Kit.Option}");
            }
            else if (ofRebuild.FirstOrDefault(option => result.GetResult(option) is not null) is { } option)
            {
                result.AddError($"{option.Name} is about machines that a kit rebuilds: add {Kit.Option}");
            }
        });
    }

    /// <returns>Null when none is named.</returns>
    public Kit? Read(ParseResult parsed) => parsed.GetValue(_kit) is { } folder
        ? Kit.Find(folder) ?? throw new CliException($"{Kit.Option}: the folder {folder} does not exist", ExitCode.NotFound)
        : null;

    /// <summary>The option comes before the kit, and the kit before the variable.</summary>
    public ClusterSpec Spec(ParseResult parsed)
    {
        var kit = Read(parsed);
        var spec = SpecOption.Read(kit is null || parsed.GetResult(_spec) is { Implicit: false } ? parsed.GetValue(_spec)! : kit.SpecFile);
        return kit is null || kit.Index.Cluster == spec.Name
            ? spec
            : throw new CliException($"{Kit.Option}: {kit.Folder} is of the cluster '{kit.Index.Cluster}', and the spec of '{spec.Name}'", ExitCode.Usage);
    }

    public string[] HostKeys(ParseResult parsed) => Words(parsed.GetValue(_hostKeys));

    public string[] Copies(ParseResult parsed) => Words(parsed.GetValue(_copies));

    private static string[] Words(string? list) =>
        (list ?? "").Split(',', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);
}
