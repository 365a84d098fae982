using Daytwo.Crds;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Objects;
using Daytwo.Runtime.Informers;

namespace Daytwo.Operator;

/// <summary>
/// What several controllers follow. Kinds that this operator does not look after are never asked for: their informers stay empty, and the
/// controllers of other kinds do without their objects.
/// </summary>
internal sealed class SharedInformers
{
    public SharedInformers(Wiring wiring)
    {
        Backups = Follow(Crds.Kinds.EtcdBackups, Crds.Kinds.EtcdBackups.Type);
        Rules = Follow(Crds.Kinds.AdmissionRules, Crds.Kinds.AdmissionRules.Type);
        Exceptions = Follow(Crds.Kinds.RuleExceptions, Crds.Kinds.RuleExceptions.Type);
        Hosts = Follow(Crds.Kinds.Hosts, Crds.Kinds.Hosts.Type);
        Tasks = Follow(Crds.Kinds.HostTasks, Crds.Kinds.HostTasks.Type);
        Claims = Follow(Crds.Kinds.NodeClaims, Crds.Kinds.NodeClaims.Type);
        Pools = Follow(Crds.Kinds.NodePools, Crds.Kinds.NodePools.Type);
        Rotations = Follow(Crds.Kinds.CertRotations, Crds.Kinds.CertRotations.Type);
        Upgrades = Follow(Crds.Kinds.NodeUpgrades, Crds.Kinds.NodeUpgrades.Type);
        Nodes = Follow(Node.Resource, Crds.Kinds.Hosts.Type);

        Informer<T> Follow<T>(Resource<T> resource, ResourceType neededBy) where T : class, IObject
        {
            var informer = new Informer<T>(wiring.Client, resource, wiring.Services);
            if (wiring.Options.Kinds.Has(neededBy))
            {
                wiring.Follow(informer);
            }
            else
            {
                informer.LeaveEmpty();
            }

            return informer;
        }
    }

    public Informer<EtcdBackup> Backups { get; }

    public Informer<AdmissionRule> Rules { get; }

    public Informer<RuleException> Exceptions { get; }

    public Informer<Host> Hosts { get; }

    public Informer<HostTask> Tasks { get; }

    public Informer<NodeClaim> Claims { get; }

    public Informer<NodePool> Pools { get; }

    public Informer<CertRotation> Rotations { get; }

    public Informer<NodeUpgrade> Upgrades { get; }

    public Informer<Node> Nodes { get; }
}
