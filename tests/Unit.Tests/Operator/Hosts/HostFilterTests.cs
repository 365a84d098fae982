using System.Security.Cryptography;
using System.Text.Json;
using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Kubernetes.Objects;
using Daytwo.Operator.Hosts;
using Daytwo.Pki.Issuing;

namespace Daytwo.Unit.Tests.Operator.Hosts;

public sealed class HostFilterTests : IDisposable
{
    private static readonly DateTimeOffset Now = new(2026, 1, 1, 0, 0, 0, TimeSpan.Zero);

    /// <summary>All that a worker has to say.</summary>
    private static readonly HostStatus Own = new()
    {
        Conditions = [new Condition { Type = "Ready", Status = "True" }],
        Health = new HostHealth { ChangedAt = Now, Faults = [new HostFault { Program = "kubelet" }] },
        Role = HostRole.Worker,
        KubernetesVersion = "v1.36.3",
        CertificatesExpireAt = Now,
        MinCertificateValidity = TimeSpan.FromHours(1),
        ReportedAt = Now,
        AgentVersion = "1",
        RestoreEpoch = 7,
        MachineID = "machine",
        BootID = "boot",
        TakenBackAt = Now,
        Resources = new(),
        RebootRequired = true,
        UnfinishedPackages = ["linux-image-9"],
        MissingFixes = ["ssl (a reason)"],
        Gaps = ["kubelet lets anyone in"],
        UpdatesItself = true,
        OperatingSystem = "Debian",
        KernelVersion = "6.1",
        CgroupVersion = 2,
        FreeDiskBytes = 1,
        FreeProgramDiskBytes = 1,
        MirroredReleases = ["v1.36.3"],
        ObservedGeneration = 1,
        Obstacles = [new HostObstacle { Job = "renewal", Message = "no key" }],
        Repair = new RepairStatus { OnHold = true },
        ApiServer = "https://10.0.0.1:6443",
        Programs = [new HostProgram { Name = "kubelet" }],
        Certificates = [new HostCertificate { Path = "/kubelet.pem" }],
        Authorities = [new HostAuthority { Certificates = ["trusted"], Issued = ["/kubelet.pem"] }],
        Keys = [new HostKey { Obstacle = "unreadable", Holders = [new HostTokenHolder { Name = "pod a/b" }] }],
    };

    /// <summary>The same, and all that a control plane machine has to say.</summary>
    private static readonly HostStatus Everything = Own with
    {
        Health = new HostHealth
        {
            ChangedAt = Now,
            Faults = [new HostFault { Program = "etcd" }, new HostFault { Program = "kubelet" }],
            EtcdMembers = [new HostEtcdPeer { Address = "https://10.0.0.20:2380" }],
        },
        Role = HostRole.Controller,
        Programs = [.. new[] { "etcd", "kube-apiserver", "kube-controller-manager", "kube-scheduler", "kubelet" }.Select(name => new HostProgram { Name = name })],
        Authorities = [Own.Authorities![0] with { Signer = "signer", Successor = new HostAuthoritySuccessor { Certificate = "next" } }],
        Keys =
        [
            Own.Keys![0] with
            {
                Active = "a", ActiveSince = Now, Trusted = ["a"], Previous = "a", Next = "b", RestartPending = true, LeftAlone = ["secrets"],
                StaleTokens = 1, Jwks = "{}",
            },
        ],
        Rotations = ["Etcd/new-ca"],
        AgentCertificate = "no certificate",
        KeyCopy = new HostKeyCopy { Sealed = "sealed" },
        SealedFiles = new HostSealedFiles { Sealed = "sealed" },
        EtcdClientCertificate = "for backups",
        Clients = [new HostClient { User = "system:kube-scheduler" }],
        DeprecatedApis = [new HostDeprecatedApi { Name = "v1/pods" }],
        Trial = new HostTrial { Id = "1", Programs = ["kube-apiserver"] },
        Etcd = new HostEtcdMember { MemberID = "1" },
        Defragmentation = new HostDefragmentation { Failed = true },
    };

    private readonly CertificateAuthority _authority = CertificateAuthority.Create("prod", Now, TimeSpan.FromDays(9));

    /// <summary>A new field then needs a decision on whether workers may report it.</summary>
    [Fact]
    public void Example_has_every_field_of_a_status() =>
        Assert.Empty(typeof(HostStatus).GetProperties().Where(field => field.GetValue(Everything) is null).Select(field => field.Name));

    [Theory]
    [InlineData("a0", HostRole.Worker)]
    [InlineData("of-a-pool", HostRole.Worker)]
    [InlineData("lb", HostRole.Balancer)]
    public void Machine_outside_the_control_plane_speaks_about_itself_only(string name, HostRole role)
    {
        var filtered = HostFilter.Apply([Host(name, Everything), Host("c0", Everything)], Described.Cluster("c0"));

        var files = role == HostRole.Balancer ? Everything.SealedFiles : null;
        Assert.Equal(Json(Own with { Role = role, SealedFiles = files }), Json(filtered.All[0].Status));
        Assert.Equal(Everything, filtered.All[1].Status);
        Assert.Null(filtered.ClusterUnknown);
        Assert.Equal([name], filtered.UnlistedEtcd);
    }

    [Fact]
    public void Role_is_the_described_one_whatever_a_machine_reports()
    {
        var cluster = Described.Cluster("c0") with
        {
            Balancer = Described.Machine("c0"),
            Workers = [Described.Machine("c0"), Described.Machine("a0"), Described.Machine("e0")],
            Etcd = [Described.Machine("e0")],
        };
        Host[] hosts = [Host("c0", new HostStatus()), Host("a0", Own with { Role = HostRole.Balancer }), Host("e0", Everything)];

        var filtered = HostFilter.Apply(hosts, cluster).All;

        Assert.Equal([HostRole.Controller, HostRole.Worker, HostRole.Etcd], filtered.Select(host => host.Status.Role));
        Assert.Equal(Everything.Etcd, filtered[2].Status.Etcd);
    }

    [Fact]
    public void Without_a_description_nobody_belongs_to_the_control_plane()
    {
        var filtered = HostFilter.Apply([Host("c0", Everything)], null);

        Assert.Equal(Json(Own with { Role = null }), Json(Assert.Single(filtered.All).Status));
        Assert.EndsWith("run 'daytwo install --spec cluster.yaml'", filtered.ClusterUnknown, StringComparison.Ordinal);
    }

    [Fact]
    public void Control_plane_machine_without_a_Host_is_named() => Assert.StartsWith(
        "cluster.yaml lists c1 as a part of the control plane, but it has no Host yet",
        HostFilter.Apply([Host("c0", Everything)], Described.Cluster("c0", "c1")).ClusterUnknown,
        StringComparison.Ordinal);

    /// <summary>As after 'install --spec' with an old cluster.yaml. Its apiserver would never get the new keys.</summary>
    [Fact]
    public void Control_plane_machine_that_the_description_lacks_is_named_and_not_believed()
    {
        var filtered = WithCertificate("c1", Agent(_authority, "c1", "daytwo:controllers"));

        Assert.Equal(
            "c1 has the certificate of a control plane machine, but cluster.yaml does not list it under controllers: add it there and run "
                + "'daytwo install --spec cluster.yaml'. If it has left the cluster, run 'kubectl delete host c1'",
            filtered.ClusterUnknown);
        Assert.Equal(Json(Own with { Role = null }), Json(filtered.All[0].Status));
    }

    [Fact]
    public void Worker_cannot_pass_for_a_control_plane_machine_that_the_description_lacks()
    {
        using var foreign = CertificateAuthority.Create("prod", Now, TimeSpan.FromDays(9));
        string[] obtainable = [Agent(_authority, "a0", "daytwo:hosts"), Agent(_authority, "c0", "daytwo:controllers"), Agent(foreign, "a0", "daytwo:controllers"), ""];

        Assert.All(obtainable, certificate => Assert.Null(WithCertificate("a0", certificate, foreign).ClusterUnknown));
    }

    public void Dispose() => _authority.Dispose();

    private static Host Host(string name, HostStatus status) => new() { Metadata = new ObjectMeta { Name = name }, Status = status };

    private static string Json(HostStatus status) => JsonSerializer.Serialize(status, CrdsJson.Default.HostStatus);

    private static string Agent(CertificateAuthority signer, string host, string group)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var profile = new CertificateProfile { CommonName = "daytwo:host:" + host, Organizations = [group], Client = true };
        return signer.Sign(RequestedCertificate.Read(profile.Request(key)), TimeSpan.FromDays(1), Now);
    }

    /// <param name="claimed">The CA that the machine says it trusts.</param>
    private FilteredHosts WithCertificate(string name, string certificate, CertificateAuthority? claimed = null)
    {
        var status = claimed is null ? Everything : Trusting(claimed);
        return HostFilter.Apply(
            [Host(name, status with { AgentCertificate = certificate }), Host("c0", Trusting(_authority))], Described.Cluster("c0"));

        static HostStatus Trusting(CertificateAuthority authority) =>
            Everything with { Authorities = [new() { Name = AuthorityName.Cluster, Certificates = [authority.CertificatePem] }] };
    }
}
