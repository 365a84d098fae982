using System.Net;
using Daytwo.Cloud;
using Daytwo.LocalCloud;
using Daytwo.LocalCloud.Faults;
using Daytwo.LocalCloud.Http;
using Daytwo.LocalCloud.Model;
using Daytwo.Simulation.Networking;
using Daytwo.Simulation.Scheduling;
using Microsoft.AspNetCore.Http.Features;

namespace Daytwo.Simulation.Cloud;

/// <summary>EC2, its prices and its queue of notices: the lab's model, which the real SDK reaches over the simulated network.</summary>
internal sealed class Ec2 : IServer, IFaults
{
    public const string Host = "ec2.example.com", Subnet = "subnet-a";

    private readonly Dictionary<string, IService> _services;
    private int _requests;

    public Ec2(World world)
    {
        Process = new Process(world, null, "ec2");
        Model = new Ec2Model([new LocalSubnet(Subnet, "eu-central-1a", IPNetwork.Parse("192.0.2.0/24"))], Process, this);
        _services = new()
        {
            [""] = new Ec2Actions(Model),
            ["AmazonSQS"] = new SqsActions(Model, Process),
            ["AWSPriceListService"] = new PriceActions(Model),
        };
    }

    public Process Process { get; }

    public Ec2Model Model { get; }

    public bool IsDown { get; set; }

    public bool IsFull { get; set; }

    /// <summary>An accident: every second request takes effect, and gets no answer. New instances are not listed at once.</summary>
    public bool LosesAnswers { get; set; }

    public IEnumerable<Instance> Living => Model.Instances.Where(one => one.State is InstanceState.Pending or InstanceState.Running);

    /// <summary>The queue of notices is asked all the time, and keeps each request waiting.</summary>
    public static bool IsAboutInstances(HttpRequestMessage request) =>
        request.RequestUri!.Host == Host && !request.Headers.Contains(AwsApplication.Target);

    public Fault? Next(string action)
    {
        if (IsDown)
        {
            return Fault.Internal;
        }

        return LosesAnswers && Process.World.Chance.Next(2) == 0 ? Fault.AnswerLost : null;
    }

    public Fate FateOf(InstanceLaunch launch) =>
        new() { FindsNoCapacity = IsFull, HiddenFor = TimeSpan.FromSeconds(LosesAnswers ? 40 : 0) };

    public async Task<HttpResponseMessage> Answer(Call call)
    {
        var target = call.Request.Headers.TryGetValues(AwsApplication.Target, out var named) ? named.Single() : "";
        var (service, id) = (_services[target.Split('.')[0]], $"{++_requests:x8}");
        using var body = new MemoryStream(call.Body);
        var request = new HttpRequestFeature { Body = body, Headers = { [AwsApplication.Target] = target } };
        var type = service.ContentType.Split(';')[0];
        var living = target == "" ? Living.ToArray() : [];
        try
        {
            return Call.Reply(200, await service.Answer(request, id, CancellationToken.None), type);
        }
        catch (Refusal refusal)
        {
            return Call.Reply((int)refusal.Status, service.Error(refusal, id), type);
        }
        catch (NoAnswer)
        {
            return Call.Reply(504);
        }
        finally
        {
            NoteTerminations(call.Client, living);
        }
    }

    private void NoteTerminations(Process by, Instance[] wereLiving)
    {
        var ended = wereLiving.Select(instance => instance.Id).Except(Living.Select(instance => instance.Id)).ToHashSet();
        foreach (var machine in Process.World.Computers.Where(one => one.Instance is { } id && ended.Contains(id)))
        {
            Process.World.Safety.Terminating(by, machine);
        }
    }
}
