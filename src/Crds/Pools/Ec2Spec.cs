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
    /// URL of an SQS queue to which EventBridge sends "EC2 Spot Instance Interruption Warning". Workers that are taken back are drained at
    /// once, and replaced.
    /// </summary>
    [Length(1, 512)]
    [Rule("self.matches('^https?://[^/]+/.+$')", "write the URL of the queue, such as https://sqs.eu-central-1.amazonaws.com/123456789012/daytwo")]
    public string? InterruptionQueue { get; init; }

    /// <summary>Where the instances are: subnets from which they reach the cluster's API and the other machines.</summary>
    [Required, Length(1, 50), ItemLength(1, 64), ListType("set")]
    public IReadOnlyList<string> Subnets { get => field ?? []; init; }

    /// <summary>
    /// Ids of the route tables of all subnets that the cluster has machines in. They get a route to the pods of each worker, which lets the
    /// bridge network span several subnets. Without this field no route table is changed.
    /// </summary>
    [Length(1, 16), ItemLength(1, 64), ListType("set")]
    public IReadOnlyList<string>? RouteTables { get; init; }

    /// <summary>
    /// Id of the image (AMI) that they boot: a Linux with systemd and cloud-init, and what other workers have from their distribution.
    /// </summary>
    [Required, Length(1, 64)]
    public string Image { get => field ?? ""; init; }

    /// <summary>
    /// Architecture of the image: amd64 or arm64. Only instance types with it are started. Defaults to arm64 if all types of the pool have
    /// it, else to amd64.
    /// </summary>
    [Length(1, 16)]
    [Rule("self in ['amd64', 'arm64']", "write amd64 or arm64")]
    public string? Architecture { get; init; }

    /// <summary>Ids of their security groups. Defaults to that of the subnets' network.</summary>
    [Length(1, 16), ItemLength(1, 64), ListType("set")]
    public IReadOnlyList<string>? SecurityGroups { get; init; }

    /// <summary>Name of their instance profile: what pods of the host's network, and programs on the machine, may do in AWS.</summary>
    [Length(1, 128)]
    public string? InstanceProfile { get; init; }

    /// <summary>
    /// How many hops away the metadata service answers. With 2 it answers pods, too, as some storage drivers need: they then have the
    /// rights of instanceProfile. Defaults to 1.
    /// </summary>
    [Range(1, 2)]
    public int? MetadataHops { get; init; }

    /// <summary>Their disk. Defaults to that of the image.</summary>
    public RootVolumeSpec? RootVolume { get; init; }

    /// <summary>Further tags of the instances and their disks. Names that begin with daytwo.dev/ are Daytwo's own.</summary>
    [Rule("self.all(name, !name.startsWith('daytwo.dev/'))", "tags that begin with daytwo.dev/ are Daytwo's own: choose other names")]
    public IReadOnlyDictionary<string, string>? Tags { get; init; }

    /// <summary>
    /// A shell script that runs before the machine joins the cluster, such as one that installs packages. Write no passwords here:
    /// anyone with the role view can read it. Store them in AWS Secrets Manager or Parameter Store, and let the script fetch them with
    /// the rights of instanceProfile.
    /// </summary>
    [Length(1, 8192)]
    public string? Setup { get; init; }
}

/// <summary>The disk of an instance.</summary>
public sealed record RootVolumeSpec
{
    /// <summary>Its size in GiB.</summary>
    [Required, Range(1, 65536)]
    public int GiB { get; init; }

    /// <summary>Its type.</summary>
    [Default, Length(1, 10)]
    public string Type { get => field ?? "gp3"; init; }
}
