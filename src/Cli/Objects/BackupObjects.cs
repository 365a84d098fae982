using System.CommandLine;
using Daytwo.Cli.CommandLine;
using Daytwo.Cli.Output;
using Daytwo.Display;
using Daytwo.Objects.Reading;

namespace Daytwo.Cli.Objects;

/// <summary><c>daytwo backup objects</c>.</summary>
internal static class BackupObjects
{
    public static Command Create(Surroundings around)
    {
        var (source, words) = (new SavedSource(around), new SelectionWords(required: false));
        var format = EnumOption.Of("--output", "How to print objects", ObjectFormat.Table, "-o");
        var managed = new Option<bool>("--show-managed-fields") { Description = "Print metadata.managedFields too" };
        var secrets = new Option<bool>("--show-secrets") { Description = "Print the values of Secrets also when no type is named" };
        var command = new Command("objects", "Show the objects that a snapshot holds, as 'kubectl get' does; needs no etcd and no cluster");
        words.AddTo(command);
        source.AddTo(command);
        command.Options.Add(format);
        command.Options.Add(managed);
        command.Options.Add(secrets);
        return command
            .WithExamples(
                "daytwo backup objects                           # what there is, and how many",
                "daytwo backup objects --store s3://backups/prod --at 14:05 -n shop deployments,services -o yaml",
                "daytwo backup objects --file snapshot.db -n shop deployment/web")
            .Reads(async (parsed, ct) =>
            {
                var selection = words.Of(parsed);
                using var snapshot = await source.Open(parsed, new SavedQuery(selection), ct);
                var (at, wanted) = (snapshot.Revision, parsed.GetValue(format));
                var lacking = $"{snapshot.Name} has no such object";
                const string Advice = "'daytwo backup history' shows whether an earlier one has";
                var unmatched = new UnmatchedWords(selection);
                unmatched.Note(snapshot.Cluster, key => snapshot.Cluster.Exists(key, at));
                unmatched.Check(lacking, Advice);
                if (around.TerminalError)
                {
                    // The newest snapshot may be old.
                    around.Error.WriteLine("daytwo: " + snapshot.Origin(around.Time.LocalTimeZone));
                }

                if (selection is { Wanted.Count: 0, Filter: null } && wanted is ObjectFormat.Table or ObjectFormat.Wide)
                {
                    Count(around, snapshot.Cluster, selection, at);
                    return ExitCode.Success;
                }

                var objects = snapshot.Cluster.Objects(selection, at);
                if (!objects.Any())
                {
                    throw new CliException($"{lacking}; {Advice}", ExitCode.NotFound);
                }

                var printer = new ObjectPrinter(around, wanted, snapshot.Cluster.Api, parsed.GetValue(managed))
                {
                    KeyAdvice = source.Keys.Advice(parsed),
                    // A selection that names types has Secrets only if it names theirs.
                    ShowsSecrets = selection.Wanted.Count > 0 || parsed.GetValue(secrets),
                };
                printer.Print(objects, selection.Wanted is [{ Name: not null }] && !objects.Skip(1).Any(), selection.Namespace is null);
                RequireComplete(printer.Unreadable, wanted, selection);
                return ExitCode.Success;
            });
    }

    /// <summary>A plain list of names is right without reading the objects. An export, or a selection by labels, is not.</summary>
    private static void RequireComplete(int unreadable, ObjectFormat format, ObjectSelection selection)
    {
        if (unreadable > 0 && format is ObjectFormat.Json or ObjectFormat.Yaml)
        {
            throw new CliException($"the output is incomplete: {unreadable} of the objects cannot be read");
        }

        if (unreadable > 0 && selection.Filter is not null)
        {
            throw new CliException(
                $"{unreadable} of the listed objects cannot be read, and may not match the selector; '-o yaml' says why");
        }
    }

    private static void Count(Surroundings around, SavedCluster cluster, ObjectSelection selection, long revision)
    {
        var keys = cluster.Keys(selection).Where(key => cluster.Exists(key, revision)).ToArray();
        var resources = new TextTable("RESOURCE", "OBJECTS", "NAMESPACES");
        foreach (var group in keys.GroupBy(key => key.Resource))
        {
            var namespaces = group.Select(key => key.Namespace).OfType<string>().Distinct().ToArray();
            resources.Add(VisibleText.Of(group.Key), Human.Count(group.Count()), namespaces.Length switch
            {
                0 => "-",
                <= 3 => VisibleText.Of(string.Join(',', namespaces)),
                _ => Human.Count(namespaces.Length),
            });
        }

        resources.Write(around.Output);
        if (selection.Namespace is null)
        {
            around.Output.WriteLine();
            var all = new TextTable("NAMESPACE", "OBJECTS");
            foreach (var group in keys
                .Where(key => key.Namespace is not null)
                .GroupBy(key => key.Namespace!)
                .OrderBy(group => group.Key, StringComparer.Ordinal))
            {
                all.Add(VisibleText.Of(group.Key), Human.Count(group.Count()));
            }

            all.Write(around.Output);
        }
    }
}
