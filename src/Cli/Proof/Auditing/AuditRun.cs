using System.Text.Json.Nodes;
using Daytwo.ApiModel.Offline;
using Daytwo.Cli.Proof.Corpus;
using Daytwo.Cli.Proof.Files;
using Daytwo.Cli.Proof.Judging;
using Daytwo.Crds.Admission;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Discovery;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Objects;
using Daytwo.Kubernetes.Results;

namespace Daytwo.Cli.Proof.Auditing;

/// <summary>
/// Judges objects that exist by rules, as if each were created now: by the engine, the rendering and the exceptions that requests meet.
/// Writes nothing. Memory does not grow with the number of objects.
/// </summary>
internal sealed class AuditRun
{
    private readonly RuleAuditor[] _rules;
    private readonly AuditTally _tally;
    private readonly TimeProvider _time;
    private readonly DateTimeOffset _startedAt;
    private readonly long _start;
    private readonly GivenCluster _cluster = new([], []);
    private readonly IReadOnlyList<JsonObject> _definitions;
    private readonly HashSet<string> _unknown = new(StringComparer.Ordinal);
    private OfflineApi _api = KnownKinds.Api;
    private long _objects;

    public AuditRun(RuleSet rules, AuditOptions options, TimeProvider time)
    {
        (_time, _startedAt, _start) = (time, time.GetUtcNow(), time.GetTimestamp());
        _rules = [.. rules.Rules.Select(rule => new RuleAuditor(rule, rules.Exceptions, _startedAt))];
        _definitions = rules.Definitions;
        _tally = new AuditTally(options, rules.Rules.Select(rule => rule.Metadata.Name));
        foreach (var note in _rules.SelectMany(rule => rule.Notes))
        {
            _tally.Add(note);
        }
    }

    /// <summary>Audits what a cluster holds, page by page. A resource that cannot be listed is an error of the rules about it.</summary>
    /// <exception cref="ApiErrorException">The API refuses to list its resources or namespaces.</exception>
    /// <exception cref="IOException">The API gave no answer.</exception>
    public async Task<AuditReport> OfCluster(KubernetesClient client, IProgress<AuditProgress> progress, CancellationToken ct)
    {
        var catalog = (await new DiscoveryClient(client.Transport).Discover(ct)).Required();
        await _cluster.ReadNamespaces(client, ct);
        await _cluster.ReadParameters(client, _rules.Where(rule => rule.Judges).Select(rule => rule.Rule), ct);
        foreach (var (type, rules) in Audited(catalog))
        {
            await Audit(client, type, rules, progress, ct);
        }

        return Finish();
    }

    /// <summary>
    /// Audits objects of files. Namespaces and ConfigMaps that rules ask for are looked for among
    /// them; a namespace that is not has its own name as its only label.
    /// </summary>
    /// <exception cref="ProofException">A file cannot be read.</exception>
    public AuditReport OfFiles(IReadOnlyList<string> paths, IProgress<AuditProgress> progress) =>
        OfObjects([.. ObjectFiles.Read(paths)], progress);

    /// <summary>
    /// Audits objects that were read from files, as the API would have them. What it would refuse is an error; fields that it would leave
    /// out are reported beside the verdict. Kinds whose definition is not among the objects are judged as they are.
    /// </summary>
    /// <inheritdoc cref="OfFiles"/>
    public AuditReport OfObjects(IReadOnlyList<FileObject> objects, IProgress<AuditProgress> progress)
    {
        _api = KnownKinds.With([.. _definitions, .. objects.Select(item => item.Json).Where(KnownKinds.IsDefinition)]);
        foreach (var rule in _rules.Where(rule => rule.Judges))
        {
            foreach (var (field, message) in UnknownResources.Of(rule.Rule.Spec.Match, _api))
            {
                _tally.Add(new AuditResult(rule.Rule.Metadata.Name, null, AuditOutcome.Error, $"{field}: {message}", null));
            }
        }

        foreach (var refusal in _api.RefusedDefinitions)
        {
            _tally.Add(new AuditResult(AuditResult.Api, null, AuditOutcome.Error, $"an API would reject the {refusal}", null));
        }

        ObjectReading[] read = [.. objects.Select(item => _api.Read(item.Json))];
        foreach (var reading in read)
        {
            LearnFrom(reading.Json);
        }

        foreach (var reading in read)
        {
            JudgeRead(reading);
            progress.Report(new AuditProgress("objects of files", _objects, null));
        }

        return Finish();
    }

    private void JudgeRead(ObjectReading read)
    {
        var type = read.Type
            ?? GuessedResource.Of(read.Json.Text("apiVersion")!, read.Json.Text("kind")!, _rules.Select(rule => rule.Rule));
        var concerns = _rules.Any(rule => rule.Judges && MatchedTypes.Has(rule.Rule.Spec.Match, type, AdmissionOperation.Create));
        var refusals = read.Refusals.Count > 0 || !concerns ? read.Refusals : _api.Check(read);
        if (refusals.Count > 0 && (read.Type is null || concerns))
        {
            _objects++;
            _tally.Add(
                new AuditResult(
                    AuditResult.Api,
                    null,
                    AuditOutcome.Error,
                    "an API would reject it: " + string.Join("; ", refusals),
                    AuditedObject.Of(read.Json)));
            return;
        }

        if (read.Unknown.Count > 0 && concerns)
        {
            _tally.Add(
                new AuditResult(
                    AuditResult.Api,
                    null,
                    AuditOutcome.Skip,
                    "evaluated without " + string.Join("; ", read.Unknown),
                    AuditedObject.Of(read.Json)));
        }

        if (read.Type is null && _unknown.Add($"{type.Kind} ({type.ApiVersion})"))
        {
            _tally.Add(
                new AuditResult(
                    AuditResult.Api,
                    null,
                    AuditOutcome.Skip,
                    $"the definition of {type.Kind} ({type.ApiVersion}) is missing: its resource is assumed to be {type.Plural}, and defaults are left out; add the CustomResourceDefinition to the files",
                    null));
        }

        foreach (var rule in _rules.Where(rule => rule.Judges))
        {
            if (OtherVersion.Needed(rule.Rule.Spec.Match, type, _api) is { } problem)
            {
                _tally.Add(new AuditResult(rule.Rule.Metadata.Name, null, AuditOutcome.Error, problem, AuditedObject.Of(read.Json)));
            }
        }

        Judge(type, read.Json, _rules.Where(rule => rule.Judges));
    }

    private AuditReport Finish() => _tally.Finish(_startedAt, _time.GetElapsedTime(_start), _objects);

    /// <summary>What is to be listed, and the rules about it.</summary>
    private IEnumerable<(ResourceType Type, RuleAuditor[] Rules)> Audited(ResourceCatalog catalog)
    {
        var listed = catalog with
        {
            Resources = [.. catalog.Resources.Where(resource => resource.Verbs.Contains("list") && !IsSecondName(resource.Type))],
        };
        return from rule in _rules.Where(rule => rule.Judges)
               from type in listed
                   .Resources.Select(resource => resource.Type)
                   .Where(type => IsJudged(rule.Rule.Spec.Match, type))
                   .DistinctBy(type => (type.Group, type.Plural))
               group rule by type into found
               orderby found.Key.Group, found.Key.Plural
               select (found.Key, found.ToArray());
    }

    private static bool IsJudged(RuleMatch match, ResourceType type) =>
        MatchedTypes.Has(match, type, AdmissionOperation.Create) || MatchedTypes.HasOnlyScale(match, type);

    /// <summary>Events are served by two groups.</summary>
    private static bool IsSecondName(ResourceType type) => type is { Group: "events.k8s.io" };

    private async Task Audit(
        KubernetesClient client, ResourceType type, RuleAuditor[] rules, IProgress<AuditProgress> progress, CancellationToken ct)
    {
        var before = _objects;
        try
        {
            await foreach (var json in LiveCorpus.Objects(client, type, int.MaxValue, ct))
            {
                if (json.Text("metadata", "namespace") is { } ns && !_cluster.TryGetNamespace(ns, out _))
                {
                    await Learn(client, ns, ct);
                }

                Judge(type, json, rules);
                progress.Report(new AuditProgress(type.Plural, _objects - before, null));
            }
        }
        catch (ApiErrorException e) when (e.Error.Kind != ApiErrorKind.Unauthorized)
        {
            foreach (var rule in rules)
            {
                _tally.Add(
                    new AuditResult(
                        rule.Rule.Metadata.Name,
                        null,
                        AuditOutcome.Error,
                        $"{type.Plural} ({type.ApiVersion}) could not be read: {e.Message}",
                        null));
            }
        }
    }

    private void Judge(ResourceType type, JsonObject json, IEnumerable<RuleAuditor> rules)
    {
        _objects++;
        var creation = StoredObject.Request(type, json);
        foreach (var rule in rules)
        {
            var request =
                MatchedTypes.HasOnlyScale(rule.Rule.Spec.Match, type) && _api.Scale(type, json) is { } scale
                    ? StoredObject.ScaleRequest(type, scale)
                    : creation;
            if (rule.Judge(request, json, _cluster) is { } result)
            {
                _tally.Add(result);
            }
        }
    }

    /// <summary>A namespace made after the audit began.</summary>
    private async Task Learn(KubernetesClient client, string ns, CancellationToken ct)
    {
        if ((await client.Get(DynamicObject.Resource(Namespace.Resource.Type), null, ns, ct)).OrNull() is { } found)
        {
            _cluster.AddNamespace(found.Json);
        }
    }

    private void LearnFrom(JsonObject json)
    {
        switch (json.Text("apiVersion"), json.Text("kind"))
        {
            case ("v1", "Namespace"):
                _cluster.AddNamespace(
                    GuessedResource.Namespace(json.Text("metadata", "name") ?? "", json.At("metadata", "labels") as JsonObject));
                break;
            case ("v1", "ConfigMap"):
                _cluster.AddConfigMap(json);
                break;
        }

        var ns = json.Text("metadata", "namespace") ?? "default";
        if (!_cluster.TryGetNamespace(ns, out _))
        {
            _cluster.AddNamespace(GuessedResource.Namespace(ns, null));
        }
    }
}
