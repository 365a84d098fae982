using Daytwo.Cluster.Tests.Support;

namespace Daytwo.Cluster.Tests.Webhooks;

/// <summary>One <see cref="WebhookScene"/> for tests that read neither its log nor its metrics. Each finds it as it was installed.</summary>
/// <remarks>
/// Only one of them may give a policy parameters. Once such a policy was deleted, the apiserver misses those of the next one.
/// </remarks>
public sealed class SharedWebhookScene : IAsyncDisposable
{
    public const string Name = "one scene for webhooks";

    private WebhookScene? _scene;
    private SavedData? _installed;

    internal async Task<WebhookScene> Begin(CancellationToken ct)
    {
        if (_scene is null)
        {
            _scene = await WebhookScene.Start(ct);
            _installed = await SavedData.Of(_scene.Etcd, ct);
        }
        else
        {
            _scene.Balancer.Use();
            await _installed!.BringBack(ct);
        }

        return _scene;
    }

    public async ValueTask DisposeAsync()
    {
        _installed?.Dispose();
        if (_scene is not null)
        {
            await _scene.DisposeAsync();
        }
    }
}

[CollectionDefinition(SharedWebhookScene.Name)]
public sealed class SharedWebhookSceneUsers : ICollectionFixture<SharedWebhookScene>;
