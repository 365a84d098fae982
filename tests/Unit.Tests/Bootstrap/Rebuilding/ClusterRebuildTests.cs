using Daytwo.AgentApi.Description;
using Daytwo.AgentApi.Keys;
using Daytwo.AgentApi.Protocol;
using Daytwo.AgentApi.State;
using Daytwo.Bootstrap.Rebuilding;
using Daytwo.Bootstrap.Spec;
using Daytwo.Unit.Tests.Bootstrap.Support;

namespace Daytwo.Unit.Tests.Bootstrap.Rebuilding;

/// <summary>Which machines a rebuild writes to, and its steps.</summary>
public sealed class ClusterRebuildTests : RebuildStory
{
    private static readonly FoundCertificate Valid = new("/valid.crt", "CN=it", "CN=ca", Now.AddYears(1)) { Key = "/it.key" };
    private static readonly FoundCertificate Expired = Valid with { Path = "/expired.crt", NotAfter = Now };

    public ClusterRebuildTests() => Machines.On(Verbs.MissingPrograms, (_, digests) => digests);

    private string[] Steps => [.. Machines.Heard.Select(one => one.Verb)];

    [Fact]
    public void Control_plane_etcd_and_all_balancers_are_sealed_once_each()
    {
        Assert.Equal(["c0", "c1", "c2", "lb"], ClusterRebuild.Sealed(Spec).Select(machine => machine.Name));

        SeparateEtcd();
        var spec = Spec with { OtherBalancers = [Spec.Controllers[0], new MachineSpec { Name = "lb2", Address = "10.240.0.6" }] };
        Assert.Equal(["c0", "c1", "c2", "e0", "lb", "lb2"], ClusterRebuild.Sealed(spec).Select(machine => machine.Name));
    }

    [Fact]
    public async Task Only_empty_machines_that_answer_are_planned_with_the_copy_that_they_began_with()
    {
        Machines.On(RebuildVerbs.DescribeRebuild, (name, _) => name == "c0" ? new("runs etcd", null) : new(null, Placed));
        Machines.Unreachable["c1"] = ScriptedMachines.Silence;
        var asked = new List<(string, string?)>();

        var (plans, occupied) = await Rebuild.Plan(Spec.Controllers, _ => true, Choose, default);

        Assert.Equal("c2", Assert.Single(plans).Machine.Name);
        Assert.Equal(KeyValuePair.Create("c0", "runs etcd"), Assert.Single(occupied));
        Assert.Equal([("c2", Placed.Copy)], asked);
        Assert.Equal("c1", Assert.Single(Progress).Machine);

        Task<ChosenCopy> Choose(string machine, string? begun)
        {
            asked.Add((machine, begun));
            return Task.FromResult(Copy);
        }
    }

    [Fact]
    public async Task Machine_is_locked_and_gets_its_programs_before_its_files_and_valid_certificates_stay()
    {
        Machines.On(Verbs.Describe, (_, _) => new HostDescription { Certificates = [Valid] });

        await Prepare("c0");

        Assert.Equal([ScriptedMachines.Lock.Name, "missing-programs", "store-program", "place-files", "start-helpers", "describe"], Steps);
        var (machine, order) = Assert.Single(Machines.Orders(RebuildVerbs.Place));
        Assert.Equal(("c0", "prod", "c0", "copy", "daytwo"), (machine, order.Cluster, order.Machine, order.Copy, order.Agent));
        Assert.Equal(0, Machines.OpenConnections);
    }

    [Fact]
    public async Task Expired_certificates_are_renewed_on_rebuilt_machines_alone_and_refusals_are_passed_on()
    {
        Machines.On(Verbs.Describe, (name, _) => new HostDescription
        {
            AuthorityKeys = [new(Authority.Cluster, "/ca.crt", "/ca.key", Valid.NotAfter) { Subject = "CN=ca" }],
            Certificates = name == "c1" ? [Valid] : [Valid, Expired],
            Damaged = name == "c0" ? ["/empty.crt"] : [],
            Stopped = [new("etcd", "etcd.service", "", new Dictionary<string, string>())],
        });
        Machines.On(Verbs.Identity, (_, _) => new IdentityAnswer(new ClusterIdentity("digest", new Dictionary<Authority, string>())));
        Machines.On(Verbs.RequestRenewal, (_, path) => new SigningRequest(path, Authority.Cluster, ""));
        Machines.On(Verbs.Sign, (_, requests) => requests.ToDictionary(request => request.Path, _ => "signed"));

        await Prepare("c0", "c1");

        Assert.Equal([("c0", Expired.Path)], Machines.Orders(Verbs.InstallCertificate).Select(one => (one.Machine, one.Order.Path)));
        Assert.Empty(Machines.Orders(Verbs.RestartRescued));
        Assert.Contains(("c0", "c0: /empty.crt"), Progress);
    }

    [Fact]
    public async Task New_key_of_the_machine_is_endorsed_before_its_services_start()
    {
        Machines.On(RebuildVerbs.NewSigningKey, (_, _) => [1, 2, 3]);

        await Rebuild.Finish([PlanOf("c0")], (plan, key) => new("prod", plan.Machine.Name, "recovery", new("id", key, []), []), default);

        Assert.Equal([ScriptedMachines.Lock.Name, "new-signing-key", "set-sealing", "finish-rebuild"], Steps);
        Assert.Equal([1, 2, 3], Assert.Single(Machines.Orders(RebuildVerbs.SetSealing)).Order.Endorsement.MachineKey);
    }

    private async Task Prepare(params string[] machines)
    {
        var own = await Find("daytwo", null, default);
        await Rebuild.Prepare([.. machines.Select(machine => PlanOf(machine) with { Programs = [own] })], default);
    }
}
