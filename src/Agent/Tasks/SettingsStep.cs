using System.Text.RegularExpressions;
using Daytwo.Agent.Machines.Components;
using Daytwo.Agent.Procedures.Protocol;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Programs;
using Daytwo.AgentApi.Protocol;
using Daytwo.Crds.Hosts;

namespace Daytwo.Agent.Tasks;

/// <summary>The task that lets the programs of later releases judge the machine's flags, gates, configuration and cgroups.</summary>
internal static partial class SettingsStep
{
    /// <param name="others">The SHA-256 of files on other machines, by address.</param>
    /// <returns>A program that cannot be had is a finding, too: the task does not fail for it.</returns>
    public static async Task<(SettingsResult Result, Dictionary<string, string> Digests)> Do(
        HostSession session, SettingsOrder order, IReadOnlyDictionary<string, string>? others, CancellationToken ct)
    {
        var (findings, digests) = (new List<RehearsalFinding>(), new Dictionary<string, string>(StringComparer.Ordinal));
        foreach (var wanted in order.Releases.SelectMany(release => order.Programs.Select(name => new ReleasedProgram(name, release))))
        {
            try
            {
                var choice = await ReleaseChoice.Make(session, wanted, others, ct);
                var question = new SettingsQuestion(choice.Program, Keeps: wanted.Version == order.Releases[0]);
                findings.AddRange(Findings(wanted, await session.Ask(UpgradeVerbs.TrySettings, question, ct)));
                foreach (var (file, digest) in choice.Digests ?? new Dictionary<string, string>())
                {
                    digests[file] = digest;
                }
            }
            catch (HostException e) when (!e.Busy && !ct.IsCancellationRequested)
            {
                findings.Add(new RehearsalFinding { Name = $"Release/{wanted.Version}", Message = e.Message.TrimEnd('.') });
            }
        }

        return (new SettingsResult { Findings = [.. findings.DistinctBy(finding => finding.Name).Take(Reported.MaxShortList)] }, digests);
    }

    /// <summary>kubeadm writes the flags of each release itself, so those that run now say nothing.</summary>
    public static async Task<SettingsResult> OfKubeadm(HostSession session, SettingsOrder order, CancellationToken ct)
    {
        var found = await session.Ask(UpgradeVerbs.CheckKubeadm, [.. order.Releases], ct);
        var findings = found.Select(finding => new RehearsalFinding { Name = finding.Name, Message = finding.Message });
        return new SettingsResult { Findings = [.. findings.DistinctBy(finding => finding.Name).Take(Reported.MaxShortList)] };
    }

    /// <summary>Each setting that a program names is a finding of its own, so that one can be acknowledged without the others.</summary>
    internal static IEnumerable<RehearsalFinding> Findings(ReleasedProgram program, string objection)
    {
        RehearsalFinding[] named =
        [
            .. FlagTrial.UnknownFlag().Matches(objection).Select(flag => Setting("Flag", flag)),
            .. RefusedGate().Matches(objection).Select(gate => Setting("FeatureGate", gate)),
            .. OldCgroups().Matches(objection).Select(said => Finding(
                "Cgroups/v1", said.Value, "Boot with cgroup v2, or set failCgroupV1: false in its configuration file")),
        ];
        return named.Length > 0 || objection.Length == 0 ? named : [Finding($"Settings/{program.Name}", objection, "Correct its settings")];

        RehearsalFinding Setting(string kind, Match said) =>
            Finding($"{kind}/{program.Name}/{said.Groups["name"].Value}", said.Value, $"Drop it, and restart {program.Name}");

        RehearsalFinding Finding(string name, string said, string remedy) =>
            new() { Name = name, Message = $"{program.Name} {program.Version} would not start ({said}). {remedy}" };
    }

    [GeneratedRegex(@"unrecognized feature gate: (?<name>\w+)|cannot set feature gate (?<name>\w+) to \w+(, feature is locked to \w+)?")]
    private static partial Regex RefusedGate();

    [GeneratedRegex("kubelet is configured to not run on a host using cgroup v1")]
    private static partial Regex OldCgroups();
}
