using System.Diagnostics.CodeAnalysis;
using System.Formats.Tar;
using System.IO.Compression;
using System.Reflection;
using System.Runtime.InteropServices;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using Daytwo.Agent.Machines;
using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Machines.Units;
using Daytwo.Agent.Procedures.Sandboxing;
using Daytwo.AgentApi.Facts;
using Daytwo.Releases;

namespace Daytwo.Unit.Tests.Agent.Tasks;

/// <summary>A controller in a folder, with a mirror of releases. Its sandbox starts nothing: the test answers for each job.</summary>
internal sealed class DrillMachine : IDisposable
{
    public DrillMachine(string etcd = "3.6.16", bool hasServerInPod = false)
    {
        var services = DispatchProxy.Create<IServices, JobServices>();
        (((JobServices)services).Real, ((JobServices)services).RunJob) = (Test.Services, RunJob);
        Machine = Test.Machine with { Services = services, OwnProgram = "/opt/daytwo" };
        Test.Write("/proc/meminfo", "MemTotal: 8000000 kB\nMemAvailable:    4096000 kB\n");
        HostComponent[] components =
        [
            InUnit(10, "etcd", etcd, "--data-dir=/var/lib/etcd"),
            hasServerInPod ? ServerInPod() : InUnit(11, "kube-apiserver", "1.35.4"),
            InUnit(12, "kube-controller-manager", "1.35.4"),
            InUnit(13, "kube-scheduler", "1.35.4"),
        ];
        Test.Write(HostProfile.Path, new HostProfile("prod", "c0", "id of c0", components) { Adopted = true, Mirror = "/mirror" }.ToJson());
    }

    public TestMachine Test { get; } = new();

    public Machine Machine { get; }

    /// <summary>The order of each job that has run, by the job's name.</summary>
    public Dictionary<string, string> Orders { get; } = [];

    public Dictionary<string, string> Results { get; } = new()
    {
        [Sandbox.DownloadJob] = """{"size": 1000}""",
        [Sandbox.DrillJob] = """{"revision": 4711, "keys": 815, "secrets": "42 Secrets"}""",
        [Sandbox.RehearsalJob] = """{"objects": 77}""",
    };

    /// <summary>Called while a job runs.</summary>
    public Func<JobFolder, Task> During { get; set; } = _ => Task.CompletedTask;

    public static string DigestOf(string content) => Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(content)));

    /// <summary>Puts a release into the mirror. Each file has its name and the release as its content.</summary>
    public void Publish(string program, string version, params string[] archived)
    {
        var release = OfficialRelease.Of(program, version, RuntimeInformation.OSArchitecture)!;
        var content = release.Entries is { } paths
            ? Archive(archived.Select(name => (paths[name], $"{name} {version}")))
            : Encoding.UTF8.GetBytes($"{program} {version}");
        Test.Write(release.Checksums.In("/mirror"), Convert.ToHexStringLower(SHA256.HashData(content)));
        File.WriteAllBytes(Test.Files.Locate(release.Address.In("/mirror")), content);
    }

    public void Dispose() => Test.Dispose();

    private static byte[] Archive(IEnumerable<(string Path, string Text)> files)
    {
        using var archive = new MemoryStream();
        using (var gzip = new GZipStream(archive, CompressionLevel.Fastest))
        using (var tar = new TarWriter(gzip))
        {
            foreach (var (path, text) in files)
            {
                using var content = new MemoryStream(Encoding.UTF8.GetBytes(text));
                tar.WriteEntry(new UstarTarEntry(TarEntryType.RegularFile, path) { DataStream = content });
            }
        }

        return archive.ToArray();
    }

    private HostComponent InUnit(int id, string program, string version, params string[] flags)
    {
        var (file, unit) = ("/opt/" + program, program + ".service");
        Test.Write(file, $"#!/bin/sh\necho {version}\n");
        File.SetUnixFileMode(Test.Files.Locate(file), MachineFiles.Executable);
        Test.Services.Starts[unit] = string.Join(' ', [file, .. flags]);
        Test.Write("/etc/systemd/system/" + unit, $"[Service]\nExecStart={Test.Services.Starts[unit]}\n");
        Test.Run(id, unit, [file, .. flags]);
        return new HostComponent(program, unit, []);
    }

    private HostComponent ServerInPod()
    {
        Test.Run(100, "kubelet.service", "/usr/bin/kubelet", "--pod-manifest-path=/manifests");
        Test.Write("/manifests/kube-apiserver.yaml", """
            kind: Pod
            metadata: {name: kube-apiserver, namespace: kube-system}
            spec:
              hostNetwork: true
              containers: [{name: kube-apiserver, image: "registry.k8s.io/kube-apiserver:v1.35.4", command: [kube-apiserver]}]
            """);
        Test.Run(11, $"/kubepods.slice/kubepods-pod{new string('a', 32)}.slice/cri-containerd-1.scope", 0, "kube-apiserver");
        return new HostComponent("kube-apiserver", ComponentNames.OfPod("kube-apiserver"), []);
    }

    private async Task RunJob(string place)
    {
        var (folder, job) = (new JobFolder(place), Path.GetFileName(place));
        Orders[job] = await File.ReadAllTextAsync(folder.Order);
        await During(folder);
        var answer = new SandboxAnswer { Result = Results[job] };
        await File.WriteAllTextAsync(folder.Answer, JsonSerializer.Serialize(answer, SandboxJson.Default.SandboxAnswer));
    }

    [SuppressMessage("Performance", "CA1852", Justification = "DispatchProxy derives from it")]
    public class JobServices : DispatchProxy
    {
        public IServices? Real { get; set; }

        public Func<string, Task>? RunJob { get; set; }

        protected override object? Invoke(MethodInfo? targetMethod, object?[]? args) =>
            args is [_, ServiceStart start, ..] ? RunJob!(start.Words[^1]) : targetMethod!.Invoke(Real, args);
    }
}
