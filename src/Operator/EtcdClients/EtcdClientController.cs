using Daytwo.Crds;
using Daytwo.Crds.Backups.Status;
using Daytwo.Runtime;
using Daytwo.Runtime.Controllers;
using Daytwo.Runtime.Informers;

namespace Daytwo.Operator.EtcdClients;

/// <summary>Connects the decisions and effects about the backups' certificates for etcd with the runtime.</summary>
internal static class EtcdClientController
{
    public static void AddTo(Wiring wiring)
    {
        var backups = wiring.Shared.Backups;
        var effects = new EtcdClientEffects(wiring.Client, backups, wiring.Hosts, wiring.Options.Namespace, wiring.Metrics);
        wiring.Reconcile<EtcdClientDecisions, EtcdClientSeen, SourceCertificate, ReplaceCertificate>("etcdclient", effects)
            .For(backups, Predicates.GenerationChanged)
            .Watches(wiring.Shared.Hosts, _ => backups.Store.List().Select(backup => ObjectKey.Of(backup.Metadata)), HasOtherCertificate);
    }

    private static bool HasOtherCertificate(in Change<Host> change) =>
        change.Before?.Status.EtcdClientCertificate != change.After?.Status.EtcdClientCertificate;
}
