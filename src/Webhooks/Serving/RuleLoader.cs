using Daytwo.Crds;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Rules;
using Daytwo.Rules.Webhooks;
using Daytwo.Runtime;
using Daytwo.Runtime.Informers;
using Daytwo.Webhooks.Replicas;

namespace Daytwo.Webhooks.Serving;

/// <summary>
/// Keeps the rules in force as the API has them: watches rules, exceptions and what expressions
/// read, and reloads at each change and whenever an exception ends.
/// </summary>
internal sealed class RuleLoader : IDisposable
{
    /// <summary>How long it takes to notice that the wall clock was changed.</summary>
    private static readonly TimeSpan Longest = TimeSpan.FromMinutes(1);

    private readonly Informer<AdmissionRule> _rules;
    private readonly Informer<RuleException> _exceptions;
    private readonly Informer<RawObject> _namespaces;
    private readonly ParameterWatches _parameters;
    private readonly RuleCompiler _compiler;
    private readonly TimeProvider _time;
    private readonly Signal _signal = new();
    private readonly LastReadable<AdmissionRule> _lastRules = new();
    private readonly LastReadable<RuleException> _lastExceptions = new();

    public RuleLoader(KubernetesClient client, RuntimeServices services)
    {
        _time = services.Time;
        _compiler = new RuleCompiler(new RuleMetrics(services.Metrics), services.Loggers.CreateLogger("Daytwo.Rules"));
        _rules = new Informer<AdmissionRule>(client, Kinds.AdmissionRules, services);
        _exceptions = new Informer<RuleException>(client, Kinds.RuleExceptions, services);
        _namespaces = new Informer<RawObject>(client, RawObject.Resource(Namespace.Resource.Type), services);
        _parameters = new ParameterWatches(client, services);
        Cluster = new ClusterView(client, _namespaces, _parameters);
        InForce = new RulesInForce(services.Metrics);
        _rules.Subscribe(change =>
        {
            if (!SaysTheSame(change))
            {
                _signal.Set();
            }
        });
        _exceptions.Subscribe(_ => _signal.Set());
    }

    public IReadOnlyList<IInformer> Informers => [_rules, _exceptions, _namespaces];

    /// <summary>What expressions see of the cluster.</summary>
    public ClusterView Cluster { get; }

    public RulesInForce InForce { get; }

    /// <summary>Loads until cancelled.</summary>
    public async Task Run(CancellationToken ct)
    {
        await Task.WhenAll(Informers.Select(informer => informer.WaitForSync(ct))).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        while (!ct.IsCancellationRequested)
        {
            await _signal.Wait(Load(), _time, ct).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    public void Dispose() => _parameters.Dispose();

    /// <summary>Puts in force what is known now.</summary>
    /// <returns>When to load again.</returns>
    private TimeSpan Load()
    {
        var wall = _time.GetUtcNow();
        if (_lastRules.Of(_rules.Store) is not { } known || _lastExceptions.Of(_exceptions.Store) is not { } exceptions)
        {
            // This replica stays unready, and those that know the object go on.
            return Longest;
        }

        var rules = known.Where(EntryPlan.IsServed).Select(OutletChange.AsServed).ToList();
        var next = _compiler.Load(rules, exceptions, wall);
        _parameters.Follow(_compiler.Loaded.Values.Select(rule => rule.Served?.Parameters).OfType<ParameterReference>(), _signal.Set);
        InForce.Put(EntryPlan.Of(rules, exceptions, wall), _compiler.Loaded, _parameters.IsSynced);
        return next - wall is { } left && left < Longest ? left : Longest;
    }

    /// <summary>The operator keeps writing our counters into the status; such changes mean nothing here.</summary>
    private static bool SaysTheSame(Change<AdmissionRule> change) =>
        change is { AfterGap: false, Before: { } before, After: { } after }
        && before.Metadata.Uid == after.Metadata.Uid
        && before.Metadata.Unreadable == after.Metadata.Unreadable
        && before.Metadata.Generation == after.Metadata.Generation
        && PolicyProof.DigestOf(before) == PolicyProof.DigestOf(after)
        && OutletChange.WaitsForPolicies(before) == OutletChange.WaitsForPolicies(after)
        && WebhookFailure.Of(before) == WebhookFailure.Of(after);
}
