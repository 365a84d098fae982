using System.CommandLine;
using Daytwo.Cel.Formats;
using Daytwo.Cli.CommandLine;
using Daytwo.Cli.Output;
using Daytwo.Display;
using Daytwo.Kubernetes;
using Daytwo.Objects.Checking;
using Daytwo.Objects.Layout;
using Daytwo.Objects.Reading;
using Daytwo.Objects.Recovery;
using Daytwo.Objects.Search;
using Daytwo.Objects.Writing;

namespace Daytwo.Cli.Objects;

/// <summary><c>daytwo backup recover</c>: finds the objects, plans, asks, writes, and reads back.</summary>
internal sealed class BackupRecover(Surroundings around)
{
    private readonly SavedSource _source = new(around);
    private readonly SelectionWords _words = new(required: true);
    private readonly Confirmation _confirmation = new();
    private readonly Option<OutputFormat> _output = CommonOptions.Output();
    private readonly Option<bool> _dryRun = CommonOptions.DryRun("what would be done");
    private readonly ValueOption<string?> _into = new(
        "--into", "NAMESPACE", "Recover a stopped copy into this namespace, which takes no addresses, ports, volumes or host names");

    private readonly Option<bool> _start = new("--start")
    {
        Description = "With --into: let the copy's workloads run, with the original's logins. Jobs and CronJobs stay suspended",
    };

    private readonly Option<bool> _merge = new("--merge")
    {
        Description = "With --into: write the copy also into a namespace that is in use",
    };

    private readonly Option<bool> _overwrite = new("--overwrite")
    {
        Description = "Make objects that exist what they were (default: they stay as they are)",
    };

    private readonly Option<DateTimeOffset?> _since = TimeOption.Create(
        "--since", "Recover what was deleted since this time (default: 10 minutes before the last deletion)", around.Time);

    public static Command Create(Surroundings around)
    {
        var recover = new BackupRecover(around);
        var command = new Command("recover", "Create deleted objects again, as they were before their deletion, and check the result");
        recover._words.AddTo(command);
        recover._source.AddTo(command);
        Option[] options =
            [recover._dryRun, recover._since, recover._into, recover._start, recover._merge, recover._overwrite, recover._output];
        foreach (var option in options)
        {
            command.Options.Add(option);
        }

        recover._confirmation.AddTo(command);
        return command
            .WithExamples(
                "daytwo backup recover namespace/shop --spec cluster.yaml --dry-run    # what would be done, and what is lost",
                "daytwo backup recover namespace/shop --spec cluster.yaml              # the spec is for encrypted Secrets",
                "daytwo backup recover release/ingress -n ingress                      # all that 'helm uninstall' deleted",
                "daytwo backup recover -l app=shop                                     # of every kind",
                "daytwo backup recover --backup prod --at 14:05 namespace/shop --into shop-old",
                "daytwo backup recover --store s3://backups/prod --encryption-key backup.key -n shop configmap/settings")
            .Runs(recover.Run);
    }

    private async Task<int> Run(ParseResult parsed, CancellationToken ct)
    {
        using var api = _source.Cluster.Connect(parsed);
        var client = new KubernetesClient(api);
        var search = Search(parsed);
        var found = await new DeletedObjects(_source, client, around).Find(parsed, search, ct);
        var request = Request(search, found.Search) with { Start = parsed.GetValue(_start) };
        request = request with { CopyOf = await CheckCopy(parsed, client, request, ct) };
        var plan = RecoveryPlanner.Plan(request, await new LiveStateReader(client).Read(request, ct));

        // With -o json, standard output gets only the result; what is asked about must be seen in any case.
        var isTable = parsed.GetValue(_output) == OutputFormat.Table;
        var keyAdvice = KeyAdvice(parsed, plan);
        var isWritten = !parsed.GetValue(_dryRun) && !plan.IsEmpty && keyAdvice is null;
        var text = new RecoveryText(isTable ? around.Output : TextWriter.Null, around, found);
        text.Plan(plan);
        if (!isTable && isWritten && !_confirmation.IsGiven(parsed))
        {
            new RecoveryText(around.Error, around, found).Plan(plan);
        }

        var outcome = new RecoveryOutcomes(plan);
        if (isWritten)
        {
            await _confirmation.Ask(parsed, $"{Human.Count(plan.Steps.Count(step => step.IsDue), "object")} will be written.", around, ct);
            outcome = await Write(client, plan, request, found.Search, text, ct);
        }

        if (!parsed.GetValue(_dryRun) && keyAdvice is null)
        {
            outcome = outcome with { Checked = await new RecoveryCheck(client, around.Time).Run(plan, outcome.Results, ct) };
            await Unmark(client, outcome, request, ct);
        }

        var summary = keyAdvice ?? new RecoverySummary(outcome, found.Search).Line();
        text.Result(outcome, summary);
        var report = RecoveryReport.Of(found, outcome, summary) with { DryRun = !isWritten, Warnings = _source.Warnings };
        around.Printer(parsed.GetValue(_output)).Print(report, ObjectReportsJson.Default.RecoveryReport, _ => { });
        if (!isTable && !outcome.IsComplete)
        {
            around.Error.WriteLine("daytwo: " + VisibleText.Of(summary));
        }

        return outcome.IsComplete ? ExitCode.Success : ExitCode.Failed;
    }

    private SearchRequest Search(ParseResult parsed) => new(_words.Of(parsed), around.Time.GetUtcNow())
    {
        Since = parsed.GetValue(_since),
        IsMomentChosen = _source.Choice(parsed).IsMade,
        Overwrite = parsed.GetValue(_overwrite),
        Into = Into(parsed),
    };

    private string? Into(ParseResult parsed)
    {
        var name = parsed.GetValue(_into);
        if (name is null && Array.Find([_start, _merge], option => parsed.GetValue(option)) is { } given)
        {
            throw new CliException($"{given.Name} is for a copy: add --into NAMESPACE, or leave it out", ExitCode.Usage);
        }

        return name is null || NameFormats.Dns1123Label(name).Count == 0 ? name : throw new CliException(
            $"--into: '{name}' is not the name of a namespace; use up to 63 lowercase letters, digits and inner '-'", ExitCode.Usage);
    }

    /// <returns>The original of a copy that has its namespace to itself; else null.</returns>
    /// <exception cref="CliException">The namespace is in use.</exception>
    private async Task<string?> CheckCopy(ParseResult parsed, KubernetesClient client, RecoveryRequest request, CancellationToken ct)
    {
        var original = Namespaces(request.Objects.Select(saved => saved.Key)).FirstOrDefault();
        if (request.Into is not { } into || original is null || into == original)
        {
            return null;
        }

        if (await CopyTarget.Use(client, into, original, ct) is not { } use)
        {
            return original;
        }

        return parsed.GetValue(_merge) ? null : throw new CliException(
            $"--into: the namespace {into} is no copy of {original}, and {use}; name a new namespace, or add --merge", ExitCode.Usage);
    }

    private static IEnumerable<string> Namespaces(IEnumerable<ObjectKey> keys) =>
        keys.Select(key => key.IsNamespace ? key.Name : key.Namespace).OfType<string>().Distinct();

    /// <exception cref="CliException">Objects of several namespaces would meet in one.</exception>
    private static RecoveryRequest Request(SearchRequest search, SearchResult found)
    {
        var count = Namespaces(found.Lives.Select(life => life.Key)).Count();
        if (search.Into is not null && count != 1)
        {
            throw new CliException($"--into takes the objects of one namespace, and these are of {count}; name it with -n", ExitCode.Usage);
        }

        return new RecoveryRequest([.. found.Lives.Select(life => life.Last)])
        {
            Into = search.Into,
            Overwrite = search.Overwrite,
            Moments = found.Lives.ToDictionary(life => life.Key, life => life.Revision),
            PassedOver = found.Lives.Select(life => life.PassedOver).OfType<SavedObject>().ToDictionary(state => state.Key),
            Attendants = found.Attendants,
            Marks = found.Namespaces.ToDictionary(ns => search.Into ?? ns.Key, ns => RecoveryMark.Of(ns.Value, search.Now)),
        };
    }

    /// <summary>Without their Secrets, workloads would fail and operators would make new passwords. So nothing is written then.</summary>
    /// <returns>Null when no key is lacking.</returns>
    private string? KeyAdvice(ParseResult parsed, RecoveryPlan plan)
    {
        var count = plan.Steps.Count(step => step.Action == RecoveryAction.Impossible && step.Saved is { NeedsKey: true });
        if (count == 0)
        {
            return null;
        }

        if (_source.Keys.IsGiven(parsed))
        {
            return $"Nothing was changed, because the keys that were given do not open {Human.Count(count, "object")} that must be recovered. "
                + "Name a file with kube-apiserver's keys of that time. If those are lost, create these objects by hand first.";
        }

        var command = ShellWords.Line(["daytwo", .. parsed.Tokens.Select(token => token.Value), "--spec", "cluster.yaml"]);
        return $"Nothing was changed, because kube-apiserver had encrypted {Human.Count(count, "object")} that must be recovered. Name its file "
            + $"with --encryption-provider-config, or let Daytwo read that over ssh: {command}";
    }

    private async Task<RecoveryOutcomes> Write(
        KubernetesClient client, RecoveryPlan plan, RecoveryRequest request, SearchResult found, RecoveryText text, CancellationToken ct)
    {
        var isMarked = request.Marks.Count > 0;
        foreach (var (name, mark) in request.Marks)
        {
            isMarked &= await new NamespaceMarks(client).Put(name, RecoveryMark.Annotation, mark, ct);
        }

        if (request is { Into: { } into, CopyOf: { } original })
        {
            await new NamespaceMarks(client).Put(into, CopyTarget.Annotation, original, ct);
        }

        // Without a mark, what is deleted meanwhile would become the last deletion of the next run.
        var again = isMarked || found.Since is null
            ? "run the command again"
            : $"run the command again with --since {LocalTime.Word(found.Since.Value)}";
        try
        {
            var results = await new Recoverer(client, around.Time).Run(plan, text.Written, ct);
            return new RecoveryOutcomes(plan) { Results = results, Again = again };
        }
        catch (OperationCanceledException e) when (ct.IsCancellationRequested)
        {
            throw new CliException($"interrupted; to finish the recovery, {again}", ExitCode.Interrupted, e);
        }
    }

    private static async Task Unmark(KubernetesClient client, RecoveryOutcomes outcome, RecoveryRequest request, CancellationToken ct)
    {
        foreach (var name in request.Marks.Keys.Where(_ => outcome.IsComplete))
        {
            await new NamespaceMarks(client).Remove(name, ct);
        }
    }
}
