using Daytwo.Crds;
using Daytwo.Crds.Admission;
using Daytwo.Crds.Admission.Status;
using Daytwo.Crds.Backups;
using Daytwo.Crds.Backups.Status;
using Daytwo.Crds.Exceptions;
using Daytwo.Crds.Hosts;
using Daytwo.Crds.Pools;
using Daytwo.Crds.Rotations;
using Daytwo.Crds.Snapshots;
using Daytwo.Crds.Upgrades;
using k8s.Models;

namespace Daytwo.Entities;

/// <summary>One rule about what the API admits, written in CEL.</summary>
[KubernetesEntity(Group = Kinds.Group, ApiVersion = Kinds.Version, Kind = "AdmissionRule", PluralName = "admissionrules")]
public sealed class V1alpha1AdmissionRule : Entity<AdmissionRuleSpec, AdmissionRuleStatus>;

/// <summary>Renews the certificates of the cluster's machines, or replaces a CA or a key.</summary>
[KubernetesEntity(Group = Kinds.Group, ApiVersion = Kinds.Version, Kind = "CertRotation", PluralName = "certrotations")]
public sealed class V1alpha1CertRotation : Entity<CertRotationSpec, CertRotationStatus>;

/// <summary>Backs up an etcd cluster, on a schedule or once.</summary>
[KubernetesEntity(Group = Kinds.Group, ApiVersion = Kinds.Version, Kind = "EtcdBackup", PluralName = "etcdbackups")]
public sealed class V1alpha1EtcdBackup : Entity<EtcdBackupSpec, EtcdBackupStatus>;

/// <summary>A stored snapshot of an etcd cluster.</summary>
[KubernetesEntity(Group = Kinds.Group, ApiVersion = Kinds.Version, Kind = "EtcdSnapshot", PluralName = "etcdsnapshots")]
public sealed class V1alpha1EtcdSnapshot : Entity<EtcdSnapshotSpec, EtcdSnapshotStatus>;

/// <summary>A machine of the cluster.</summary>
[KubernetesEntity(Group = Kinds.Group, ApiVersion = Kinds.Version, Kind = "Host", PluralName = "hosts")]
public sealed class V1alpha1Host : Entity<HostSpec, HostStatus>;

/// <summary>A task for a Host's agent.</summary>
[KubernetesEntity(Group = Kinds.Group, ApiVersion = Kinds.Version, Kind = "HostTask", PluralName = "hosttasks")]
public sealed class V1alpha1HostTask : Entity<HostTaskSpec, HostTaskStatus>;

/// <summary>One worker of a NodePool.</summary>
[KubernetesEntity(Group = Kinds.Group, ApiVersion = Kinds.Version, Kind = "NodeClaim", PluralName = "nodeclaims")]
public sealed class V1alpha1NodeClaim : Entity<NodeClaimSpec, NodeClaimStatus>;

/// <summary>Workers on EC2, added for pending pods and removed when idle.</summary>
[KubernetesEntity(Group = Kinds.Group, ApiVersion = Kinds.Version, Kind = "NodePool", PluralName = "nodepools")]
public sealed class V1alpha1NodePool : Entity<NodePoolSpec, NodePoolStatus>;

/// <summary>Upgrades Kubernetes and the operating system of the cluster's machines, and reboots them.</summary>
[KubernetesEntity(Group = Kinds.Group, ApiVersion = Kinds.Version, Kind = "NodeUpgrade", PluralName = "nodeupgrades")]
public sealed class V1alpha1NodeUpgrade : Entity<NodeUpgradeSpec, NodeUpgradeStatus>;

/// <summary>Exempts some requests from some AdmissionRules until a date.</summary>
[KubernetesEntity(Group = Kinds.Group, ApiVersion = Kinds.Version, Kind = "RuleException", PluralName = "ruleexceptions")]
public sealed class V1alpha1RuleException : Entity<RuleExceptionSpec, RuleExceptionStatus>;
