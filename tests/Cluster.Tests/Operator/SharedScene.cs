using Daytwo.Cluster.Tests.Support;

namespace Daytwo.Cluster.Tests.Operator;

/// <summary>
/// One <see cref="Scene"/> for the classes whose tests stop no server and need one etcd member only. Each class finds it as it was
/// installed.
/// </summary>
public sealed class SharedScene : Scene
{
    public const string Name = "one scene for the operator";

    private SavedData? _installed;
    private string? _user;

    public SharedScene() => Members = 1;

    public override async ValueTask Begin()
    {
        var test = TestContext.Current;
        await base.Begin();
        if (_installed is null)
        {
            _installed = await SavedData.Of(Etcd, test.CancellationToken);
        }
        else if (_user != test.TestClass!.TestClassName)
        {
            await _installed.BringBack(test.CancellationToken);
        }

        _user = test.TestClass!.TestClassName;
    }

    public override async ValueTask DisposeAsync()
    {
        _installed?.Dispose();
        await base.DisposeAsync();
    }
}

[CollectionDefinition(SharedScene.Name)]
public sealed class SharedSceneUsers : ICollectionFixture<SharedScene>;
