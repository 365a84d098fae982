using Daytwo.Crds;
using Daytwo.Kubernetes;
using Daytwo.Storage;

namespace Daytwo.Cli.Kits;

/// <summary>What <c>backup setup</c> protects: with a spec the machines too, and without one only etcd's data.</summary>
internal interface ISetupScope
{
    /// <summary>Null without a spec.</summary>
    string? Cluster { get; }

    /// <summary>Changes nothing.</summary>
    /// <param name="kit">Null when it is still to be made.</param>
    /// <exception cref="CliException">The setup would fail.</exception>
    Task<SetupFindings> Check(KubernetesClient client, Kit? kit, CancellationToken ct);

    KitPages Pages(EtcdBackup backup, BucketAddress store);

    /// <summary>Gives the operator its login to etcd, and stores what the kit needs besides snapshots.</summary>
    Task Prepare(KubernetesClient client, WantedBackup backup, Kit kit, IObjectStore store, CancellationToken ct);

    /// <summary>Returns when the EtcdBackup has shown that it works.</summary>
    /// <returns>The id of a new snapshot.</returns>
    Task<string> Prove(KubernetesClient client, EtcdBackup backup, CancellationToken ct);

    /// <summary>What the kit is, and what it lacks.</summary>
    string Summary(Kit kit);
}

/// <param name="Members">The addresses of etcd.</param>
/// <param name="LoginSecret">The Secret with the operator's certificate for etcd.</param>
/// <param name="Subject">Null without a spec. There are no agents then, and so no restore tests.</param>
internal sealed record SetupFindings(string[] Members, string LoginSecret, KitSubject? Subject);
