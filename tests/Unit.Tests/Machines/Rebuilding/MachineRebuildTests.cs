using Daytwo.Agent.Machines.Containers;
using Daytwo.Agent.Machines.Kubeadm;
using Daytwo.Agent.Machines.Packages;
using Daytwo.Agent.Machines.Processes;
using Daytwo.Agent.Machines.Programs;
using Daytwo.Agent.Machines.State;
using Daytwo.Agent.Procedures.Rebuilding;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Containers;
using Daytwo.AgentApi.Facts;
using Daytwo.AgentApi.Rebuilding;
using Daytwo.Unit.Tests.Machines.Pods;
using Daytwo.Unit.Tests.Machines.Support;

namespace Daytwo.Unit.Tests.Machines.Rebuilding;

public sealed class MachineRebuildTests : IDisposable
{
    private const string Units = "/etc/systemd/system/", EtcdBlock = Units + "etcd.service.d/daytwo-unfinished-rebuild.conf";
    private const string ApiBlock = Units + "kube-apiserver.service.d/daytwo-unfinished-restore.conf";

    private readonly HandBuiltMachine _lost = new(), _new;
    private readonly List<string> _progress = [];

    public MachineRebuildTests()
    {
        _new = new HandBuiltMachine(programs: _lost.Programs);
        _new.Write("/etc/machine-id", "new id\n");
    }

    private MachineRebuild Rebuild => new(_new.Machine, new ProgramStore(_new.Files));

    public void Dispose()
    {
        _lost.Dispose();
        _new.Dispose();
    }

    [Theory]
    [InlineData("haproxy", true, "", ""), InlineData("containerd", true, "", ""), InlineData("etcd", false, "", "etcd.service")]
    [InlineData("kubelet", true, "", "kubelet.service"), InlineData("kubelet --kubeconfig=/login", true, DpkgDatabase.Status, "")]
    [InlineData("kubelet --kubeconfig=/login", true, DpkgDatabase.Status + " /login", "kubelet.service")]
    [InlineData("kubelet", true, DpkgDatabase.Status + " " + KubeadmInstall.KubeletFlags, "kubelet.service")]
    [InlineData("kube-proxy", true, DpkgDatabase.Status, "kube-proxy.service")]
    [InlineData("haproxy", true, MachineSealing.ChoicePath, "prod")]
    public async Task Machine_is_empty_with_no_more_than_packages_start(string command, bool runs, string files, string occupant)
    {
        _new.SetUp(command, runs);
        foreach (var path in files.Split(' ', StringSplitOptions.RemoveEmptyEntries))
        {
            _new.Write(path, "Package: kubelet\nStatus: install ok installed\nVersion: 1\n");
        }

        Findings.Name(occupant, [(await Rebuild.Read(default)).Occupant]);
    }

    [Fact]
    public async Task Machine_that_daytwo_has_built_is_not_written_to()
    {
        var order = await Order("kubelet");
        _new.Profile = _new.Profile with { Adopted = false };

        await Refused("prod", order);
    }

    [Theory]
    [InlineData("prod", "c1"), InlineData("test", "c0")]
    public async Task Machine_that_is_becoming_another_one_is_not_written_to(string cluster, string machine)
    {
        var order = await Order("kubelet");
        await Place(order);

        await Refused("c0", order with { Cluster = cluster, Machine = machine });
    }

    [Fact]
    public async Task Data_of_etcd_is_never_removed_but_its_empty_folders_are()
    {
        var order = await Order("etcd --data-dir=/data");
        _new.Write("/data/member/snap/db");
        await Refused("/data/member", order);
        _new.Files.Delete("/data/member/snap/db");

        await Place(order);

        Assert.False(_new.Files.HasFolder("/data/member"));
    }

    [Fact]
    public async Task Only_an_optional_program_may_be_lacking()
    {
        _lost.Install("/opt/bin/kubectl");
        var order = await Order("kube-apiserver");
        var (server, tool) = (order.Saved.Programs[0].Digest, order.Saved.Programs[1].Digest);
        _new.Files.Delete(ProgramStore.PathOf(tool));
        await Place(order);
        Assert.Equal((true, false), (_new.Files.Exists("/opt/bin/kube-apiserver"), _new.Files.Exists("/opt/bin/kubectl")));
        Array.ForEach([ProgramStore.PathOf(server), "/opt/bin/kube-apiserver"], _new.Files.Delete);

        await Refused(server, order with { Copy = "later" });
    }

    [Theory]
    [InlineData("/opt/a", "v1.2.3", false, false), InlineData("/opt/a", "v1.2.4", false, true), InlineData("/opt/a", "v1.2.3", true, true)]
    [InlineData("/opt/a", null, false, true), InlineData("/usr/a", null, false, false), InlineData("/usr/gone", null, false, true)]
    [InlineData("/opt/same", null, false, false)]
    public async Task Present_program_will_do_if_it_is_the_same_of_the_same_release_or_the_systems(
        string path, string? version, bool isOptional, bool isLacked)
    {
        Array.ForEach(["/opt/a", "/usr/a", "/opt/same"], _new.Install);
        _new.Programs.Answer = _ => (0, "1.2.3", "");
        var digest = MachineSurvey.DigestOf("/opt/same", _new.Files);
        var wanted = new SavedProgram("a", version, digest, new SavedFile(path, SavedKind.File, 0, "0", "0")) { IsOptional = isOptional };

        Assert.Equal(isLacked ? [digest] : [], await Rebuild.Lacked([wanted], default));
    }

    [Fact]
    public async Task Placed_machine_has_its_files_and_its_own_id_and_cannot_start_an_empty_cluster()
    {
        _lost.Write(Units + OwnNames.AgentUnit, "ExecStart=/opt/agent agent");

        await Place(await Order("etcd --data-dir=/data", "kube-apiserver"));

        Assert.All(["/opt/bin/etcd", Units + "etcd.service"], path => Assert.Equal(_lost.Files.Read(path), _new.Files.Read(path)));
        Assert.Equal(("agent", "new id"), (_new.Files.Read("/opt/agent"), ProfileFile.Read(_new.Files)!.MachineId));
        Assert.Contains("AssertPathExists=/data/member\n", _new.Files.Read(EtcdBlock), StringComparison.Ordinal);
        Assert.True(_new.Files.Exists(ApiBlock));
        Assert.Equal(["read units", "read units"], _new.Services.Calls);
        Findings.Name(" 4 ", _progress);
    }

    [Theory]
    [InlineData("first", "renewed"), InlineData("later", "saved")]
    public async Task Repetition_keeps_what_has_changed_since_unless_it_is_for_another_copy(string copy, string expected)
    {
        _lost.Write("/opt/a.txt", "saved");
        var order = await Order("etcd --data-dir=/data --a=/opt/a.txt");
        await Place(order);
        Array.ForEach(["/opt/a.txt", "/data/member/snap/db"], path => _new.Write(path, "renewed"));

        await Place(order with { Copy = copy });

        Assert.Equal((expected, "renewed"), (_new.Files.Read("/opt/a.txt"), _new.Files.Read("/data/member/snap/db")));
        Assert.False(_new.Files.Exists(ApiBlock));
    }

    [Fact]
    public async Task Nothing_is_started_until_all_is_placed()
    {
        var order = await Order("kubelet");
        _new.Services.OnCall = _ => throw new TimeoutException("the power fails");
        await Assert.ThrowsAsync<TimeoutException>(() => Place(order));
        _new.Services.OnCall = _ => { };
        _new.Test.Services.Starts["etcd.service"] = "/opt/bin/etcd --data-dir=/data";
        await _new.Test.Services.Launch("etcd.service", default);

        Assert.False((await Rebuild.Read(default)).Begun!.IsPlaced);
        await Assert.ThrowsAsync<HostException>(() => Rebuild.StartHelpers(_progress.Add, default));
        await Assert.ThrowsAsync<HostException>(() => Rebuild.Join([], _progress.Add, default));
        await Assert.ThrowsAsync<HostException>(() => Rebuild.Finish(_progress.Add, default));
        await Place(order);
        await _new.Test.Services.Halt("etcd.service", default);
        await Findings.Refusal("etcd", () => Rebuild.Join([], _progress.Add, default));
        Assert.Equal(("run daytwo-join", false), (_new.Calls, _new.Files.Exists(EtcdBlock)));
    }

    [Fact]
    public async Task Copy_without_a_profile_is_refused()
    {
        var order = await Order("kubelet");

        await Findings.Refusal(HostProfile.Path, () => Place(order with { Saved = order.Saved with { Files = [] } }));
    }

    [Theory]
    [InlineData("1 a", "c0", "1 a\n2 b\n", "hostname -- c0"), InlineData(" 1 a \n", "stock", " 1 a \n2 b\n", "")]
    [InlineData("2 b\n1 a", "", "2 b\n1 a", "")]
    public async Task Accounts_hosts_and_name_are_added_where_they_are_missing(string hosts, string name, string expected, string ran)
    {
        var order = await Order("kubelet");
        var saved = order.Saved with { HostName = name, Hosts = ["# 3 c", "1 a", "2 b"], Accounts = [new("keys", 800, null)] };
        _new.Write("/etc/hosts", hosts);
        Array.ForEach(["/etc/hostname", "/proc/sys/kernel/hostname"], path => _new.Write(path, "stock\n"));
        _new.Programs.Ran.Clear();

        await Place(order with { Saved = saved });

        Assert.Equal((expected, ran == "" ? "stock\n" : "c0\n"), (_new.Files.Read("/etc/hosts"), _new.Files.Read("/etc/hostname")));
        Findings.Name("groupadd|" + ran, _new.Programs.Ran);
    }

    [Fact]
    public async Task Helpers_start_first_and_the_rest_in_order_once_the_blocks_are_gone()
    {
        _lost.Write(Units + OwnNames.AgentUnit, "ExecStart=/opt/agent agent");
        _lost.Note("daytwo", OwnNames.AgentUnit);
        _lost.Note("kube-proxy", "gone.service");
        var order = await Order("kubelet", "kube-apiserver", "etcd --data-dir=/data", "haproxy", "containerd");
        await Place(order with { Saved = order.Saved with { OtherUnits = ["nginx.service"] } });
        _new.Write(Units + "kube-scheduler.service", "ExecStart=/opt/foreign");
        new RestartJournal(_new.Files).Need("etcd.service");
        await _new.Test.Services.Launch(OwnNames.AgentUnit, default);
        _progress.Clear();

        await Rebuild.StartHelpers(_progress.Add, default);
        Assert.Equal("restart nginx, restart containerd, restart haproxy", _new.Calls);
        _new.Services.Calls.Clear();
        await Rebuild.Finish(_progress.Add, default);

        Assert.Equal(
            ["read units", "read units", "restart etcd", "restart kube-apiserver", "restart kubelet", "restart daytwo-agent"],
            _new.Services.Calls);
        Findings.Name("nginx|containerd|haproxy|etcd|kube-apiserver|kubelet|daytwo-agent", _progress);
        Assert.All([EtcdBlock, ApiBlock], block => Assert.False(_new.Files.HasFolder(Path.GetDirectoryName(block)!)));
        Assert.Equal((false, 0), (MachineRebuild.IsUnfinished(_new.Files), new RestartJournal(_new.Files).Read().Count));
    }

    [Fact]
    public async Task Rebuild_stays_unfinished_while_a_service_does_not_work()
    {
        await Place(await Order("kubelet", "kube-proxy"));
        _new.Break("kubelet.service");

        await Findings.Refusal("kubelet.service", () => Rebuild.Finish(_progress.Add, default));

        Assert.Equal(("restart kubelet", true), (_new.Calls, MachineRebuild.IsUnfinished(_new.Files)));
    }

    [Fact]
    public async Task Manifest_waits_aside_while_kubelet_starts_and_its_image_is_tried()
    {
        const string Manifest = KubeadmMachine.Manifests + "/etcd.yaml";
        _lost.SetUpEtcdPod();
        _new.Machine = _new.Machine with { Containers = new WithoutRegistry() };

        await Place(await Order());
        await Rebuild.StartHelpers(_progress.Add, default);

        Assert.Null(_new.Files.Read(Manifest));
        Assert.Equal(_lost.Files.Read(Manifest), _new.Files.Read("/etc/kubernetes/daytwo-stopped/etcd.yaml"));
        Assert.True(_new.Files.Exists(Units + ComponentNames.BootUnit("etcd.pod")));
        Assert.Equal("restart kubelet", _new.Calls);
        Findings.Name("kubelet.service|registry.k8s.io/etcd:v1.35.4", _progress.Skip(1));
    }

    /// <summary>For the lost machine with these services, whose programs the new one has been sent.</summary>
    private async Task<RebuildOrder> Order(params string[] commands)
    {
        Array.ForEach(commands, command => _lost.SetUp(command));
        var saved = await new MachineSurvey(_lost.Machine).Read([], default);
        foreach (var program in saved.Programs)
        {
            _new.Write(ProgramStore.PathOf(program.Digest), _lost.Files.Read(program.Place.Path)!);
        }

        var agent = new string('a', 64);
        _new.Write(ProgramStore.PathOf(agent), "agent");
        return new RebuildOrder("prod", "c0", "first", saved, agent);
    }

    private Task Place(RebuildOrder order) => Rebuild.Place(order, _progress.Add, default);

    private async Task Refused(string name, RebuildOrder order)
    {
        var before = _new.Test.Tree("/");
        await Findings.Refusal(name, () => Place(order));
        Assert.Equal(before, _new.Test.Tree("/"));
    }

    private sealed class WithoutRegistry : IContainers
    {
        public Task PullIfMissing(string reference, CancellationToken ct) => throw new HostException("no login");

        public Task<string> Import(Stream archive, CancellationToken ct) => throw new NotSupportedException();

        public Task<bool> Has(StoredImage image, CancellationToken ct) => throw new NotSupportedException();

        public Task Pin(string reference, CancellationToken ct) => throw new NotSupportedException();

        public Task Remove(string reference, CancellationToken ct) => throw new NotSupportedException();

        public Task<string> Deprecations(CancellationToken ct) => Task.FromResult("");

        public Task RemoveAll(CancellationToken ct) => throw new NotSupportedException();
    }
}
