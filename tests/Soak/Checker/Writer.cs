using System.Collections.Concurrent;
using System.Globalization;
using System.Text;
using Daytwo.Soak.Verdicts;
using k8s;
using k8s.Models;

namespace Daytwo.Soak.Checker;

/// <summary>Creates ConfigMaps and Secrets all the time, and remembers those that the API has acknowledged.</summary>
/// <param name="space">A namespace that only this run uses.</param>
internal sealed class Writer(Api api, string space)
{
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(250);

    private readonly ConcurrentQueue<Write> _acknowledged = [];

    public IReadOnlyList<Write> Acknowledged => [.. _acknowledged];

    /// <summary>Such a write may or may not have happened, so nothing is asserted of it.</summary>
    public int Failed { get; private set; }

    public async Task Run(CancellationToken ct)
    {
        for (var number = 0; ; number++)
        {
            try
            {
                using var patience = Clock.Limit(TimeSpan.FromSeconds(5), ct);
                _acknowledged.Enqueue(await Create(number, patience.Token));
            }
            catch (Exception) when (!ct.IsCancellationRequested)
            {
                Failed++;
            }

            await Clock.Wait(Pause, ct);
        }
    }

    /// <summary>What the API has now, by the keys of writes.</summary>
    public async Task<IReadOnlyDictionary<string, string>> Read(CancellationToken ct)
    {
        var maps = await api.Balanced.CoreV1.ListNamespacedConfigMapAsync(space, labelSelector: "soak", cancellationToken: ct);
        var secrets = await api.Balanced.CoreV1.ListNamespacedSecretAsync(space, labelSelector: "soak", cancellationToken: ct);
        return maps.Items.Select(map => ($"configmaps/{map.Name()}", map.Data["value"]))
            .Concat(secrets.Items.Select(secret => ($"secrets/{secret.Name()}", Encoding.UTF8.GetString(secret.Data["value"]))))
            .ToDictionary();
    }

    private async Task<Write> Create(int number, CancellationToken ct)
    {
        var sent = Clock.Now;
        var metadata = new V1ObjectMeta { Name = $"w{number}", Labels = new Dictionary<string, string> { ["soak"] = "write" } };
        var value = $"{number} at {sent:O}";
        var data = new Dictionary<string, string> { ["value"] = value };
        if (number % 4 == 0)
        {
            var secret = new V1Secret { Metadata = metadata, StringData = data };
            return Noted("secrets", (await api.Balanced.CoreV1.CreateNamespacedSecretAsync(secret, space, cancellationToken: ct)).Metadata);
        }

        var map = new V1ConfigMap { Metadata = metadata, Data = data };
        return Noted("configmaps", (await api.Balanced.CoreV1.CreateNamespacedConfigMapAsync(map, space, cancellationToken: ct)).Metadata);

        Write Noted(string resource, V1ObjectMeta stored) =>
            new($"{resource}/{stored.Name}", value, long.Parse(stored.ResourceVersion, CultureInfo.InvariantCulture), sent);
    }
}
