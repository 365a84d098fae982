using System.Net;
using Daytwo.Bootstrap.Spec;
using Daytwo.Lab.Machines;
using Daytwo.Lab.Networks;
using Daytwo.LocalCloud;
using Daytwo.LocalCloud.Http;
using Daytwo.Waiting;
using Microsoft.Extensions.Logging;

namespace Daytwo.Lab.Setup;

/// <summary>
/// EC2 of a lab: a process that speaks its API inside the lab's network, and whose instances are machines like the others. NodePools work
/// there as they do on AWS.
/// </summary>
public static class LabCloud
{
    public const string PoolFile = "nodepool.yaml";

    /// <summary>In the folder of a lab; the argument by which its process is found.</summary>
    private const string Marker = "cloud";

    private const int Port = 7080;
    private const string Region = "lab";

    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(100);

    private static readonly LocalSubnet[] Subnets =
    [
        new("subnet-a", "lab-a", IPNetwork.Parse("10.240.0.128/26")),
        new("subnet-b", "lab-b", IPNetwork.Parse("10.240.0.192/26")),
    ];

    /// <summary>Starts the process unless it runs.</summary>
    /// <param name="shared">The folder whose files all machines see.</param>
    public static async Task Start(LabPlace place, string program, string shared, CancellationToken ct)
    {
        var marker = place.File(Marker);
        if (!Detached.Find(marker).Any())
        {
            await File.WriteAllTextAsync(marker, shared, ct);
            Detached.Start(place.File("cloud.log"), "nsenter", ["--net=/run/netns/" + place.Network, program, "lab", "cloud", marker]);
        }
    }

    /// <summary>Ends the process, which removes its machines.</summary>
    public static async Task Stop(LabPlace place, TimeProvider time, CancellationToken ct)
    {
        Detached.Terminate(place.File(Marker));
        await new Poll(time, PollInterval).Until(() => !Detached.Find(place.File(Marker)).Any(), ct);
    }

    /// <summary>Serves the lab whose marker file it is, from within its network, until it is cancelled.</summary>
    public static async Task Serve(string marker, TimeProvider time, ILoggerFactory loggers, CancellationToken ct)
    {
        var place = new LabPlace(Path.GetFileName(Path.GetDirectoryName(marker))!);
        var model = new Ec2Model(Subnets, time);
        var room = new LabInstances(place, await File.ReadAllTextAsync(marker, ct), model, time);
        await room.RemoveAll(ct);
        var address = new IPEndPoint(IPAddress.Parse(LabNetwork.Gateway), Port);
        await using var endpoint = new Ec2Endpoint(address, model, time, loggers, room);
        await endpoint.Start(ct);
        await Task.Delay(Timeout.InfiniteTimeSpan, time, ct);
    }

    /// <summary>A pool to try.</summary>
    public static string Pool(ClusterSpec spec) =>
        $$"""
        apiVersion: daytwo.dev/v1alpha1
        kind: NodePool
        metadata: {name: {{spec.Name}}}
        spec:
          max: 3
          idleTimeout: 1m
          instances: {types: [m7i.large]}
          ec2:
            region: {{Region}}
            endpoint: http://{{LabNetwork.Gateway}}:{{Port}}
            interruptionQueue: http://{{LabNetwork.Gateway}}:{{Port}}/notices
            credentialsSecret: {name: ec2-credentials}
            subnets: [{{string.Join(", ", Subnets.Select(subnet => subnet.Id))}}]
            image: ami-lab

        """;
}
