using Daytwo.Crds;
using Daytwo.Crds.Admission.Status;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Objects;
using Daytwo.Operator.AdmissionRules.ApiServers;
using Daytwo.Operator.AdmissionRules.Canary;
using Daytwo.Operator.AdmissionRules.Decisions;
using Daytwo.Operator.AdmissionRules.Effects;
using Daytwo.Operator.AdmissionRules.Observation;
using Daytwo.Rules;
using Daytwo.Rules.Schemas;
using Daytwo.Rules.Webhooks;
using Daytwo.Runtime;
using Daytwo.Runtime.Controllers;
using Daytwo.Runtime.Informers;

namespace Daytwo.Operator.AdmissionRules;

/// <summary>Connects the decisions and effects of AdmissionRules with the runtime.</summary>
internal static class AdmissionRuleController
{
    /// <param name="address">Of the API, as the operator was given it.</param>
    public static void AddTo(Wiring wiring, string address)
    {
        var (client, time, ns, rules) = (wiring.Client, wiring.Time, wiring.Options.Namespace, wiring.Shared.Rules);
        Informer<AnyMetadata>[] validating =
            [wiring.Follow(Made(PolicyTypes.ValidatingPolicy)), wiring.Follow(Made(PolicyTypes.ValidatingBinding))];
        // An API before 1.36 has no mutating policies: nothing may wait for them.
        Informer<AnyMetadata>[] mutating = [Made(PolicyTypes.MutatingPolicy), Made(PolicyTypes.MutatingBinding)];
        wiring.Host.Add([.. mutating]);

        var (replicas, refusals) = (new Replicas(client, ns, wiring.Services), new RefusalMemory());
        var servers = new EndpointApiServers(client, address, wiring.Options.ConnectTo, wiring.Fence);
        var logger = wiring.Services.Loggers.CreateLogger("Daytwo.Rules");
        var canary = new CanaryKeeper(client, servers, States, ns, time);
        var rounds = new CanaryRounds(canary.Ask, time, logger);
        var reached = new ReachKeeper(client, () => replicas.Reports.Any(report => report.IsLive(time.GetUtcNow())), ns, time);
        var webhooks = wiring.Own(new WebhookCanaryKeeper(
            servers, reached, rules.Store.List, wiring.Shared.Exceptions.Store.List, () => replicas.Reports, ns, time));
        var fields = wiring.Own(
            new FieldChecker(new ClusterSchemas(client.Transport), rules.Store.List, wiring.Shared.Exceptions.Store.List, time));
        var reader = new PolicyReader(client, WatchedVersion);
        var observer = new Observer(reader, rules, wiring.Shared.Exceptions, canary, rounds, webhooks, refusals, replicas, fields);
        var (writer, standing) = (new PolicyWriter(client), new StandingPolicyKeeper(client, rules.Store.List));
        var effects = new AdmissionRuleEffects(
            client, observer, reader, writer, standing, rounds, webhooks, refusals, new RuleMetrics(wiring.Metrics), time);
        var controller = wiring
            .Reconcile<AdmissionRuleDecisions, Seen, AdmissionRuleStatus, Effect>("admissionrule", effects, wiring.Options.Workers)
            .For(rules, Predicates.GenerationChanged)
            .Watches(wiring.Shared.Exceptions, one => one.Spec.Rules.Select(rule => new ObjectKey("", rule)), Predicates.GenerationChanged)
            .Reads(replicas.Leases);
        Array.ForEach(validating, informer => controller.Watches(informer, Rule, Predicates.GenerationChanged));
        Array.ForEach(mutating, informer => informer.Subscribe(change => Enqueue(Rule(change.Object))));
        wiring.Follow(replicas.Leases)
            .Subscribe(change => Enqueue(SaysTheSame(change) ? Counted(change, rules, time.GetUtcNow()) : Served()));

        wiring.Host
            .AddLeaderWork(ct => rounds.Run(rule => controller.Enqueue(new ObjectKey("", rule)), ct))
            .AddLeaderWork(new SilenceWatch(() => replicas.Reports, () => Enqueue(Served()), time).Run)
            .AddLeaderWork(new ReachWatch(webhooks, FailsClosed, () => Enqueue(Served()), time, logger).Run)
            .AddLeaderWork(ct => fields.Run(rule => Enqueue([ObjectKey.Of(rule)]), ct))
            .AddLeaderWork(new OrphanWatch(client, replicas, ns, time, logger).Run);

        Informer<AnyMetadata> Made(ResourceType type) =>
            new(client, AnyMetadata.Of(type), wiring.Services, new InformerOptions { LabelSelector = PolicyName.RuleLabel });

        IEnumerable<ObjectState> States() => validating.Concat(mutating)
            .SelectMany(informer => informer.Store.List())
            .Select(made => new ObjectState(made.Metadata.Uid, made.Metadata.Generation));

        string? WatchedVersion(ResourceType type, string name) =>
            validating.Concat(mutating).First(made => made.Type == type).Store.Get(new ObjectKey("", name))?.Metadata.ResourceVersion;

        IEnumerable<ObjectKey> Served() => rules.Store.List().Where(EntryPlan.IsServed).Select(rule => ObjectKey.Of(rule));

        bool FailsClosed() => rules.Store.List().Any(rule => EntryPlan.IsServed(rule) && WebhookFailure.Of(rule).Refuses);

        void Enqueue(IEnumerable<ObjectKey> keys)
        {
            foreach (var key in keys)
            {
                controller.Enqueue(key);
            }
        }
    }

    /// <summary>Replicas renew their Leases all the time; what they say of rules and of themselves changes rarely.</summary>
    private static bool SaysTheSame(Change<Lease> change) =>
        change is { Before.Metadata: { } before, After.Metadata: { } after }
        && WebhookReach.Of(change.Before)?.ByAll == WebhookReach.Of(change.After)?.ByAll
        && ((string[])[ReplicaReport.RulesAnnotation, ReplicaReport.GenerationsAnnotation, ReplicaReport.AuthoritiesAnnotation]).All(said =>
            before.Annotations?.GetValueOrDefault(said) == after.Annotations?.GetValueOrDefault(said));

    /// <summary>The rules whose counts changed and are due.</summary>
    private static IEnumerable<ObjectKey> Counted(Change<Lease> change, Informer<AdmissionRule> rules, DateTimeOffset wall)
    {
        var (before, after) = (ReplicaReport.Of(change.Before!), ReplicaReport.Of(change.After!));
        foreach (var (name, traffic) in after?.Traffic ?? new Dictionary<string, RuleTraffic>())
        {
            if (rules.Store.Get(new ObjectKey("", name)) is { } rule
                && TrafficDecisions.IsDue(rule.Status, before?.Traffic.GetValueOrDefault(name), traffic, wall))
            {
                yield return ObjectKey.Of(rule);
            }
        }
    }

    private static IEnumerable<ObjectKey> Rule(AnyMetadata made) =>
        made.Metadata.Labels?.GetValueOrDefault(PolicyName.RuleLabel) is { } rule && made.Metadata.Name == PolicyName.Of(rule)
            ? [new ObjectKey("", rule)]
            : [];
}
