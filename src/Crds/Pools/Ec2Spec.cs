using Daytwo.Crds.Schema;
using Daytwo.Crds.Stores;

namespace Daytwo.Crds.Pools;

/// <summary>How EC2 instances are started.</summary>
public sealed record Ec2Spec
{
    /// <summary>Region of the subnets, such as eu-central-1.</summary>
    [Required, Length(1, 64)]
    [Rule(StoreRules.RegionHasShape, StoreRules.RegionHasShapeMessage, Computed = true)]
    public string Region { get => field ?? ""; init; }

    /// <summary>URL of a server with the EC2 API. Defaults to the AWS endpoint of the region.</summary>
    [Length(1, 256)]
    [Rule(StoreRules.EndpointHasShape, StoreRules.EndpointHasShapeMessage, Computed = true)]
    public string? Endpoint { get; init; }

    /// <summary>Secret with the key ca.crt: the CAs to trust for the endpoint, instead of the system's.</summary>
    public SecretReference? CaSecret { get; init; }

    /// <summary>
    /// Secret with the keys AWS_ACCESS_KEY_ID, AWS_SECRET_ACCESS_KEY and, for temporary credentials, AWS_SESSION_TOKEN. Defaults to the
    /// credentials of the operator's environment (web identity, instance role).
    /// </summary>
    public SecretReference? CredentialsSecret { get; init; }

    /// <summary>
    /// URL of an SQS queue that receives "EC2 Spot Instance Interruption Warning" from EventBridge. Interrupted workers are drained at once
    /// and replaced.
    /// </summary>
    [Length(1, 512)]
    [Rule("self.matches('^https?://[^/]+/.+$')", "write the URL of the queue, such as https://sqs.eu-central-1.amazonaws.com/123456789012/daytwo")]
    public string? InterruptionQueue { get; init; }

    /// <summary>Subnets for the instances. Each must reach the cluster's API and the other machines.</summary>
    [Required, Length(1, 50), ItemLength(1, 64), ListType("set")]
    public IReadOnlyList<string> Subnets { get => field ?? []; init; }

    /// <summary>
    /// Route table ids of all subnets with cluster machines. Each table gets a route to every worker's pods, so that the bridge network can
    /// span subnets. By default no table is changed.
    /// </summary>
    [Length(1, 16), ItemLength(1, 64), ListType("set")]
    public IReadOnlyList<string>? RouteTables { get; init; }

    /// <summary>AMI id: a Linux with systemd, cloud-init and the distribution packages that other workers have.</summary>
    [Required, Length(1, 64)]
    public string Image { get => field ?? ""; init; }

    /// <summary>
    /// The image's architecture, amd64 or arm64; only matching instance types start. Defaults to arm64 if all the pool's types are arm64,
    /// otherwise amd64.
    /// </summary>
    [Length(1, 16)]
    [Rule("self in ['amd64', 'arm64']", "write amd64 or arm64")]
    public string? Architecture { get; init; }

    /// <summary>Security group ids. Defaults to the VPC's default group.</summary>
    [Length(1, 16), ItemLength(1, 64), ListType("set")]
    public IReadOnlyList<string>? SecurityGroups { get; init; }

    /// <summary>Name of the instance profile: the AWS rights of host-network pods and programs on the machine.</summary>
    [Length(1, 128)]
    public string? InstanceProfile { get; init; }

    /// <summary>
    /// Hop limit of the metadata service. 2 gives pods the rights of instanceProfile, as some storage drivers need. Defaults to 1.
    /// </summary>
    [Range(1, 2)]
    public int? MetadataHops { get; init; }

    /// <summary>The root disk. Defaults to the image's.</summary>
    public RootVolumeSpec? RootVolume { get; init; }

    /// <summary>Extra tags for instances and their disks. The prefix daytwo.dev/ is reserved.</summary>
    [Rule("self.all(name, !name.startsWith('daytwo.dev/'))", "tags that begin with daytwo.dev/ are Daytwo's own: choose other names")]
    public IReadOnlyDictionary<string, string>? Tags { get; init; }

    /// <summary>
    /// Shell script that runs before the machine joins, for example to install packages. Whoever may read NodePools, NodeClaims or the
    /// instance's user data can read it, so keep passwords in AWS Secrets Manager or Parameter Store, and fetch them with the
    /// rights of instanceProfile.
    /// </summary>
    [Length(1, 8192)]
    public string? Setup { get; init; }
}

/// <summary>The disk of an instance.</summary>
public sealed record RootVolumeSpec
{
    /// <summary>Size in GiB.</summary>
    [Required, Range(1, 65536)]
    public int GiB { get; init; }

    /// <summary>EBS volume type.</summary>
    [Default, Length(1, 10)]
    public string Type { get => field ?? "gp3"; init; }
}
