using Daytwo.Admission.Policies;
using Daytwo.Crds.Hosts;
using Daytwo.Kubernetes.Encryption;

namespace Daytwo.Agent.Rehearsing;

/// <summary>Compares what two releases have made of the same copy. It quotes no object's content, except for expressions.</summary>
internal sealed class RehearsalVerdict(ClusterContent content, ReleaseView running, ReleaseView next)
{
    private const int Examples = 5;

    private readonly HashSet<string> _lostDefinitions =
    [
        .. content.Stored.Where(one => one.NeedsKms).Concat(running.Unreadable).Concat(next.Unreadable)
            .Where(one => one.Folder == "apiextensions.k8s.io/customresourcedefinitions")
            .Select(definition => definition.Name),
    ];

    public RehearsalResult Decide()
    {
        List<RehearsalFinding> findings = [.. Damaged(), .. Unreadable(), .. Policies(), .. Webhooks()];
        if (content.UntriedFile is { } file)
        {
            findings.Add(Finding(
                "Edited/kube-apiserver",
                $"{file} was edited after kube-apiserver had started, and only the flags that it runs with could be tried. "
                    + "Restart it while you can watch it, then rehearse again"));
        }

        if (next.Fault is { } fault)
        {
            findings.Insert(0, Finding($"Start/{next.Release}", $"{running.Release} works on the copy, and {next.Release} does not: {fault}"));
        }
        else
        {
            findings.AddRange([.. Unserved(), .. Helm(), .. Expressions(), .. Pods(), .. RemovedApis()]);
        }

        return new RehearsalResult
        {
            From = running.Release,
            Objects = next.Objects,
            Findings = Limited([.. findings.DistinctBy(finding => finding.Name)]),
            NotRehearsed = NotRehearsed().ToArray() is [_, ..] left ? left : null,
        };
    }

    /// <summary>The upgrade does not cause these. But it restarts apiservers that may have served them from their caches so far.</summary>
    public IEnumerable<RehearsalFinding> Damaged() => running.Unreadable.Concat(WithoutPlugin()).GroupBy(ResourceOf).Select(same => Finding(
        $"Damaged/{same.Key}",
        $"not even {running.Release} can read {Describe(same)}, so a restarted apiserver cannot list {same.Key}. "
            + "Put a missing key or version back, or delete the object with etcdctl"));

    /// <summary>No KMS plugin is asked, but the configuration shows whether the apiserver would ask the right one.</summary>
    private IEnumerable<StoredKey> WithoutPlugin() =>
        from stored in content.Stored
        where stored.NeedsKms
        let type = running.Served.GetValueOrDefault(stored.Folder)
        let providers = type is null
            ? content.Encryption.SelectMany(entry => entry.Providers)
            : EncryptionConfiguration.ProvidersOf(content.Encryption, type.Group, type.Plural)
        where providers?.Any(provider => provider.IsPlugin(stored.Encryption?.Key)) != true
        select stored;

    private IEnumerable<RehearsalFinding> Unreadable() => next.Unreadable.GroupBy(ResourceOf).Select(same => Finding(
        $"Unreadable/{same.Key}",
        $"{next.Release} cannot read {Describe(same)}. If {running.Release} stores a newer version, 'kubectl replace' converts them; "
            + "otherwise save and delete them"));

    private IEnumerable<RehearsalFinding> Unserved()
    {
        var orphans = content.Stored.Where(one => !next.Served.ContainsKey(one.Folder) && Lack(one) is null);
        foreach (var same in orphans.GroupBy(ResourceOf))
        {
            var remedy = running.Served.ContainsKey(same.First().Folder)
                ? "Save them, and delete them before the upgrade"
                : $"Neither does {running.Release}. They do harm only if their API returns; etcdctl deletes them";
            yield return Finding($"Unserved/{same.Key}", $"{next.Release} has no API for {Describe(same)}. {remedy}");
        }
    }

    private IEnumerable<RehearsalFinding> RemovedApis() => running.BuiltIn.Except(next.BuiltIn).Select(type => Finding(
        $"API/{type.ApiVersion}/{type.Plural}",
        $"{running.Release} serves {type.Plural} of {type.ApiVersion}, and {next.Release} does not. Move its clients to another version first"));

    private IEnumerable<RehearsalFinding> Helm()
    {
        foreach (var release in content.HelmReleases)
        {
            if (release.Kinds?.Where(IsGone).Select(kind => $"{kind.Kind} of {kind.ApiVersion}").ToArray() is [_, ..] gone)
            {
                yield return Finding(
                    $"Helm/{release.Name}",
                    $"the Helm release {release.Name} has {List(gone)}, which {next.Release} does not serve, so Helm could not upgrade it. "
                        + "Upgrade its chart first, or mend it with 'helm mapkubeapis'");
            }
        }

        // Other groups are those of definitions and aggregated APIs, which the upgrade does not change.
        bool IsGone((string ApiVersion, string Kind) used)
        {
            var group = used.ApiVersion.Split('/') is [var named, _] ? named : "";
            var isBuiltIn = !group.Contains('.') || running.BuiltIn.Any(type => type.Group == group);
            return isBuiltIn && next.BuiltIn.Concat(next.Served.Values).All(type => (type.ApiVersion, type.Kind) != used);
        }
    }

    private IEnumerable<RehearsalFinding> Expressions() => next.Refused
        .Where(one => !running.Refused.ContainsKey(one.Key))
        .Select(one => Finding(
            $"Rule/{one.Key.Object}", $"{next.Release} no longer takes {one.Key.Field} of {one.Key.Object}, so correct it first: {one.Value}"));

    private IEnumerable<RehearsalFinding> Pods() => next.RefusedPods
        .Where(one => !running.RefusedPods.ContainsKey(one.Key))
        .GroupBy(one => one.Key.Workload, one => one.Value)
        .Select(reasons => Finding(
            $"Pods/{reasons.Key}",
            $"{next.Release} refuses every new pod of {reasons.Key}, so correct its template before a drain ends the old ones: {List(reasons)}"));

    private IEnumerable<RehearsalFinding> Policies() => NewWrites().Where(write => write.RefusedBy is not null).Select(write => Finding(
        $"Policy/{write.Request.Resource.Resource}",
        $"{write.RefusedBy} refuses {write.Target}, which {next.Release} writes at its start, so exempt the user system:apiserver from it"));

    private IEnumerable<RehearsalFinding> Webhooks() => Asked(FailurePolicy.Fail).Select(writes => Finding(
        $"Webhook/{writes.Key}",
        $"the webhook {writes.Key} decides on what {next.Release} writes at its start ({List(writes)}). If it refuses or is down, the apiserver "
            + "may not start. Exempt the user system:apiserver in its matchConditions"));

    private IEnumerable<string> NotRehearsed()
    {
        if (next.Fault is not null)
        {
            yield return $"objects, APIs, rules and Helm releases: {next.Release} must start first";
        }

        foreach (var same in content.Stored.GroupBy(Lack).Where(same => same.Key is not null))
        {
            yield return $"{List(same.Select(ResourceOf))}: reading them needs {same.Key}";
        }

        if (content.Stored.Any(one => one.NeedsKms && one.Name.Contains("/sh.helm.release.", StringComparison.Ordinal)))
        {
            yield return "Helm releases: reading their records needs a KMS plugin";
        }

        foreach (var writes in Asked(FailurePolicy.Ignore))
        {
            yield return $"the answer of the webhook {writes.Key}, which may be down, on {List(writes)}";
        }

        if (content.HelmReleases.Where(release => release.Kinds is null).Select(release => release.Name).ToArray() is [_, ..] unread)
        {
            yield return $"Helm releases whose records are damaged, too large or too many: {List(unread)}";
        }

        var named = Expressions().Select(finding => finding.Name).ToHashSet(StringComparer.Ordinal);
        if (next.NotAccepted.Where(name => !named.Contains($"Rule/{name}")).ToArray() is [_, ..] untried)
        {
            yield return $"the expressions of {List(untried)}: creating them again is refused, and 'kubectl create --dry-run=server' shows why";
        }

        if (content.Flags.ContainsKey("etcd-servers-overrides"))
        {
            yield return "objects in the etcd of --etcd-servers-overrides, which the snapshot does not have";
        }

        if (content.Flags.ContainsKey(ServerFlags.ExternalSigner))
        {
            yield return "the external signer of service account tokens";
        }
    }

    /// <summary>The running release has started first. So what is left to write is new, unless it was refused then, too.</summary>
    private IEnumerable<FirstWrite> NewWrites()
    {
        var refusedBefore = running.Writes.Where(write => write.RefusedBy is not null).Select(write => write.Target).ToHashSet();
        return next.Writes.Where(write => !refusedBefore.Contains(write.Target));
    }

    private IEnumerable<IGrouping<string, string>> Asked(FailurePolicy policy) =>
        from write in NewWrites()
        from webhook in content.Webhooks.AskedAbout(write)
        where webhook.Webhook.FailurePolicy == policy
        group write.Target by webhook.Key;

    /// <returns>What the copy lacks to read an object; null when nothing.</returns>
    private string? Lack(StoredKey stored) => stored switch
    {
        { NeedsKms: true } => "a KMS plugin",
        _ when running.Converted.Contains(stored.Resource) => "a conversion webhook",
        _ when _lostDefinitions.Contains(stored.Resource) => "their CustomResourceDefinition, which could not be read",
        _ => null,
    };

    private string ResourceOf(StoredKey stored) =>
        running.Served.TryGetValue(stored.Folder, out var type) ? $"{type.Plural}.{type.Group}".TrimEnd('.') : stored.Resource;

    private static string Describe(IEnumerable<StoredKey> objects) => List(objects.Select(stored => stored switch
    {
        { Encryption: ("kms", var plugin) } => $"{stored.Key} (encrypted by the KMS plugin {plugin}, which is not configured for it)",
        { Encryption: var (provider, key) } => $"{stored.Key} (encrypted with the {provider} key {key})",
        { ApiVersion: { } version } => $"{stored.Key} (stored as {version})",
        _ => $"{stored.Key} (in no known format)",
    }));

    private static string List(IEnumerable<string> names)
    {
        string[] all = [.. names.Distinct()];
        return string.Join(", ", all.Take(Examples)) + (all.Length > Examples ? $" and {all.Length - Examples} more" : "");
    }

    private static RehearsalFinding[]? Limited(RehearsalFinding[] all) => all.Length switch
    {
        0 => null,
        <= Reported.MaxShortList => all,
        _ => [.. all[..(Reported.MaxShortList - 1)], Finding("Rehearsal/More", $"there are {all.Length} findings; resolve some to see the rest")],
    };

    private static RehearsalFinding Finding(string name, string message) => new() { Name = name, Message = message };
}
