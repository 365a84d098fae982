using Daytwo.Agent.Machines;
using Daytwo.Agent.Machines.Components;
using Daytwo.Agent.Machines.Kubeadm;
using Daytwo.Agent.Machines.Pods;
using Daytwo.Agent.Machines.Processes;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Kubeadm;
using Daytwo.Releases;

namespace Daytwo.Agent.Procedures.Kubeadm;

/// <summary>Finds what would stop or spoil an upgrade by kubeadm. It fetches packages and images, and changes nothing that runs.</summary>
internal sealed class KubeadmChecks(Machine machine)
{
    private PodManifest[] Manifests => [.. ClusterProcesses.Manifests(machine.Files)?.All ?? []];

    /// <exception cref="HostException">It is no release.</exception>
    public static Version Parse(string release) => release is ['v', .. var numbers] && Version.TryParse(numbers, out var parsed)
        ? parsed
        : throw new HostException($"'{release}' is not a release: write it in full, such as v1.36.3");

    /// <summary>What needs no download.</summary>
    public async Task<IReadOnlyList<string>> OfAnyRelease(CancellationToken ct) =>
        KubeadmInstall.Describe(machine.Files) is null ? [] : [.. (await OfSettings(ct)).Select(finding => finding.Message)];

    /// <param name="releases">In the order in which the machine gets them.</param>
    public async Task<KubeadmFinding[]> Of(string[] releases, CancellationToken ct)
    {
        var findings = await OfSettings(ct);
        foreach (var release in releases)
        {
            var isNext = release == releases[0];
            await Note(findings, $"Packages/{release}", async () =>
            {
                var archive = await OpenArchive(Parse(release), ct);
                if (isNext)
                {
                    archive.RequireOneStep();
                    await archive.Download(KubeadmInstall.Installed(machine.Files).Keys, ct);
                }
            });
            await Note(findings, $"Images/{release}", async () => await PullImages(await KubeadmConfiguration.Read(machine, ct), Parse(release), ct));
        }

        return [.. findings];
    }

    /// <inheritdoc cref="KubernetesArchive.Open"/>
    public async Task<KubernetesArchive> OpenArchive(Version release, CancellationToken ct)
    {
        if (KubeadmInstall.Objection("kubelet", machine.Files) is not null || machine.Packages is not { } apt)
        {
            throw new HostException("apt has not installed kubeadm and kubelet on this machine, so Daytwo cannot upgrade it");
        }

        await apt.AwaitUnit(ct);
        return await KubernetesArchive.Open(apt, machine.Files, release, ct);
    }

    /// <summary>Images that are there stay, so a machine without a registry can have them imported.</summary>
    /// <exception cref="HostException">One cannot be had.</exception>
    public async Task PullImages(KubeadmConfiguration configuration, Version release, CancellationToken ct)
    {
        var running = (await machine.ReadProcesses(ct)).InContainers;
        var needed = Manifests.Select(manifest => manifest.Program).Concat(running.Intersect(["kube-proxy"])).ToArray();
        var images = (await configuration.Images(release, ct)).Where(image => needed.Contains(image.Split('/')[^1].Split(':')[0]));
        try
        {
            foreach (var image in images)
            {
                await machine.Containers.PullIfMissing(image, ct);
            }
        }
        catch (HostException)
        {
            // ctr knows neither CRI-O nor the logins in containerd's configuration.
            await configuration.PullImages(release, ct);
        }
    }

    private static async Task Note(List<KubeadmFinding> findings, string name, Func<Task> check)
    {
        try
        {
            await check();
        }
        catch (HostException e)
        {
            findings.Add(new KubeadmFinding(name, e.Message.TrimEnd('.')));
        }
    }

    private async Task<List<KubeadmFinding>> OfSettings(CancellationToken ct) => [.. await OfManifests(ct), .. await OfKubelet(ct)];

    private async Task<List<KubeadmFinding>> OfKubelet(CancellationToken ct)
    {
        var findings = new List<KubeadmFinding>();
        var isInUse = ClusterProcesses.FlagsOf("kubelet", machine.Files)?.GetValueOrDefault("config") == KubeadmInstall.KubeletConfiguration;
        if (isInUse && machine.Files.Read(KubeadmInstall.KubeletConfiguration) is { } own)
        {
            await Note(findings, "Configuration/kubelet", async () =>
            {
                var shared = (await KubeletLogin.ReadConfigMap(machine, "kube-system", "kubelet-config", ct)).GetValueOrDefault("kubelet", "");
                findings.AddRange(DroppedKubeletSettings.Of(own, shared, new KubeadmPatches(machine.Files).OfKubelet));
            });
        }

        return findings;
    }

    private async Task<List<KubeadmFinding>> OfManifests(CancellationToken ct)
    {
        var findings = new List<KubeadmFinding>();
        if (ClusterProcesses.Manifests(machine.Files) is not { } folder || !folder.All.Any())
        {
            return findings;
        }

        findings.AddRange(folder.All.SelectMany(one => ManifestFaults.Of(one, folder), (one, fault) => new KubeadmFinding($"Manifest/{one.Program}", fault)));
        await Note(findings, "Configuration/kubeadm", async () =>
        {
            var configuration = await KubeadmConfiguration.Read(machine, ct);
            var (written, dropped) = (await configuration.Manifests(ct), new DroppedSettings(configuration.ApiVersion));
            var rewritten = folder.All.Where(one => one.Program != ComponentPrograms.Etcd || !configuration.HasExternalEtcd);
            findings.AddRange(rewritten.SelectMany(one => dropped.Of(one, written.FirstOrDefault(next => next.Program == one.Program))));
        });
        return findings;
    }
}
