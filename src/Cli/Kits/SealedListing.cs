using Daytwo.AgentApi;
using Daytwo.AgentApi.Protocol;
using Daytwo.AgentApi.Rebuilding;
using Daytwo.Bootstrap.Checking;
using Daytwo.Bootstrap.Rebuilding;
using Daytwo.Cli.Output;
using Daytwo.Display;

namespace Daytwo.Cli.Kits;

/// <summary>What the sealed copy of one machine has, for <c>cluster check</c>.</summary>
/// <param name="Sealed">False before <c>backup setup</c>. The lists are then what a copy would have.</param>
/// <param name="LeftOut">Each with its reason.</param>
internal sealed record SealedListing(string Machine, bool Sealed, string[] Files, string[] Programs, string[] LeftOut)
{
    /// <returns>None for a cluster that Daytwo has built.</returns>
    public static async Task<SealedListing[]> Read(ClusterSurvey survey, CancellationToken ct) => !survey.Spec.Adopted
        ? []
        : await Task.WhenAll(survey.Connections.Answering(ClusterRebuild.Sealed(survey.Spec)).Select(async machine =>
        {
            try
            {
                var state = await survey.Connections[machine.Name].Ask(RebuildVerbs.DescribeSealing, new SealingQuestion([]), ct);
                return new SealedListing(machine.Name, state.RecoveryKey is not null, state.Files, state.Programs, state.LeftOut);
            }
            catch (HostException e)
            {
                return new SealedListing(machine.Name, Sealed: false, [], [], [$"everything, because {e.Message}"]);
            }
        }));

    public static void Write(TextWriter text, IReadOnlyList<SealedListing> machines)
    {
        if (machines.Count == 0)
        {
            return;
        }

        text.WriteLine("\nSealed copies, of which -o json lists every file. None has the operating system, its network or a KMS plugin:");
        foreach (var machine in machines)
        {
            var state = machine.Sealed ? "" : "none until 'daytwo backup setup'; it would have ";
            var leftOut = machine.LeftOut.Length == 0 ? "" : $". Left out: {string.Join("; ", machine.LeftOut)}";
            var content = $"{Human.Count(machine.Files.Length, "file")} and links, and the digests of {Human.Count(machine.Programs.Length, "program")}";
            text.WriteLine(VisibleText.Of($"- {machine.Machine}: {state}{content}{leftOut}"));
        }
    }
}
