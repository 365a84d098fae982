using Xunit.Sdk;
using Xunit.v3;

[assembly: TestCollectionOrderer(typeof(Daytwo.Lab.Tests.RunOrder))]
[assembly: TestCaseOrderer(typeof(Daytwo.Lab.Tests.RunOrder))]

namespace Daytwo.Lab.Tests;

/// <summary>Runs the tests in a fixed order: they share labs and processors, so a failure may depend on the test before.</summary>
public sealed class RunOrder : ITestCollectionOrderer, ITestCaseOrderer
{
    /// <summary>They need answers in time, and the first hour of <c>./test long</c> keeps the processors busy.</summary>
    private static readonly string[] Last =
        [TestLab.OfTheirOwn, nameof(KeyRotationTests), nameof(UpgradeTests), nameof(EtcdUpkeepTests), nameof(ManyWorkersTests)];

    public IReadOnlyCollection<T> OrderTestCollections<T>(IReadOnlyCollection<T> testCollections)
        where T : ITestCollection =>
        [.. testCollections.OrderBy(Rank).ThenBy(collection => collection.TestCollectionDisplayName, StringComparer.Ordinal)];

    public IReadOnlyCollection<T> OrderTestCases<T>(IReadOnlyCollection<T> testCases)
        where T : notnull, ITestCase => [.. testCases.OrderBy(test => test.TestCaseDisplayName, StringComparer.Ordinal)];

    private static int Rank<T>(T collection)
        where T : ITestCollection =>
        Array.FindIndex(Last, name => collection.TestCollectionDisplayName.Contains(name, StringComparison.Ordinal));
}
