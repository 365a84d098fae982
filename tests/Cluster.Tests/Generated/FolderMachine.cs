using System.Collections.Concurrent;
using System.Net;
using System.Text.Json;
using System.Text.Json.Nodes;
using Daytwo.Agent.Machines;
using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Procedures.Protocol;
using Daytwo.AgentApi.Protocol;
using Daytwo.HandBuilt.Labs;
using Daytwo.HandBuilt.Layout;
using static Daytwo.HandBuilt.Traits.Trait;

namespace Daytwo.Cluster.Tests.Generated;

/// <summary>A machine of a generated cluster in a folder, with a <c>/proc</c> that shows its services as running.</summary>
/// <param name="etcdRelease">Such as <c>3.6.16</c>.</param>
internal sealed class FolderMachine(Blueprint cluster, Server server, string root, string etcdRelease)
{
    private static readonly string[] CostlyQuestions = [Verbs.Describe.Name, CheckVerbs.CheckJob.Name, CheckVerbs.ProbeMachine.Name];

    private readonly ConcurrentDictionary<string, string> _answers = new();

    public Server Server => server;

    public MachineFiles Files { get; } = new(root);

    /// <summary>Each file with the time of its last change, except the data of etcd.</summary>
    public IEnumerable<string> Tree =>
        from file in new DirectoryInfo(root).EnumerateFiles("*", SearchOption.AllDirectories)
        where !server.Folders.Keys.Except([cluster.ProgramFolder])
            .Any(data => file.FullName.StartsWith(root + data, StringComparison.Ordinal))
        select $"{file.FullName} {file.LastWriteTimeUtc:O} {file.UnixFileMode}";

    /// <summary>The machine does not change, so its agent gets each costly question once, however many commands ask it.</summary>
    public async Task<HostSession> Connect(string name, CancellationToken ct)
    {
        var services = new FolderServices(server, Files);
        var machine = new Machine(Files, services, services, new TestContainers(), TimeProvider.System);
        var agent = await HostSession.Here(name, machine with { HasNetwork = true }, ct);
        return StandInAgent.Before(agent, async (verb, content) =>
        {
            if (!CostlyQuestions.Contains(verb))
            {
                return null;
            }

            var question = verb + content.GetRawText();
            if (!_answers.TryGetValue(question, out var answer))
            {
                var any = new Verb<JsonElement, JsonElement>(verb, StandInJson.Default.JsonElement, StandInJson.Default.JsonElement);
                _answers[question] = answer = (await agent.Ask(any, content, ct)).GetRawText();
            }

            return JsonNode.Parse(answer);
        });
    }

    public async Task Create()
    {
        WriteSystem();
        server.Services.ForEach(WriteProcess);
        foreach (var (path, file) in server.Files)
        {
            Write(path, file.Text, file.Mode);
        }

        foreach (var folder in server.Folders.Keys)
        {
            Directory.CreateDirectory(root + folder);
        }

        if (cluster.Has(BootstrappedKubelets) && cluster.Nodes.Contains(server))
        {
            WriteWhatKubeletRequested();
        }

        (await Shell.Run(["sh", "-e"], string.Join('\n', Programs().Concat(Groups())))).Required();
    }

    /// <summary>
    /// Scripts that print a version. A shell writes them: a file that this process has open for writing while it forks cannot be started.
    /// </summary>
    private IEnumerable<string> Programs()
    {
        var programs = new Dictionary<string, string>(server.Programs);
        string[] tools = ["/bin/sh", "/usr/sbin/runc", "/usr/sbin/nft", "/usr/sbin/iptables", "/usr/sbin/ip", "/usr/lib/cni/bridge"];
        Array.ForEach(tools, tool => programs[tool] = Path.GetFileName(tool));
        foreach (var (path, program) in programs)
        {
            yield return $"printf '#!/bin/sh\\necho {program} {VersionOf(program)}\\n' > '{Place(path)}'";
        }

        yield return "chmod 755 " + string.Join(' ', programs.Keys.Select(path => $"'{root}{path}'"));
        foreach (var (path, target) in server.Links)
        {
            yield return $"ln -s '{root}{target}' '{Place(path)}'";
        }
    }

    /// <summary>Only root reads with the rights of other users, and only root can give files to them.</summary>
    private IEnumerable<string> Groups() =>
        from file in server.Files
        where Environment.IsPrivilegedProcess && file.Value.Group != "root"
        group $"'{root}{file.Key}'" by file.Value.Group into paths
        select $"chgrp {Server.Users[paths.Key]} {string.Join(' ', paths)}";

    private string VersionOf(string program) => program switch
    {
        "etcd" or "etcdctl" or "etcdutl" => etcdRelease,
        ['k', ..] => Blueprint.Release,
        _ => "v2.1.4",
    };

    private void WriteSystem()
    {
        Write("/etc/hostname", server.HostName + "\n");
        Write("/proc/sys/kernel/hostname", server.HostName + "\n");
        Write("/etc/machine-id", $"id of {server.Name}\n");
        Write("/sys/fs/cgroup/cgroup.controllers", "cpu memory\n");
        Write("/etc/passwd", string.Concat(Server.Users.Select(user => $"{user.Key}:x:{user.Value}:{user.Value}::/:/bin/false\n")));
        Write("/etc/group", string.Concat(Server.Users.Select(user => $"{user.Key}:x:{user.Value}:\n")));
        var addresses = cluster.FurtherAddresses(server).Prepend(server.SshAddress);
        Write("/proc/net/fib_trie", string.Concat(addresses.Select(address => $"|-- {address}\n  /32 host LOCAL\n")));
        var routes = cluster.Nodes.Except([server])
            .Select(node => $"eth0\t{Hex(cluster.PodRangeOf(node))}\t{Hex(node.Address)}\t0003\t0\t0\t0\t00FFFFFF\t0\t0\t0\n");
        Write("/proc/net/route", "Iface\tDestination\tGateway\n" + string.Concat(routes));

        static string Hex(string range) => $"{BitConverter.ToUInt32(IPAddress.Parse(range.Split('/')[0]).GetAddressBytes()):X8}";
    }

    private void WriteProcess(Service service)
    {
        var (folder, id) = ($"/proc/{FolderServices.ProcessOf(server, service)}", Server.Users.GetValueOrDefault(service.User));
        Write(folder + "/cmdline", string.Join('\0', service.Words) + "\0");
        Write(folder + "/environ", string.Concat(service.Variables.Select(variable => $"{variable.Key}={variable.Value}\0")));
        Write(folder + "/cgroup", $"0::/system.slice/{service.Unit}\n");
        Write(folder + "/status", $"Name:\t{service.Program}\nUid:\t{id}\t{id}\t{id}\t{id}\nGid:\t{id}\t{id}\t{id}\t{id}\nGroups:\t\n");
    }

    private void WriteWhatKubeletRequested()
    {
        const string current = Certificates.Folder + "/kubelet-client-current.pem";
        var identity = new NodePrograms(cluster, server).Identity;
        var pair = cluster.Pki.Issue(Certificates.Folder + "/kubelet-login", identity, cluster.Pki.Kubernetes);
        Write(current, pair.Certificate + pair.Key, "600");
        var path = new Kubeconfigs(cluster).Write(server, "kubelet", new JsonObject
        {
            ["client-certificate"] = current,
            ["client-key"] = current,
        });
        Write(path, server.Files[path].Text, "600");
    }

    private void Write(string path, string text, string mode = "644")
    {
        File.WriteAllText(Place(path), text);
        File.SetUnixFileMode(root + path, (UnixFileMode)Convert.ToInt32(mode, 8));
    }

    /// <summary>Makes the folder for a file, and says where the file is on this host.</summary>
    private string Place(string path)
    {
        Directory.CreateDirectory(Path.GetDirectoryName(root + path)!);
        return root + path;
    }
}
