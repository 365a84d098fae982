using System.Security.Cryptography;
using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Machines.Kubeadm;
using Daytwo.Agent.Machines.Packages;
using Daytwo.Agent.Procedures.Rebuilding;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Rebuilding;
using Daytwo.Unit.Tests.Machines.Pods;
using Daytwo.Unit.Tests.Machines.Support;

namespace Daytwo.Unit.Tests.Machines.Rebuilding;

public sealed class MachineSurveyTests : IDisposable
{
    private const string Units = "/etc/systemd/system/", Own = MachineFiles.Own;

    private readonly HandBuiltMachine _machine = new();

    public MachineSurveyTests() => _machine.Programs.Answer = _ => (0, "1.2.3", "");

    public void Dispose() => _machine.Dispose();

    [Theory]
    [InlineData("kubelet --config-dir=/opt/d", "/opt/d/a", true), InlineData("kubelet --root-dir=/opt/d", "/opt/d/a", false)]
    [InlineData("haproxy -f /opt/d", "/opt/d/a", true), InlineData("kube-apiserver --audit-log-path=/opt/audit", "/opt/audit", false)]
    [InlineData("containerd", "/etc/containerd/a", true), InlineData("containerd", "/etc/cni/net.d/a", true)]
    [InlineData("kubelet", "/etc/containerd/a", false), InlineData("kubelet", "/etc/kubernetes/patches/a", true)]
    [InlineData("kube-apiserver --encryption-provider-config=/opt/keys", "/opt/keys.retired", true)]
    [InlineData("kubelet", Units + "kubelet.service.d/own.conf", true)]
    [InlineData("kubelet", Units + "kubelet.service.d/daytwo-unfinished-restore.conf", false)]
    [InlineData("kubelet", Own + "authorities/a", true), InlineData("kubelet", Own + "rotations/a", true)]
    [InlineData("kubelet", Own + "agent.pem", true), InlineData("kubelet", Own + "sealing.pem", false)]
    [InlineData("kubelet", Units + OwnNames.AgentUnit, true), InlineData("kubelet", "/further/a", true)]
    public async Task Copy_has_what_a_service_needs_and_no_more(string command, string path, bool isSaved)
    {
        _machine.SetUp(command);
        _machine.Write(path);

        Assert.Equal(isSaved, Paths(await Survey()).Contains(path));
    }

    [Theory]
    [InlineData("", "/a.txt"), InlineData("WorkingDirectory=/one\nWorkingDirectory=-/two", "/two/a.txt")]
    public async Task Flags_of_the_running_program_count_from_its_working_folder(string settings, string expected)
    {
        string[] places = ["/a.txt", "/one/a.txt", "/two/a.txt"];
        _machine.SetUp("kubelet", settings: settings);
        _machine.Test.Run(10, "kubelet.service", "/opt/bin/kubelet", "--computed=a.txt");
        Array.ForEach(places, path => _machine.Write(path));

        Assert.Equal([expected], Paths(await Survey()).Intersect(places));
    }

    [Fact]
    public async Task Keys_that_no_flag_names_are_saved_and_own_files_bring_nothing_along()
    {
        _machine.SetUp("kube-apiserver --client-ca-file=/pki/ca.crt");
        _machine.SetUp("kubelet");
        _machine.WriteAuthority("/pki/ca");
        _machine.Issue("/var/lib/kubelet/pki/kubelet");
        _machine.Write(Units + OwnNames.AgentUnit, "Documentation=/unneeded");
        _machine.Write("/unneeded");

        var paths = Paths(await Survey());

        Assert.Superset(new HashSet<string> { "/pki/ca.key", "/var/lib/kubelet/pki/kubelet.crt" }, paths);
        Assert.DoesNotContain("/unneeded", paths);
    }

    [Theory]
    [InlineData("etcd --data-dir=/data", "etcdutl", "etcd@v1.2.3 etcdutl@v1.2.3?"), InlineData("haproxy", "ctr", "haproxy@")]
    [InlineData("etcd --data-dir=/data", "etcdctl", "etcd@v1.2.3 etcdctl@v1.2.3?")]
    [InlineData("kube-apiserver", "kubectl", "kube-apiserver@v1.2.3 kubectl@v1.2.3?")]
    [InlineData("kubelet --helper=/opt/bin/tool", "tool", "kubelet@v1.2.3 tool@"), InlineData("kubelet", "runc", "kubelet@v1.2.3")]
    [InlineData("containerd", "containerd-shim-runc-v2", "containerd@v1.2.3 containerd-shim-runc-v2@v1.2.3")]
    [InlineData("containerd", "runc", "containerd@v1.2.3 runc@?"), InlineData("containerd", "ctr", "containerd@v1.2.3 ctr@v1.2.3?")]
    public async Task Programs_are_noted_with_release_digest_and_whether_they_are_needed(string command, string beside, string expected)
    {
        _machine.SetUp(command);
        _machine.Write("/proc/10/environ", "PATH=/opt/bin");
        _machine.Install("/opt/bin/" + beside);

        var saved = await Survey();

        Assert.Equal(expected, string.Join(' ', saved.Programs.Select(one => $"{one.Name}@{one.Version}{(one.IsOptional ? "?" : "")}")));
        Assert.All(saved.Programs, one => Assert.Equal(
            Convert.ToHexStringLower(SHA256.HashData(File.ReadAllBytes(_machine.Files.Locate(one.Place.Path)))), one.Digest));
        Assert.Equal((beside.StartsWith("etcd", StringComparison.Ordinal) ? "/data" : null, null), (saved.DataFolder, saved.Pods));
    }

    [Fact]
    public async Task Stopped_service_counts_and_a_disabled_one_does_not()
    {
        _machine.SetUp("kubelet");
        _machine.SetUp("etcd --data-dir=/data", runs: false);
        _machine.SetUp("kube-proxy", runs: false);
        await _machine.Test.Services.Disable("kube-proxy.service", default);

        var saved = await Survey();

        Assert.Equal(["etcd", "kubelet"], saved.Programs.Select(program => program.Name));
        Assert.Equal("/data", saved.DataFolder);
    }

    [Theory]
    [InlineData("kubelet"), InlineData("/gone/kubelet")]
    public async Task Service_whose_binary_is_unknown_stops_the_survey(string word)
    {
        _machine.Test.Run(10, "kubelet.service", word);

        await Findings.Refusal("kubelet", Survey);
    }

    [Fact]
    public async Task Machine_of_kubeadm_keeps_its_packages_and_its_pods()
    {
        _machine.SetUpEtcdPod();
        _machine.SetUp("containerd");
        _machine.Write(KubeadmInstall.KubeletFlags);
        _machine.Write(
            DpkgDatabase.Status,
            string.Concat(KubeadmInstall.Packages.Reverse()
                .Select(name => $"Package: {name}\nStatus: hold ok installed\nVersion: 1.35.4-1\n\n")));
        Array.ForEach(["/usr/bin/kubeadm", "/usr/bin/kubelet"], _machine.Install);
        _machine.Files.Link("/opt/bin/kubelet", "../../usr/bin/kubelet");

        var saved = await Survey();

        Assert.Equal(
            [("containerd", "v1.2.3", null), ("kubeadm", "v1.35.4", "1.35.4-1"), ("kubelet", "v1.35.4", "1.35.4-1")],
            saved.Programs.Select(program => (program.Name, program.Version, program.Package)));
        Assert.Equal([new SavedPod("etcd", KubeadmMachine.Manifests + "/etcd.yaml", "registry.k8s.io/etcd:v1.35.4")], saved.Pods!);
    }

    [Fact]
    public async Task Enabled_units_among_the_files_come_with_their_links_drop_ins_and_programs()
    {
        _machine.SetUp("kubelet");
        _machine.Install("/usr/sbin/nginx");
        _machine.Write("/further/list", $"{Units}nginx.service {Units}script.service {Units}a.timer {Units}idle.service");
        _machine.Write("/opt/script", "#!/bin/sh");
        _machine.Write(Units + "nginx.service", "ExecStart=/usr/sbin/nginx");
        _machine.Write(Units + "script.service", "ExecStart=/opt/script");
        string[] empty = ["nginx.service.d/a.conf", "a.timer", "idle.service", "foreign.service", OwnNames.AgentUnit];
        string[] links = ["a.wants/kubelet.service", "a.wants/nginx.service", "a.wants/a.timer", "a.wants/" + OwnNames.AgentUnit];
        string[] more = ["b.requires/script.service", "b.requires/nginx.service"], unneeded = ["a.wants/foreign.service", "c/idle.service"];
        Array.ForEach(empty, name => _machine.Write(Units + name));
        Array.ForEach([.. links, .. more, .. unneeded], link => _machine.Files.Link(Units + link, "../" + Path.GetFileName(link)));

        var saved = await Survey();

        Assert.Equal(["nginx.service", "script.service"], saved.OtherUnits);
        Assert.Equal(["kubelet", "nginx"], saved.Programs.Select(program => program.Name));
        Assert.Equal([.. links, .. more], links.Concat(more).Concat(unneeded).Where(link => Paths(saved).Contains(Units + link)));
        Assert.Contains(Units + empty[0], Paths(saved));
    }

    [Fact]
    public async Task Names_addresses_and_accounts_that_the_files_depend_on_are_saved()
    {
        string[] own = ["10.0.0.2", "10.0.0.1", "10.0.0.3", "127.0.0.1"];
        _machine.SetUp("kubelet --ips=10.0.0.2,10.0.0.1,10.0.0.9,127.0.0.1", settings: "User=node\nSupplementaryGroups=a b");
        _machine.Write("/proc/net/fib_trie", string.Concat(own.Select(address => $"|-- {address}\n /32 host LOCAL\n")));
        _machine.Write("/etc/hosts", " 10.0.0.9 api \n\n");
        _machine.Write("/etc/passwd", "node:x:900:0::/:\nother:x:901:0::/:");
        _machine.Write("/etc/group", "a:x:800:\nb:x:801:\nc:x:802:");

        var saved = await Survey();

        Assert.Equal(["10.0.0.1", "10.0.0.2"], saved.Addresses);
        Assert.Equal(["10.0.0.9 api"], saved.Hosts);
        Assert.Equal(["a", "b", "node"], saved.Accounts.Select(account => account.Name));
    }

    private static HashSet<string> Paths(SavedMachine saved) => [.. saved.Files.Select(file => file.Path)];

    private Task<SavedMachine> Survey() => new MachineSurvey(_machine.Machine).Read(["/further"], default);
}
