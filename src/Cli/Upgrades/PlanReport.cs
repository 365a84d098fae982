using System.Globalization;
using System.Text.Json.Serialization;
using Daytwo.Cli.Output;
using Daytwo.Cli.Upgrades.Releases;
using Daytwo.Crds;
using Daytwo.Crds.Upgrades;
using Daytwo.Display;
using Daytwo.Operator.NodeUpgrades;

namespace Daytwo.Cli.Upgrades;

/// <summary>What <c>daytwo upgrade plan VERSION</c> prints. Without steps there is no word on release, downtime and backup.</summary>
internal sealed record PlanReport(IReadOnlyList<UpgradeStep> Steps, IReadOnlyList<UpgradeBlocker> Blockers, long Seconds, long GraceSeconds)
{
    public ReleaseCheck? Release { get; init; }

    public ApiDowntime? ApiDowntime { get; init; }

    public BackupCheck? Backup { get; init; }

    /// <summary>The machines that would be left out for their local data.</summary>
    public IReadOnlyList<HeldMachine> Held { get; init; } = [];

    /// <summary>Whether the upgrade would begin with a fresh snapshot.</summary>
    public bool NeedsSnapshot { get; init; }

    /// <inheritdoc cref="UpgradeWaits"/>
    public IReadOnlyList<string> Waits { get; init; } = [];

    /// <summary>The EtcdBackup with whose settings it would take that snapshot; null when it would take none.</summary>
    public string? SnapshotBy { get; init; }

    /// <summary>Each release in its order, where there are several.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<string>? Way { get; init; }

    public static PlanReport Refused(string name, string message) => new([], [new UpgradeBlocker { Name = name, Message = message }], 0, 0);

    public PlanReport Then(UpgradeForecast next) => this with
    {
        Steps = [.. Steps, .. next.Steps],
        Blockers = [.. Blockers.UnionBy(next.Blockers.Select(UpgradeBlockers.ToStatus), blocker => blocker.Name)],
        Held = [.. Held.UnionBy(next.Held, machine => machine.Name)],
        NeedsSnapshot = NeedsSnapshot || next.NeedsSnapshot,
        Seconds = Seconds + next.Seconds,
        GraceSeconds = GraceSeconds + next.GraceSeconds,
    };

    public PlanReport With(ReleaseCheck release)
    {
        if (release.Exists != false)
        {
            return this with { Release = release };
        }

        var missing = new UpgradeBlocker
        {
            Name = $"Release/{release.Version}",
            Message = $"{release.Message}. Correct the version, or add the release to your mirror; 'daytwo upgrade plan' names what can follow",
        };
        return this with { Release = release, Blockers = [missing, .. Blockers] };
    }

    /// <param name="snapshot">What the operator would find.</param>
    public PlanReport With(FreshSnapshot snapshot) => snapshot switch
    {
        FreshSnapshot.Lacking lacking => this with { Blockers = [.. Blockers, UpgradeBlockers.ToStatus(BackupGate.Blocker(lacking))] },
        FreshSnapshot.ToTake next => this with { SnapshotBy = next.Model.Metadata.Name },
        FreshSnapshot.UnderWay running => this with { Waits = [.. Waits, running.Message] },
        _ => this,
    };

    public void Write(TextWriter text, Ink ink)
    {
        if (Steps.Count > 0)
        {
            WriteSteps(text);
        }
        else if (Blockers.Count == 0)
        {
            text.WriteLine("nothing to do: all machines run this release");
        }

        var lines = new LineWriter(text);
        Note(Release is { Exists: not false } ? Release.Message : null, Release?.Exists == true);
        Note(ApiDowntime?.Message, ApiDowntime?.Seconds == 0);
        Note(Backup?.Message, Backup?.Exists == true);
        Note(SnapshotBy is null ? null : $"the upgrade first takes a snapshot with EtcdBackup {SnapshotBy}", isGood: true);
        foreach (var machine in Held)
        {
            Note(HeldMachines.Describe(machine), isGood: false);
        }

        foreach (var cause in Waits)
        {
            lines.WriteLine($"{ink.Heed("would wait")}: {cause}");
        }

        foreach (var blocker in Blockers)
        {
            lines.WriteLine($"{ink.Bad("blocked")} by {blocker.Name}: {blocker.Message}");
        }

        void Note(string? message, bool isGood)
        {
            if (message is not null)
            {
                lines.WriteLine(isGood ? message : ink.Heed(message));
            }
        }
    }

    /// <summary>The command that starts what was planned.</summary>
    public void WriteManifest(TextWriter text, NodeUpgradeSpec asked)
    {
        if (Steps.Count == 0 || Release?.Exists == false)
        {
            return;
        }

        var via = Way is null ? "" : $", via: [{string.Join(", ", Way.SkipLast(1))}]";
        text.WriteLine(
            $$"""

            This plan has not tried the machines' flags and files: 'daytwo cluster check upgrade --spec cluster.yaml' does.
            {{(Blockers.Count == 0 ? "This starts the upgrade:" : "When nothing blocks the upgrade any more, this starts it:")}}

            kubectl apply -f - <<END
            apiVersion: {{Kinds.ApiVersion}}
            kind: NodeUpgrade
            metadata: {name: {{asked.Version}}}
            spec: {version: {{asked.Version}}{{via}}}
            END
            """);
    }

    private void WriteSteps(TextWriter text)
    {
        var table = new TextTable("HOST", "BINARY", "FROM", "PODS THAT MOVE");
        foreach (var step in Steps)
        {
            table.Add(step.Host, step.Program, step.From, step.Pods == 0 ? "-" : step.Pods.ToString(CultureInfo.InvariantCulture));
        }

        table.Write(text);
        var least = TimeSpan.FromSeconds(Seconds - GraceSeconds);
        text.WriteLine($"takes about {Human.Duration(TimeSpan.FromSeconds(Seconds))}"
            + (GraceSeconds == 0 ? "" : $", or {Human.Duration(least)} if pods stop at once; their budgets can add to that"));
    }
}
