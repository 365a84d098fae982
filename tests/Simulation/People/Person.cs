using System.Globalization;
using System.Runtime.InteropServices;
using Daytwo.Cli.CommandLine;
using Daytwo.Simulation.Accidents;
using Daytwo.Simulation.Kubernetes;
using Daytwo.Simulation.Machines;
using Daytwo.Simulation.Scheduling;
using Daytwo.Simulation.Storage;

namespace Daytwo.Simulation.People;

internal sealed record Answer(int Code, string Output, string Error)
{
    /// <summary>What '-o json' has printed; null if it has printed nothing.</summary>
    public JsonNode? Report() => Output.Length > 0 ? JsonNode.Parse(Output) : null;
}

/// <summary>The person who runs the cluster, with Daytwo's real commands and a kubectl.</summary>
internal sealed class Person(World world)
{
    private const int Killed = 137;

    /// <summary>The commands that have not ended.</summary>
    public List<(string Line, Process Process)> Typing { get; } = [];

    /// <summary>Is told of a command before it runs, and returns what checks its success.</summary>
    public Func<string[], Action?> Judge { get; set; } = _ => null;

    /// <summary>Gives a stand-in for a command, which prints and returns an exit code; null lets Daytwo run it.</summary>
    public Func<string, Func<TextWriter, Task<int>>?> Impostor { get; set; } = _ => null;

    /// <summary>From the start of an 'uninstall' until an 'install' has succeeded.</summary>
    public bool HasUninstalled { get; private set; }

    /// <summary>From a restore that has failed with a stopped apiserver, until one succeeds.</summary>
    public bool HasUnfinishedRestore { get; private set; }

    public string PathOf(string file) => Path.Combine(world.Home, file);

    /// <summary>Takes a step of a story.</summary>
    public async Task Do(string step)
    {
        switch (step.Split(' ', 4))
        {
            case ["daytwo", ..]:
                await Type(step);
                break;
            case ["interrupt" or "kill", var steps, ..] words:
                Action<TakenStep> ending = words[0] == "kill" ? hit => hit.Process.Kill() : hit => hit.Process.Signal(PosixSignal.SIGINT);
                var count = int.Parse(steps, CultureInfo.InvariantCulture);
                await Type(step.Split(' ', 3)[2], process => world.Crashes.Arm(one => one == process, count, ending));
                break;
            case ["replace-key"]:
                Installation.ReplaceKey(world, this);
                break;
            case ["pin", var worker]:
                Installation.Pin(world, worker);
                break;
            case ["scale", var replicas]:
                Installation.Scale(world, Installation.Batch, replicas);
                break;
            case ["local-data", var replicas]:
                Installation.Scale(world, Installation.Cache, replicas);
                break;
            case var words:
                Kubectl(words[0], words[1], words[2], words.ElementAtOrDefault(3));
                break;
        }
    }

    /// <summary>Runs a command, and tells its result.</summary>
    public async Task<Answer> Type(string line, Action<Process>? started = null)
    {
        var words = line.Split(' ')[1..];
        if (await Prepare(words) is { } objection)
        {
            world.Journal.Tell(line, $"is not typed: {objection}");
            return new Answer(1, "", objection);
        }

        var check = Judge(words);
        var answer = await Ask(line, process =>
        {
            Typing.Add((line, process));
            process.AtEnd(() => Typing.Remove((line, process)));
            started?.Invoke(process);
        });
        var said = (answer.Code == 0 ? answer.Output : answer.Error).Trim().Split('\n')[^1];
        world.Journal.Detail(line, $"{answer.Error}{answer.Output}");
        world.Journal.Tell(line, $"exit {answer.Code}. {said}");
        if (words[0] == "uninstall" && answer.Error.Contains("look for the tag", StringComparison.Ordinal))
        {
            world.LeftToPeople.UnionWith(world.Ec2.Living.Select(instance => instance.Id));
        }

        if (answer.Code == 0)
        {
            check?.Invoke();
            Finish(words);
        }
        else if (words[0] == "restore" && world.Running<Services.ApiServer>().Count() < world.Members.Count(one => one.Role == Role.Controller))
        {
            HasUnfinishedRestore = true;
        }

        return answer;
    }

    /// <summary>Runs a command in silence. The options that name files and the store are added to it.</summary>
    public Task<Answer> Ask(string line, Action<Process>? started = null)
    {
        var process = new Process(world, null, line) { IsDaytwo = true };
        var (output, error, code) = (new StringWriter(), new StringWriter(), Killed);
        var around = new Surroundings(output, error, process, TerminalOutput: false, TerminalError: false, _ => null)
        {
            Machines = _ => new Ssh(world),
            CommandStart = TaskCreationOptions.None,
        };
        var ended = new TaskCompletionSource<Answer>(TaskCreationOptions.RunContinuationsAsynchronously);
        process.AtEnd(() => ended.SetResult(new Answer(code, output.ToString(), error.ToString())));
        started?.Invoke(process);
        process.Start(async () =>
        {
            code = await (Impostor(line)?.Invoke(output) ?? CommandRun.Invoke(Completed(line.Split(' ')[1..]), around));
            process.Kill();
        });
        return ended.Task;
    }

    /// <summary>Does what kubectl would, while the API works.</summary>
    /// <param name="spec">JSON: the whole spec for 'apply', and the changed fields for 'patch'.</param>
    public bool Kubectl(string verb, string kind, string name, string? spec = null)
    {
        var collection = Collections.Of(kind);
        if (world.Cluster is not { } cluster)
        {
            world.Journal.Tell("kubectl", "the API does not answer");
            return false;
        }

        var path = ApiObjects.PathOf(collection, null);
        var body = new JsonObject
        {
            ["apiVersion"] = kind == "Node" ? "v1" : "daytwo.dev/v1alpha1",
            ["kind"] = kind,
            ["metadata"] = new JsonObject { ["name"] = name },
            ["spec"] = spec is null ? null : JsonNode.Parse(Resolved(spec)),
        };
        var existing = cluster.Find(collection, null, name);
        if (verb == "apply" && existing is not null)
        {
            body["metadata"] = existing.Value["metadata"]!.DeepClone();
        }

        var (code, answer) = verb switch
        {
            "apply" when existing is null => cluster.Send(HttpMethod.Post, path, body.ToJsonString()),
            "apply" => cluster.Send(HttpMethod.Put, $"{path}/{name}", body.ToJsonString()),
            "patch" => cluster.Send(HttpMethod.Patch, $"{path}/{name}", body.ToJsonString(), "application/merge-patch+json"),
            "delete" => cluster.Send(HttpMethod.Delete, $"{path}/{name}", "{}"),
            _ => throw new FormatException($"'{verb}' is no step of a story"),
        };
        if (code >= 300)
        {
            world.Journal.Tell("kubectl", answer.StartsWith('{') ? JsonNode.Parse(answer).Text("message") ?? "" : answer);
        }
        else if (kind == "Node" && body.Is("spec.unschedulable"))
        {
            world.CordonedByPeople.Add(name);
        }

        return code < 300;
    }

    /// <summary>Does what the manual asks for before a command.</summary>
    /// <returns>Why the person does not type it; null if they do.</returns>
    private async Task<string?> Prepare(string[] words)
    {
        switch (words)
        {
            case ["drain", var name, ..]:
                world.CordonedByPeople.Add(name);
                break;
            case ["uninstall", ..]:
                HasUninstalled = true;
                break;
            case ["fence", var name, ..] when world[name].IsOn:
                return "the machine is on";
            case ["cluster", "remove" or "replace", var name, ..] when world[name].Service == Service.Retired:
                return "the machine has left the cluster";
            case ["cluster", "remove", var name, ..]
                when !world.Members.Any(one => one != world[name] && one.Role == world[name].Role && one.Instance is null):
                return "it is the last machine of its kind";
            case ["cluster", "remove", var name, ..] when world[name].Role == Role.Controller
                && world.Computers.Any(one => one != world[name] && one.Role == Role.Controller && !one.IsSetUp):
                return "another controller is missing";
            case ["cluster", "remove", var name, ..]:
                world[name].Service = Service.Leaving;
                break;
            case ["cluster", "keys", "backup"] when !File.Exists(PathOf("recovery.pub")):
                await Ask($"daytwo cluster keys new-recovery-key {PathOf("recovery.pem")}");
                break;
        }

        return null;
    }

    /// <summary>Does what the manual asks for after a command has succeeded.</summary>
    private void Finish(string[] words)
    {
        HasUnfinishedRestore &= words[0] != "restore";
        HasUninstalled &= words[0] != "install"
            || Typing.Any(command => command.Line.StartsWith("daytwo uninstall", StringComparison.Ordinal));
        if (words is ["cluster", "remove", var controller, ..] && world[controller].Role == Role.Controller)
        {
            // A spec needs an odd number of controllers, so a new machine takes its place.
            world[controller].Service = Service.Member;
            world[controller].IsUnknown = true;
            world[controller].LoseDisk();
        }
        else if (words is ["cluster", "remove", var removed, ..])
        {
            world[removed].Service = Service.Retired;
            world[removed].PowerOff();
            File.WriteAllText(PathOf("cluster.yaml"), Installation.Spec(world));
        }

        foreach (var machine in world.Computers.Where(one => one.IsBlank && one.Systemd["daytwo-agent"].Daemon is not null))
        {
            (machine.IsBlank, machine.IsUnknown) = (false, false);
        }
    }

    /// <summary>Fills in what a story cannot know.</summary>
    private string Resolved(string spec)
    {
        var members = world.Computers.Where(one => one.Role == Role.Controller).Select(one => $"\"https://{one.Address}:2379\"");
        return spec.Replace("NOW", world.Scheduler.Date.Stamp(), StringComparison.Ordinal)
            .Replace("\"ETCD\"", string.Join(',', members), StringComparison.Ordinal);
    }

    private string[] Completed(string[] words)
    {
        string[] spec = ["--spec", PathOf("cluster.yaml")], login = ["--kubeconfig", PathOf("kubeconfig")], kit = ["--kit", PathOf("kit")];
        string[] store = ["--from", $"s3://{Bucket.Name}/prod", "--s3-endpoint", $"https://{Bucket.Host}", "--s3-path-style"];
        return words switch
        {
            ["backup", "setup"] => [.. words, .. spec, .. login, "--store", .. store[1..], .. kit],
            ["restore", ..] when words.Contains("--kit") => [.. words.Except(kit), .. kit],
            ["cluster", ..] when words.Contains("--kit") => [.. words.Except(kit), .. kit, .. login],
            ["restore", "apply", ..] when !words.Contains("--from-host") =>
                [.. words, .. spec, .. store, "--encryption-key", PathOf("backup.key")],
            ["restore", ..] => [.. words, .. spec],
            ["install", ..] => [.. words, .. spec, .. login, "--image", "registry.example.com/daytwo:0.1.0"],
            ["uninstall", ..] => [.. words, "--yes", .. login],
            ["backup", "now", "--endpoints", _] =>
            [
                .. words, "--store", .. store[1..], "--encryption-key", PathOf("backup.key"),
                "--cacert", PathOf("ca.crt"), "--cert", PathOf("tls.crt"), "--key", PathOf("tls.key"),
            ],
            ["backup", "prune", ..] => [.. words, .. store, "--encryption-key", PathOf("backup.key")],
            ["cluster", "adopt", ..] or ["cluster", "keys", "new-recovery-key", _] => words,
            ["cluster", "keys", "backup"] => [.. words, .. spec, .. store, "--recovery-key", PathOf("recovery.pub")],
            ["cluster" or "etcd" or "certs", ..] => [.. words, .. spec, .. login],
            ["status", "--ssh", .. var rest] => ["status", .. rest, .. spec, .. login],
            _ => [.. words, .. login],
        };
    }
}
