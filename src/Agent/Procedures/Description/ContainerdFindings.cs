using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Daytwo.Agent.Machines;
using Daytwo.Agent.Machines.Processes;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Description;
using Daytwo.Platforms;
using Daytwo.Releases;

namespace Daytwo.Agent.Procedures.Description;

/// <summary>Adds to the flags of a running containerd what decides whether another release would work in its place.</summary>
internal sealed partial class ContainerdFindings(Machine machine)
{
    private const string Program = "containerd";

    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(5);

    public async Task<HostDescription> AddTo(HostDescription found, CancellationToken ct)
    {
        if (found.Programs.FirstOrDefault(program => program.Name == Program) is not { } containerd)
        {
            return found;
        }

        var flags = new Dictionary<string, string>(containerd.Flags, StringComparer.Ordinal);
        var configuration = flags.GetValueOrDefault("config") ?? flags.GetValueOrDefault("c", "/etc/containerd/config.toml");
        if (PluginFolders().IsMatch(ProcessOwner.Root.Read(machine.Files.Locate(configuration))))
        {
            flags[ContainerdReleases.PluginFoldersFlag] = "true";
        }

        foreach (var (id, message) in await Deprecations(ct))
        {
            flags[ContainerdReleases.DeprecationFlag + id] = message;
        }

        var described = containerd with { Flags = flags };
        return found with { Programs = [.. found.Programs.Select(program => program.Name == Program ? described : program)] };
    }

    private async Task<(string Id, string Message)[]> Deprecations(CancellationToken ct)
    {
        using var deadline = new TimeLimit(Limit, ct);
        try
        {
            // Without warnings, ctr prints nothing at all.
            var answer = await machine.Containers.Deprecations(deadline.Token);
            var warnings = string.IsNullOrWhiteSpace(answer) ? null : JsonNode.Parse(answer)?.AsArray();
            return [.. (warnings ?? []).Select(warning => ($"{warning?["id"]}".Split('/')[^1], $"{warning?["message"]}"))];
        }
        catch (Exception e) when (e is HostException or JsonException or InvalidOperationException
            || (e is OperationCanceledException && !ct.IsCancellationRequested))
        {
            return [("unknown", "its deprecation warnings cannot be read; that needs ctr, and a recent patch release of 1.6 or later")];
        }
    }

    [GeneratedRegex(@"^[ \t]*bin_dirs[ \t]*=", RegexOptions.Multiline)]
    private static partial Regex PluginFolders();
}
