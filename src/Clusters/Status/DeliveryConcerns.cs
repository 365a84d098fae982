using System.Text.Json;
using Daytwo.Crds;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Status.Notifications;

namespace Daytwo.Status;

/// <summary>Says when notifications do not arrive. Their receiver would take the silence for health.</summary>
internal static class DeliveryConcerns
{
    public static Concern? Of(Listed<ConfigMap> ledgers)
    {
        if (Read(ledgers) is not { Failure: { } failure, Queue: [var oldest, ..] })
        {
            return null;
        }

        var finding = $"Notifications do not arrive ({failure.TrimEnd('.')}). Correct the receiver or the URL in its Secret, and those "
            + $"that wait are sent. If notifications are off, delete the ConfigMap {LedgerStore.Name}. This shows what waits:";
        return new(Concern.Cluster, "notifications", finding, $"kubectl -n {Kinds.SecretsNamespace} get configmap {LedgerStore.Name} -o yaml")
        {
            Reason = ConcernReasons.Undelivered,
            Since = oldest.Until ?? oldest.Since,
        };
    }

    private static Ledger Read(Listed<ConfigMap> ledgers)
    {
        try
        {
            return LedgerStore.Parse(ledgers.Items.SingleOrDefault());
        }
        catch (JsonException)
        {
            // The operator begins a new one, too.
            return Ledger.Empty;
        }
    }
}
