using System.CommandLine;
using System.Text.Json.Nodes;
using Daytwo.Cli.Backups;
using Daytwo.Cli.CommandLine;
using Daytwo.Cli.Output;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Discovery;
using Daytwo.Kubernetes.Objects;
using Daytwo.Kubernetes.Results;
using Daytwo.Objects.Comparison;
using Daytwo.Objects.Layout;
using Daytwo.Objects.Reading;

namespace Daytwo.Cli.Objects;

/// <summary><c>daytwo backup diff</c>.</summary>
internal static class BackupDiff
{
    public static Command Create(Surroundings around)
    {
        var (source, words, output) = (new SavedSource(around), new SelectionWords(required: false), CommonOptions.Output());
        var until =
            new MomentOption("--until", "Compare with the last stored state at or before a moment, instead of the cluster as it is");
        var all = new Option<bool>("--all") { Description = "Show status, and what controllers create, such as pods" };
        var command = new Command("diff", "Show what changed since a snapshot, in the cluster or until another snapshot");
        words.AddTo(command);
        source.AddTo(command);
        until.AddTo(command);
        command.Options.Add(all);
        command.Validators.Add(result =>
        {
            if (result.GetResult("--until") is not null && result.GetResult("--file") is not null)
            {
                result.AddError("--until chooses a snapshot of a store, and there is only one in --file");
            }
        });
        command.Options.Add(output);
        return command
            .WithExamples(
                "daytwo backup diff --at 14:05 -n shop",
                "daytwo backup diff --store s3://backups/prod --at 14:05 --until 15:00 -n shop deployments,configmaps")
            .Reads(async (parsed, ct) =>
            {
                var (selection, end) = (words.Of(parsed), until.Read(parsed, null, around.Time));
                var (query, unmatched) = (new SavedQuery(selection) { Area = WithContent(selection) }, new UnmatchedWords(selection));
                var defaults = new LaterDefaults();
                var before = await Saved(source, parsed, query, unmatched, defaults, ct);
                var after = end is null
                    ? await Live(source, parsed, query, unmatched, before, defaults, ct)
                    : await Saved(source, parsed, query with { Instead = end }, unmatched, defaults, ct);
                unmatched.Check(
                    $"neither {before.Name} nor {after.Name} has such an object", "'daytwo backup history' shows whether another has");
                if (after.Revision < before.Revision)
                {
                    source.Warn(
                        "--until has the lower revision: unless the cluster was restored in between, the comparison runs backwards");
                }

                SavedObject[] comparable = [.. before.Objects.Where(saved => !after.Unread.Contains(saved.Key.Resource))];
                defaults.Add(after.Definitions.Concat(before.Definitions));
                var differences = ObjectDifferences.Between(defaults.Fill(comparable), defaults.Fill(after.Objects), parsed.GetValue(all));
                var report =
                    new DifferenceReport(before.Name, after.Name, [.. differences.Select(DifferenceRow.Of)]) { Warnings = source.Warnings };
                around.Printer(parsed.GetValue(output)).Print(report, ObjectReportsJson.Default.DifferenceReport, text =>
                {
                    text.WriteLine($"From {before.Origin}, to {after.Origin}:");
                    Print(text, report, source.Keys.Advice(parsed), around.Ink);
                });
                return ExitCode.Success;
            });
    }

    /// <summary>A namespace that is named stands for everything in it, as in a recovery.</summary>
    private static ObjectSelection[] WithContent(ObjectSelection selection) =>
    [
        selection,
        .. selection.Wanted.Where(wanted => wanted.Name is not null && SavedCluster.MeansNamespaces(wanted))
            .Select(wanted => new ObjectSelection { Namespace = wanted.Name, Filter = selection.Filter }),
    ];

    private static async Task<Side> Saved(
        SavedSource source, ParseResult parsed, SavedQuery query, UnmatchedWords unmatched, LaterDefaults defaults, CancellationToken ct)
    {
        using var snapshot = await source.Open(parsed, query, ct);
        unmatched.Note(snapshot.Cluster, key => snapshot.Cluster.Exists(key, snapshot.Revision));
        SavedObject[] objects =
            [.. query.Area.SelectMany(part => snapshot.Cluster.Objects(part, snapshot.Revision)).DistinctBy(saved => saved.Key)];
        defaults.AddFormer(snapshot.Cluster, objects.Select(saved => (saved.Key, snapshot.Revision)));
        return new Side(snapshot.Name, snapshot.Origin(source.Zone), objects)
        {
            Revision = snapshot.Revision,
            Definitions = snapshot.Cluster.Definitions,
        };
    }

    private static async Task<Side> Live(
        SavedSource source, ParseResult parsed, SavedQuery query, UnmatchedWords unmatched, Side saved, LaterDefaults defaults,
        CancellationToken ct)
    {
        using var api = source.Cluster.Connect(parsed);
        var catalog = (await new DiscoveryClient(api).Discover(ct)).Required();
        var (objects, forbidden, unread) = (new List<SavedObject>(), new HashSet<string>(), new HashSet<string>());
        var reader = new LiveObjects(new KubernetesClient(api)) { Unreadable = Skip };
        foreach (var part in query.Area)
        {
            objects.AddRange(await reader.Read(part, saved.Objects, catalog, ct));
        }

        if (forbidden.Count > 0)
        {
            var resources = string.Join(", ", forbidden);
            source.Warn($"these are not compared, because you may not list them: {resources}");
            if (objects.Count == 0)
            {
                throw new CliException("nothing was compared; name a namespace that you may read with -n");
            }
        }

        unmatched.Note(catalog, objects);
        await defaults.Ask(new LiveLookup(new KubernetesClient(api)), saved.Objects, ct);
        return new Side("the cluster", "the cluster", [.. objects.DistinctBy(one => one.Key)]) { Unread = unread };

        void Skip(ResourceType type, Exception failure)
        {
            var resource = ObjectKey.Of(type, null, "").Resource;
            unread.Add(resource);
            if (failure is ApiErrorException { Error.Kind: ApiErrorKind.Forbidden })
            {
                forbidden.Add(resource);
            }
            else
            {
                source.Warn($"{resource} are not compared, because the API does not list them: {VisibleText.Of(failure.Message)}");
            }
        }
    }

    private static void Print(TextWriter text, DifferenceReport report, string keyAdvice, Ink ink)
    {
        if (report.Differences.Count == 0)
        {
            text.WriteLine("No differences.");
        }

        foreach (var row in report.Differences)
        {
            var name = VisibleText.Of($"{row.Resource}/{row.Name}{(row.Namespace is null ? "" : " -n " + row.Namespace)}");
            text.WriteLine(row.Difference switch
            {
                DifferenceKind.Created => ink.Good($"+ {name}"),
                DifferenceKind.Deleted => ink.Bad($"- {name}"),
                DifferenceKind.Changed => $"~ {name}",
                _ => $"? {name}: changed, but encrypted; {keyAdvice}",
            });
            foreach (var line in row.Fields.SelectMany(field => FieldText.Of(field.Path, field.Before, field.After)))
            {
                text.WriteLine("    " + line);
            }
        }
    }

    /// <param name="Origin">The name for people, with revision and time.</param>
    private sealed record Side(string Name, string Origin, IReadOnlyCollection<SavedObject> Objects)
    {
        /// <summary>Null for the cluster.</summary>
        public long? Revision { get; init; }

        /// <summary>The CustomResourceDefinitions of a snapshot.</summary>
        public IReadOnlyList<JsonObject> Definitions { get; init; } = [];

        /// <summary>Resources of which it is not known what it has.</summary>
        public HashSet<string> Unread { get; init; } = [];
    }
}
