using System.Text;
using System.Text.RegularExpressions;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Joining;
using Daytwo.Bootstrap;
using Daytwo.Bootstrap.Joining;
using Daytwo.Cloud;
using Daytwo.Cloud.Catalog;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Configuration;
using Daytwo.Kubernetes.Credentials;
using Daytwo.Kubernetes.Results;
using Daytwo.Kubernetes.Transport;
using Daytwo.Simulation.Machines;
using Daytwo.Simulation.Scheduling;

namespace Daytwo.Simulation.Cloud;

/// <summary>Gives each running instance a machine, which joins with the real code, as its user data says.</summary>
internal sealed partial class Instances(World world)
{
    private const string Program = "/usr/local/bin/daytwo";

    private readonly Dictionary<string, int> _reboots = [];

    public async Task Follow()
    {
        while (true)
        {
            foreach (var instance in world.Ec2.Model.Instances)
            {
                Follow(instance, world.Computers.FirstOrDefault(one => one.Instance == instance.Id));
            }

            await Process.Current.Sleep(1);
        }
    }

    [GeneratedRegex(@"(?<=echo )\S+(?= \| base64 -d > join.json)")]
    private static partial Regex Order();

    /// <summary>As 'daytwo agent join' does. cloud-init runs it at the first boot only.</summary>
    private static async Task Join(Process process, JoinOrder order)
    {
        var computer = process.Computer!;
        computer.Disk.Install(Program, DownloadSite.Binary("daytwo", "0.1.0"));
        var connection = new ClusterConnection
        {
            Servers = [new Uri(order.Server)],
            CertificateAuthority = PemSource.Text("the order to join", Encoding.ASCII.GetBytes(order.Authority)),
            Credentials = new StaticToken(order.Token),
        };
        for (var end = process.World.Scheduler.Now + TimeSpan.FromMinutes(15); process.World.Scheduler.Now < end; await process.Sleep(5))
        {
            using var transport = new HttpApiTransport(connection, process);
            var join = new WorkerJoin(
                computer.AsSeenBy(process), order, new KubernetesClient(transport), computer.Address, computer.Disk.Root + Program, Log);
            try
            {
                await join.Run(CancellationToken.None);
                return;
            }
            catch (Exception e) when (e is HostException or BootstrapException or ApiErrorException or ApiUnreachableException)
            {
                Log(e.Message);
            }
        }

        void Log(string line) => process.World.Journal.Detail(process, line);
    }

    private void Follow(Instance instance, Computer? computer)
    {
        if (computer is null && instance.State == InstanceState.Running)
        {
            Start(instance);
        }
        else if (computer is { Service: not Service.Retired } && instance.State is not (InstanceState.Pending or InstanceState.Running))
        {
            computer.Service = Service.Retired;
            computer.PowerOff();
        }
        else if (computer is { IsOn: true } && world.Ec2.Model.Reboots(instance.Id) > _reboots.GetValueOrDefault(instance.Id))
        {
            _reboots[instance.Id] = world.Ec2.Model.Reboots(instance.Id);
            computer.Reboot(Process.Current);
        }
    }

    private void Start(Instance instance)
    {
        var encoded = Order().Match(world.Ec2.Model.UserData(instance.Id)).Value;
        var order = JoinOrder.Read(Encoding.UTF8.GetString(Convert.FromBase64String(encoded)));
        world.Safety.Launched(order.Name);
        var computer = new Computer(world, order.Name, instance.PrivateAddress!, Role.Worker)
        {
            Instance = instance.Id,
            Cores = InstanceCatalog.Types[instance.Type].Cpus,
            Service = Service.Joining,
        };
        world.Add(computer);
        computer.PowerOn();
        var process = computer.Spawn("cloud-init", isDaytwo: true);
        process.Start(async () =>
        {
            await process.Sleep(world.Chance.Next(10, 40));
            await Join(process, order);
        });
    }
}
