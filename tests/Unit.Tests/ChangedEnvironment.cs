using System.Runtime.CompilerServices;

namespace Daytwo.Unit.Tests;

/// <summary>Sets variables of this process until it is disposed. All tests share them, so its users run alone.</summary>
internal sealed class ChangedEnvironment : IDisposable
{
    public const string Collection = "changes the environment";

    private readonly Dictionary<string, string?> _before = [];

    public ChangedEnvironment(params IEnumerable<(string Name, string? Value)> variables)
    {
        Assert.Equal(Collection, TestContext.Current.TestCollection?.TestCollectionDisplayName);
        foreach (var (name, value) in variables)
        {
            _before[name] = Environment.GetEnvironmentVariable(name);
            Environment.SetEnvironmentVariable(name, value);
        }
    }

    public void Dispose()
    {
        foreach (var (name, value) in _before)
        {
            Environment.SetEnvironmentVariable(name, value);
        }
    }

    /// <summary>No test may get the credentials of the machine that it runs on.</summary>
    [ModuleInitializer]
    internal static void KeepFromMetadata() => Environment.SetEnvironmentVariable("AWS_EC2_METADATA_DISABLED", "true");
}

[CollectionDefinition(ChangedEnvironment.Collection, DisableParallelization = true)]
public sealed class EnvironmentAlone;
