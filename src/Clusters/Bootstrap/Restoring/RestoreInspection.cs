using System.Globalization;
using Daytwo.Agent.Procedures.Restoring;
using Daytwo.AgentApi.Protocol;
using Daytwo.AgentApi.Restoring;
using Daytwo.Backup.Manifests;
using Daytwo.Backup.Reading;
using Daytwo.Backup.Verification;
using Daytwo.Bootstrap.Adopting;
using Daytwo.Bootstrap.Building;
using Daytwo.Bootstrap.Spec;
using Daytwo.Etcd.Bolt;
using Daytwo.Etcd.Snapshots;
using Daytwo.Storage;

namespace Daytwo.Bootstrap.Restoring;

/// <summary>Reads what is to be restored, and asks the machines whether their API would work with it. Changes nothing.</summary>
/// <param name="members">By machine.</param>
internal sealed class RestoreInspection(
    ClusterSpec spec,
    ClusterMachines machines,
    IReadOnlyDictionary<string, RestorableMember> members,
    RestoreSource source,
    WantedRelease? release)
{
    /// <param name="readContent">Whether the snapshot is worth reading: not when the restore is refused anyway.</param>
    /// <exception cref="SnapshotUnreadableException">The snapshot is damaged.</exception>
    public async Task<RestoreFindings> Run(bool readContent, CancellationToken ct)
    {
        var readiness = await AskAll(RestoreVerbs.CheckMachine, Nothing.Value, ct);
        var controllers = readiness.IntersectBy(spec.Controllers.Select(machine => machine.Name), machine => machine.Key).ToDictionary();
        var prefix = controllers.Values.First().EtcdPrefix;
        var (survey, unread) = readContent ? await SurveySource(prefix, ct) : default;
        var apiServers = controllers.ToDictionary(machine => machine.Key, machine => machine.Value.KubernetesVersion);
        // A machine's own data was written by the release that it has.
        var findings = source.Host is null
            ? new RestoreReleases(spec, source.Snapshot, survey).Compare(apiServers, members, release)
            : new RestoreFindings();
        findings.EtcdPrefix = prefix;
        findings.Problems.AddRange(ByMachines(
            controllers, machine => machine.HasApi ? [] : ["the unit of kube-apiserver is missing or disabled: 'systemctl enable' it"]));
        findings.Problems.InsertRange(0, ByMachines(readiness, machine => machine.Obstacles));
        var links = await PeerLinks.Problems(members, (name, peer) => machines[name].Ask(RestoreVerbs.ContactPeer, peer, ct));
        findings.Problems.AddRange(links.Select(blocker => blocker.ToString()));
        findings.Warnings.AddRange(ByMachines(readiness, machine => machine.Warnings));
        if (unread is not null)
        {
            findings.Warnings.Add(unread);
        }

        if (survey is null)
        {
            return findings;
        }

        var fits = await AskAll(RestoreVerbs.CheckData, survey.Demands, ct);
        findings.Problems.AddRange(ByMachines(fits, fit => fit.Problems()));
        findings.Warnings.AddRange(ByMachines(fits, fit => fit.Missing.Where(key => key.Kind == StoredKind.Optional)
            .Select(key => $"some custom resources or events will not be readable: they need {key.Name}")));
        if (MissingKeys(fits) is { Length: > 0 } missing)
        {
            findings.Problems.Add(await ReadableAlternative(missing, prefix, ct));
            var again = spec.Adopted
                ? "give them a stock system again, and name that copy with --copy"
                : "set them up again with that: 'daytwo cluster destroy', then 'daytwo cluster apply --keys'";
            findings.Problems.Add(
                "To restore this one, add what is missing to the EncryptionConfiguration of every control plane machine. If the machines "
                + $"are new, and a later copy of the keys exists, {again}");
        }

        return findings;
    }

    /// <summary>Each sentence once, after the machines that it is true of.</summary>
    private static IEnumerable<string> ByMachines<T>(Dictionary<string, T> answers, Func<T, IEnumerable<string>> sentences) =>
        from answer in answers
        from sentence in sentences(answer.Value)
        group answer.Key by sentence into machines
        select $"{string.Join(", ", machines)}: {machines.Key}";

    private static string[] MissingKeys(Dictionary<string, DataFit> fits) => [.. fits.Values.SelectMany(fit => fit.Essential()).Distinct()];

    /// <summary>A small disk here must not prevent a restore: the machines check the data before anything stops.</summary>
    /// <returns>The survey, or a warning that says why there is none.</returns>
    private async Task<(SnapshotSurvey? Survey, string? Unread)> SurveySource(string prefix, CancellationToken ct)
    {
        try
        {
            return (await Survey(source.Snapshot, source.Database, prefix, ct), null);
        }
        catch (SpoolException e)
        {
            var warning = "the keys of its Secrets and its size were not checked, which 'restore apply' does before anything stops. "
                + $"To check them now, let TMPDIR name a folder with {source.Snapshot.Plain.Size >> 20} MiB free: {e.Message}";
            return (null, warning);
        }
    }

    private async Task<string> ReadableAlternative(string[] missing, string prefix, CancellationToken ct)
    {
        var candidates = source.Alternatives.OrderByDescending(snapshot => snapshot.CreatedAt).ToArray();
        var unread = new List<string>();
        var place = await new ReadableSnapshot(Missing).Newest(candidates.Length);
        var text = "No other verified snapshot was found that they can read";
        if (place is { } found)
        {
            var taken = candidates[found].CreatedAt.ToString("u", CultureInfo.InvariantCulture);
            text = $"The newest snapshot that they can read is {candidates[found].Id}, taken at {taken}: name it, without --at";
        }

        return string.Join('\n', [text, .. unread]);

        async Task<IReadOnlyCollection<string>?> Missing(int index)
        {
            if (candidates[index].Id == source.Snapshot.Id)
            {
                return missing;
            }

            try
            {
                var survey = await Survey(candidates[index], database: null, prefix, ct);
                return survey is null ? null : MissingKeys(await AskAll(RestoreVerbs.CheckData, survey.Demands, ct));
            }
            catch (Exception e) when (e is SnapshotUnreadableException or StoreException or SpoolException)
            {
                unread.Add($"{candidates[index].Id} could not be checked: {e.Message}");
                return null;
            }
        }
    }

    /// <param name="database">Null to read it from the store.</param>
    /// <returns>Null when it cannot be read from here, as a machine's own data. The machines check it before anything stops.</returns>
    private async Task<SnapshotSurvey?> Survey(SnapshotManifest snapshot, IPageSource? database, string prefix, CancellationToken ct)
    {
        string[] controllers = [.. spec.Controllers.Select(machine => machine.Name)];
        try
        {
            if (database is not null)
            {
                return SnapshotSurvey.Read(database, prefix, controllers, ct);
            }

            if (source.Store is null)
            {
                return null;
            }

            using var stored = await SnapshotDatabase.Open(source.Store, snapshot, source.Key, source.SpoolDirectory, progress: null, ct);
            return SnapshotSurvey.Read(stored, prefix, controllers, ct);
        }
        catch (SnapshotDamagedException e)
        {
            throw new SnapshotUnreadableException(SnapshotFault.Damaged, $"{snapshot.Id} is no sound database: {e.Message}.", null, e);
        }
    }

    private async Task<Dictionary<string, TAnswer>> AskAll<TOrder, TAnswer>(Verb<TOrder, TAnswer> verb, TOrder order, CancellationToken ct)
    {
        string[] names = [.. ExternalEtcd.ControlPlane(spec).Select(machine => machine.Name).Where(machines.Facts.ContainsKey)];
        var answers = await Task.WhenAll(names.Select(name => machines[name].Ask(verb, order, ct)));
        return names.Zip(answers).ToDictionary();
    }
}
