using Xunit.Sdk;
using Xunit.v3;

[assembly: TestCollectionOrderer(typeof(Daytwo.Lab.Tests.RunOrder))]
[assembly: TestClassOrderer(typeof(Daytwo.Lab.Tests.RunOrder))]
[assembly: TestMethodOrderer(typeof(Daytwo.Lab.Tests.RunOrder))]
[assembly: TestCaseOrderer(typeof(Daytwo.Lab.Tests.RunOrder))]

namespace Daytwo.Lab.Tests;

/// <summary>Runs the tests in a fixed order: they share labs and processors, so a failure may depend on the test before.</summary>
public sealed class RunOrder : ITestCollectionOrderer, ITestClassOrderer, ITestMethodOrderer, ITestCaseOrderer
{
    public IReadOnlyCollection<T> OrderTestCollections<T>(IReadOnlyCollection<T> testCollections)
        where T : ITestCollection =>
    [
        .. testCollections
            // The shared lab stays until the last test has ended, so it starts last.
            .OrderBy(collection => collection.TestCollectionDisplayName is TestLab.ForAll or TestLab.Quiet)
            .ThenBy(collection => collection.TestCollectionDisplayName, StringComparer.Ordinal),
    ];

    public IReadOnlyCollection<T?> OrderTestClasses<T>(IReadOnlyCollection<T?> testClasses)
        where T : notnull, ITestClass => [.. testClasses.OrderBy(type => type?.TestClassName, StringComparer.Ordinal)];

    public IReadOnlyCollection<T?> OrderTestMethods<T>(IReadOnlyCollection<T?> testMethods)
        where T : notnull, ITestMethod => [.. testMethods.OrderBy(method => method?.MethodName, StringComparer.Ordinal)];

    public IReadOnlyCollection<T> OrderTestCases<T>(IReadOnlyCollection<T> testCases)
        where T : notnull, ITestCase => [.. testCases.OrderBy(test => test.TestCaseDisplayName, StringComparer.Ordinal)];
}
