using Daytwo.Agent.Procedures.Protocol;
using Daytwo.Bootstrap.Provisioning;
using Daytwo.Bootstrap.Spec;
using Daytwo.Cli.CommandLine;
using Daytwo.Cloud.Aws;
using Daytwo.Cloud.Catalog;
using Daytwo.Cloud.Ec2;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Releases;

namespace Daytwo.Cli.Clusters;

/// <summary>The machines of a cluster that are made on EC2, as the section <c>ec2</c> of its spec says.</summary>
internal sealed class Ec2Machines : IDisposable
{
    private readonly Surroundings _around;
    private readonly ClusterSpec _spec;
    private readonly Ec2Cloud _cloud;
    private readonly InstanceCreation _creation;
    private readonly InstanceRemoval _removal;

    private Ec2Machines(Surroundings around, ClusterSpec spec, Ec2Spec ec2)
    {
        (_around, _spec) = (around, spec);
        _cloud = new Ec2Cloud(new AwsSettings { Region = ec2.Region, Endpoint = ec2.Endpoint is { } endpoint ? new Uri(endpoint) : null });
        var progress = ClusterCommand.Progress(around);
        _creation = new InstanceCreation(spec, _cloud, _cloud.Network, around.Time, progress);
        _removal = new InstanceRemoval(spec, _cloud, _cloud.Network, around.Time, progress);
    }

    /// <returns>Null for machines that exist without EC2, which is never asked then.</returns>
    public static Ec2Machines? Of(Surroundings around, ClusterSpec spec) => spec.Ec2 is { } ec2 ? new Ec2Machines(around, spec, ec2) : null;

    /// <summary>What EC2 lacks; changes nothing.</summary>
    public Task<InstancePlan> Plan(CancellationToken ct) => _creation.Plan(ct);

    /// <summary>Makes what is missing, and returns when all machines answer ssh.</summary>
    public async Task Create(IMachines machines, CancellationToken ct)
    {
        RequireBuilds();
        var plan = await _creation.Run(ct);
        if (plan.Missing.Count > 0)
        {
            _around.Output.WriteLine(InstanceText.Started(plan));
        }

        var consoles = new ConsoleKeys(_spec, _cloud, _cloud.Network, _around.Time);
        await new FirstContact(_spec, Meet, _around.Time, ClusterCommand.Progress(_around)).Run(plan.Booting(_around.Time.GetUtcNow()), ct);

        async Task<HostSession> Meet(MachineSpec machine, CancellationToken cancelled)
        {
            await machines.Trust(machine, fingerprint => consoles.Require(machine, fingerprint, cancelled), cancelled);
            return await machines.Open(machine, cancelled);
        }
    }

    /// <summary>Notes how instances of the cluster's NodePools are found, which <see cref="Destroy"/> ends, too.</summary>
    public async Task NotePools(KubernetesClient client, CancellationToken ct) =>
        await _creation.NotePools((await client.Get(Namespace.Resource, null, "kube-system", ct)).Required().Metadata.Uid, ct);

    /// <summary>Lets the Nodes of workers say which instances they are.</summary>
    /// <param name="answering">The spec without the workers that are off, which may have no Node.</param>
    public async Task Identify(KubernetesClient client, ClusterSpec answering, CancellationToken ct) =>
        await InstanceNodes.Write(client, answering, await _removal.Find(ct), ct);

    /// <summary>Checks that the instances in EC2 are this cluster's, and that the credentials may terminate that of a machine.</summary>
    /// <returns>Whether the machine has an instance.</returns>
    public async Task<bool> CheckEnd(string machine, CancellationToken ct)
    {
        var instances = (await _removal.Find(ct)).Machines.Where(instance => ClusterInstances.NameOf(instance) == machine).ToArray();
        foreach (var instance in instances)
        {
            await _cloud.CheckTerminate(instance.Id, ct);
        }

        return instances.Length > 0;
    }

    /// <returns>The id of the instance that ended; null when there was none.</returns>
    public Task<string?> End(string machine, CancellationToken ct) => _removal.End(machine, ct);

    /// <param name="really">Whether to do it, instead of saying what would be done.</param>
    public async Task<int> Destroy(bool really, CancellationToken ct)
    {
        var found = await _removal.Find(ct);
        if (found.IsNothing)
        {
            _around.Output.WriteLine($"{_spec.Ec2!.Region} has nothing of '{_spec.Name}'");
            return ExitCode.Success;
        }

        InstanceText.Write(_around.Output, found, _spec.Ec2!.Region);
        if (!really)
        {
            _around.Output.WriteLine("would end all of it, with the data of the cluster; backups elsewhere stay. Add --yes to do it");
            return ExitCode.Success;
        }

        var left = await _removal.Run(ct);
        if (left.IsNothing)
        {
            _around.Output.WriteLine($"deleted: nothing of '{_spec.Name}' is left in {_spec.Ec2.Region}");
            return ExitCode.Success;
        }

        var names = left.All.Select(instance => $"{instance.Id} ({ClusterInstances.NameOf(instance)})")
            .Concat(left.Groups.Select(group => $"{group.Id} ({group.Name}), which something else uses"));
        throw new CliException($"this is left of '{_spec.Name}': {string.Join(", ", names)}; run the command again");
    }

    public void Dispose() => _cloud.Dispose();

    /// <summary>No instance starts that Daytwo could not run on.</summary>
    private void RequireBuilds()
    {
        var (builds, types) = (new DaytwoBuilds(ThisProgram.Published("machines need")), _spec.Ec2!.Types);
        foreach (var type in (string[])[types.Balancer, types.Controllers, types.Workers])
        {
            if (Architectures.Parse(InstanceCatalog.Types.GetValueOrDefault(type)?.Architecture) is { } architecture
                && !builds.Present.ContainsKey(architecture))
            {
                throw new CliException($"ec2.types: {type}: {builds.Missing(architecture)}");
            }
        }
    }
}
