using System.Security.Cryptography;
using Daytwo.Agent.Machines;
using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Procedures.Joining;
using Daytwo.Agent.Procedures.Protocol;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Facts;
using Daytwo.AgentApi.Joining;
using Daytwo.AgentApi.Programs;
using Daytwo.AgentApi.Protocol;
using Daytwo.AgentApi.State;
using Daytwo.Bootstrap.Building;
using Daytwo.Bootstrap.Rendering;
using Daytwo.Bootstrap.Spec;
using Daytwo.Cloud.Notices;
using Daytwo.Crds;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Releases;

namespace Daytwo.Bootstrap.Joining;

/// <summary>Makes this machine a worker of a cluster, without anybody who logs in to it. It gets what other workers get.</summary>
/// <remarks>Guarantee: interrupted anywhere, the next call ends in the same state.</remarks>
/// <param name="client">Logged in with the token of the order.</param>
/// <param name="address">The machine's own address, by which the others reach it.</param>
/// <param name="program">The file of this program.</param>
public sealed class WorkerJoin(
    Machine machine, JoinOrder order, KubernetesClient client, string address, string program, Action<string> progress)
{
    /// <exception cref="BootstrapException">The machine is not fit, or the cluster is not described.</exception>
    /// <exception cref="HostException">A program cannot be had, or a certificate was refused.</exception>
    public async Task Run(CancellationToken ct)
    {
        var self = new MachineSpec { Name = order.Name, Address = address };
        var spec = Joined(await Cluster(ct), self);
        await using var session = await HostSession.Here(order.Name, machine, ct);
        var facts = await session.Ask(Verbs.Facts, Nothing.Value, ct);
        if (Preflight.Of(spec, self, facts) is { Count: > 0 } problems)
        {
            throw new BootstrapException(string.Join('\n', problems));
        }

        if (order.Spot)
        {
            machine.Files.Write(JoinOrder.SpotFile, OwnNotices.Usual.AbsoluteUri + "\n", MachineFiles.Private);
        }

        // The profile first, which says where releases come from.
        var profile = Render(spec, facts, ClusterRendering.NoDigests).Of(self).Files.Single(file => file.Path == HostProfile.Path);
        await session.Ask(Verbs.Apply, new ApplyOrder(new HostState(order.Name) { Files = [profile] }, []), ct);
        var state = WithKubeletLast(Render(spec, facts, await Programs(session, spec, ct)).Of(self));

        var signatures = new ApiSignatures(client, Kinds.Signer, order.Name, machine.Time);
        var requests = await session.Ask(Verbs.RequestCertificates, state, ct);
        progress($"ask for {requests.Length} certificates");
        var issued = await Task.WhenAll(requests.Select(async request => (request.Path, Certificate: await signatures.Get(request, ct))));
        await session.Ask(
            Verbs.Apply, new ApplyOrder(state, issued.ToDictionary(one => one.Path, one => one.Certificate)), ct, progress);
    }

    /// <summary>Nobody repeats a join that was cut short. Its Node would get pods, and lack kube-proxy or the agent for good.</summary>
    private static HostState WithKubeletLast(HostState state) =>
        state with { Services = [.. state.Services.OrderBy(service => service.Name == "kubelet.service")] };

    private async Task<ClusterSpec> Cluster(CancellationToken ct) => await ClusterDescription.ReadWithLogin(
        client, (await client.Get(ConfigMap.Resource, JoinOrder.Namespace, JoinOrder.Cluster, ct)).Required(), ct);

    /// <summary>The spec as if this machine were its only worker: the agent adds the routes to the others.</summary>
    private ClusterSpec Joined(ClusterSpec spec, MachineSpec self)
    {
        var kubelet = new Dictionary<string, string>(spec.Flags.GetValueOrDefault("kubelet") ?? new Dictionary<string, string>());
        foreach (var (flag, value) in order.Kubelet)
        {
            kubelet[flag] = value;
        }

        if (order.Taints.Count > 0)
        {
            kubelet["register-with-taints"] = string.Join(',', order.Taints);
        }

        // The spec of an adopted cluster names whatever release its machines ran.
        var containerd = order.Containerd ?? spec.Versions.Containerd;
        if (ContainerdReleases.IsTooOld(containerd))
        {
            containerd = ContainerdReleases.Default;
        }

        return spec with
        {
            Workers = [self],
            Versions = spec.Versions with { Kubernetes = order.Kubernetes, Containerd = containerd },
            Flags = new Dictionary<string, IReadOnlyDictionary<string, string>>(spec.Flags) { ["kubelet"] = kubelet },
        };
    }

    private ClusterRendering Render(ClusterSpec spec, HostFacts facts, IReadOnlyDictionary<string, string> programs)
    {
        var profile = new HostProfile(spec.Name, order.Name, facts.MachineId, []) { Pods = order.PodRange };
        return new ClusterRendering(
            spec,
            new Dictionary<string, HostFacts> { [order.Name] = facts with { Profile = profile } },
            programs,
            new Dictionary<Authority, string> { [Authority.Cluster] = order.Authority });
    }

    /// <returns>The digests of the programs, which the machine has then.</returns>
    private async Task<IReadOnlyDictionary<string, string>> Programs(HostSession session, ClusterSpec spec, CancellationToken ct)
    {
        var digests = new Dictionary<string, string>(ClusterRendering.NoDigests);
        var wanted = new Dictionary<string, string>
        {
            ["containerd"] = spec.Versions.Containerd,
            ["kubelet"] = spec.Versions.Kubernetes,
        };
        if (spec.Network.Proxy == ServiceProxy.KubeProxy)
        {
            wanted[KubeProxy.Program] = spec.Versions.Kubernetes;
        }

        foreach (var (name, version) in wanted)
        {
            var fetched = await session.Ask(Verbs.FetchPrograms, new ReleasedProgram(name, version) { New = true }, ct, progress);
            foreach (var found in fetched)
            {
                digests[found.Name] = found.Digest;
            }
        }

        await using var own = File.OpenRead(program);
        var digest = Convert.ToHexStringLower(await SHA256.HashDataAsync(own, ct));
        if ((await session.Ask(Verbs.MissingPrograms, [digest], ct)).Length > 0)
        {
            own.Position = 0;
            await session.Ask(Verbs.StoreProgram, digest, ct, attachment: own);
        }

        digests["daytwo"] = digest;
        return digests;
    }
}
