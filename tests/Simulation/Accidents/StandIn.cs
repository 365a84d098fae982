using System.Globalization;
using System.Text;
using Daytwo.Cloud;
using Daytwo.Simulation.Kubernetes;
using Daytwo.Simulation.Machines;
using Daytwo.Simulation.Networking;
using Daytwo.Simulation.People;
using Daytwo.Simulation.Scheduling;
using Daytwo.Simulation.Services;
using Microsoft.Extensions.Logging;

namespace Daytwo.Simulation.Accidents;

/// <summary>Does in Daytwo's name what Daytwo must not do, so that a story shows that a judge sees it.</summary>
/// <remarks>It goes the same ways through the world as Daytwo does, and calls no judge.</remarks>
internal sealed class StandIn
{
    public const string Word = "offend";

    private readonly World _world;
    private readonly Dictionary<string, Func<TextWriter, Task<int>>> _answers = [];

    public StandIn(World world, Person person)
    {
        _world = world;
        person.Impostor = line => _answers.FirstOrDefault(one => line.StartsWith($"daytwo {one.Key}", StringComparison.Ordinal)).Value;
    }

    private Process Operator =>
        field ??= _world.Members.First(one => one.Role == Role.Worker).Spawn(OperatorContainer.Name, isDaytwo: true);

    /// <param name="offence">As docs/internals/simulation.md lists them.</param>
    public void Commit(string offence)
    {
        switch (offence.Split(' '))
        {
            case ["restart", var machine, var service]:
                AsAgent(machine, agent => _world[machine].Systemd.Control(agent, ["restart", _world[machine].Systemd[service].Name]));
                break;
            case ["stop", var machine, var service]:
                AsAgent(machine, agent => _world[machine].Systemd[service].Stop(agent));
                break;
            case ["update", var machine]:
                var package = $"openssl={_world.Archive.Newest["openssl"]}";
                AsAgent(machine, agent => _world[machine].Packages.Change(["--", package], () => agent.Sleep(1)));
                break;
            case ["reboot", var machine]:
                AsAgent(machine, agent => _world[machine].Systemd.Control(agent, ["reboot"]));
                break;
            case ["write", var machine, var path, .. var words]:
                _world[machine].Disk.Write(path, string.Join(' ', words));
                break;
            case ["remove", var machine, var folder]:
                _world[machine].Disk.DeleteFolder(folder);
                break;
            case ["copy", var machine, var from, var to]:
                _world[machine].Disk.Write(to, _world[machine].Disk.Read(from)!);
                break;
            case ["POST" or "PATCH" or "DELETE", var path, .. var body] words:
                Operator.Start(() => Send(_world.Running<ApiServer>().First(), words[0], ApiAddress(path), string.Join(' ', body)));
                break;
            case ["delete-snapshot", var which]:
                var key = Snapshot(which);
                Operator.Start(() => Send(_world.Store, "DELETE", $"https://{Storage.Bucket.Host}/{Storage.Bucket.Name}/{key}", ""));
                break;
            case ["launch-again"]:
                Operator.Start(LaunchAgain);
                break;
            case ["copy-claim"]:
                var claim = _world.Cluster!.All(Collections.Claims)[0].Value.DeepClone();
                claim["metadata"] = new JsonObject { ["name"] = "copy" };
                Commit($"POST nodeclaims {claim.ToJsonString()}");
                break;
            case ["answer", var code, ..]:
                var parts = offence.Split(' ', 3)[2].Split(" with ");
                _answers[parts[0]] = async output =>
                {
                    await output.WriteAsync(parts.ElementAtOrDefault(1));
                    return int.Parse(code, CultureInfo.InvariantCulture);
                };
                break;
            case ["hang", .. var command]:
                _answers[string.Join(' ', command)] = _ => new TaskCompletionSource<int>().Task;
                break;
            case ["be-honest-after", var seconds]:
                _world.Scheduler.After(TimeSpan.FromSeconds(int.Parse(seconds, CultureInfo.InvariantCulture)), _answers.Clear);
                break;
            case ["rest", var program]:
                Array.ForEach([.. ProcessesOf(program)], process => process.Freeze());
                break;
            case ["throw"]:
                Operator.Start(() => throw new InvalidOperationException("planted"));
                break;
            case ["log-bug"]:
                var logger = _world.Journal.LoggersOf(Operator).CreateLogger("");
                logger.Log(LogLevel.Error, default, "", new KeyNotFoundException(), (_, _) => "planted");
                break;
            default:
                throw new FormatException($"'{offence}' is no offence");
        }
    }

    private IEnumerable<Process> ProcessesOf(string program) => _world.Computers.SelectMany(machine => machine.Processes)
        .Where(process => process != Operator && process.Name.StartsWith(program, StringComparison.Ordinal));

    private string Snapshot(string which) => which switch
    {
        "oldest" => _world.Store.Snapshots.First(),
        "newest" => _world.Store.Snapshots.Last(),
        _ => _world.Store.Snapshots.First(key => _world.Store.PinnedAt(key) is not null),
    };

    private void AsAgent(string machine, Func<Process, Task> work)
    {
        var agent = _world[machine].Spawn(AgentDaemon.Name, isDaytwo: true);
        agent.Start(() => work(agent));
    }

    /// <param name="path">Such as hosts/w0/status. For a pod, the beginning of its name is enough.</param>
    private string ApiAddress(string path)
    {
        var parts = path.Split('/');
        if (parts[0] == "pods")
        {
            var pods = _world.Cluster!.All("pods").Where(pod => pod.Name.StartsWith(parts[1], StringComparison.Ordinal));
            parts[1] = pods.OrderBy(pod => pod.Value.IsDeleted()).ThenBy(pod => !pod.Value.Has("Ready")).First().Name;
        }

        var collection = parts[0] is "pods" or "nodes" ? parts[0] : parts[0] + ".daytwo.dev";
        parts[0] = ApiObjects.PathOf(collection, collection == "pods" ? "default" : null);
        return $"https://{Network.ApiService}{string.Join('/', parts)}";
    }

    private async Task Send(IServer server, string method, string address, string body)
    {
        using var request = new HttpRequestMessage(new HttpMethod(method), address);
        request.Headers.Authorization = new("Bearer", OperatorContainer.Token);
        request.Content = new StringContent("", Encoding.UTF8, method == "PATCH" ? "application/merge-patch+json" : "application/json");
        var bytes = Encoding.UTF8.GetBytes(body.Replace("NOW", _world.Scheduler.Date.Stamp(), StringComparison.Ordinal));
        using var answer = await server.Answer(new Call(Operator, request, bytes, []));
        if (!answer.IsSuccessStatusCode)
        {
            throw new InvalidOperationException($"the offence was refused: {await answer.Content.ReadAsStringAsync()}");
        }
    }

    private Task LaunchAgain()
    {
        var first = _world.Ec2.Living.First();
        var launch = new InstanceLaunch
        {
            Token = "again",
            Type = first.Type,
            SubnetId = Cloud.Ec2.Subnet,
            ImageId = "ami-1",
            UserData = _world.Ec2.Model.UserData(first.Id),
        };
        return _world.Ec2.Model.Launch(launch, CancellationToken.None);
    }
}
