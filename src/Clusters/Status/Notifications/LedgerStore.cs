using System.Text.Json;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Json;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Objects;
using Daytwo.Kubernetes.Requests;
using Daytwo.Kubernetes.Results;
using Daytwo.Operator.Receivers;

namespace Daytwo.Status.Notifications;

/// <summary>Keeps the <see cref="Ledger"/> in a ConfigMap of the operator's namespace.</summary>
public sealed class LedgerStore(KubernetesClient client, string ns)
{
    public const string Name = NotificationSettings.LedgerName;

    private const string Key = "ledger.json";

    private static readonly Dictionary<string, string> Labels = new()
    {
        ["app.kubernetes.io/part-of"] = "daytwo",
        ["app.kubernetes.io/component"] = "notifications",
    };

    /// <exception cref="JsonException">It is damaged.</exception>
    /// <exception cref="ApiErrorException">The API refuses.</exception>
    public async Task<Ledger> Read(CancellationToken ct) => Parse((await client.Get(ConfigMap.Resource, ns, Name, ct)).OrNull());

    /// <exception cref="JsonException">It is damaged.</exception>
    public static Ledger Parse(ConfigMap? stored)
    {
        if (stored?.Data?.GetValueOrDefault(Key) is not { } text)
        {
            return Ledger.Empty;
        }

        var ledger = JsonSerializer.Deserialize(text, LedgerJson.Default.Ledger);
        var hasNull = ledger is null || ledger.Open.Any(open => open is null) || ledger.Queue.Any(queued => queued is null);
        return hasNull ? throw new JsonException("it has null in place of an object") : ledger!;
    }

    /// <exception cref="ApiErrorException">The API refuses.</exception>
    public async Task Write(Ledger ledger, CancellationToken ct)
    {
        var map = new ConfigMapWrite(
            new ObjectMetaWrite { Name = Name, Namespace = ns, Labels = Labels },
            new Dictionary<string, string> { [Key] = JsonSerializer.Serialize(ledger, LedgerJson.Default.Ledger) });
        var request = new ApplyRequest("daytwo-operator", Force: true);
        (await client.Apply(ConfigMap.Resource, ns, Name, map, KubernetesJson.Default.ConfigMapWrite, request, ct)).Required();
    }
}
