using Daytwo.Cluster.Tests.Cli;
using Daytwo.Cluster.Tests.Faults;
using Daytwo.Cluster.Tests.Objects.Twins;
using Daytwo.Cluster.Tests.Operator;
using Daytwo.Cluster.Tests.Resilience;
using Daytwo.Cluster.Tests.Support;
using Daytwo.Cluster.Tests.Webhooks;
using Xunit.Sdk;
using Xunit.v3;

[assembly: TestCollectionOrderer(typeof(WaitingFirst))]

namespace Daytwo.Cluster.Tests.Support;

/// <summary>
/// Starts with the tests that mostly wait for timeouts. They then run beside those that need the processors, and do not leave them idle
/// at the end.
/// </summary>
public sealed class WaitingFirst : ITestCollectionOrderer
{
    private static readonly string[] Waiting =
    [
        nameof(TwinTests),
        SharedWebhookScene.Name, SharedScene.Name, StoreFaultCollection.Name, nameof(RulesCompareTests), SourceFaultCollection.Name,
        nameof(PowerCutTests), nameof(OutletComparisonTests), nameof(EtcdBackupTests), nameof(HardTimesTests),
        nameof(ContinuousBackupTests), nameof(DemoTests), nameof(FootprintTests),
    ];

    public IReadOnlyCollection<T> OrderTestCollections<T>(IReadOnlyCollection<T> testCollections)
        where T : ITestCollection =>
        [.. testCollections.OrderBy(Rank).ThenBy(collection => collection.TestCollectionDisplayName, StringComparer.Ordinal)];

    private static int Rank<T>(T collection)
        where T : ITestCollection =>
        Waiting.TakeWhile(name => !collection.TestCollectionDisplayName.Contains(name, StringComparison.Ordinal)).Count();
}
