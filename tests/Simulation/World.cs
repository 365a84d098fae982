using Daytwo.Embedded.Store;
using Daytwo.Pki;
using Daytwo.Runtime;
using Daytwo.Runtime.Machines;
using Daytwo.Runtime.Metrics;
using Daytwo.Simulation.Accidents;
using Daytwo.Simulation.Cloud;
using Daytwo.Simulation.Etcd;
using Daytwo.Simulation.Judges;
using Daytwo.Simulation.Kubernetes;
using Daytwo.Simulation.Machines;
using Daytwo.Simulation.Networking;
using Daytwo.Simulation.Scheduling;
using Daytwo.Simulation.Services;
using Daytwo.Simulation.Storage;
using Daytwo.Simulation.Stories;

namespace Daytwo.Simulation;

/// <summary>What a judge has found.</summary>
internal sealed record Finding(Rule Rule, string Text);

/// <summary>All that exists in one run.</summary>
internal sealed class World : IDisposable
{
    private readonly DirectoryInfo _folder;
    private readonly TaskCompletionSource<Finding> _failed = new(TaskCreationOptions.RunContinuationsAsynchronously);

    public World(Shape shape, TextWriter log)
    {
        Trust.Forget();
        Remembered.Forget();
        SeededKeys.Use(shape.Chance);
        (Chance, IsAdopted, HasKit, HasPool) = (new Random(shape.Chance), shape.IsAdopted, shape.HasKit, shape.HasPool);
        IsKubeadms = shape.IsKubeadms;
        _folder = Directory.CreateTempSubdirectory("world-");
        Directory.CreateDirectory(Home);
        Journal = new Journal(Scheduler, Folder, log);
        Journal.TroubleLogged += bug => Check(Rule.NoBugIsLogged, bug?.ToString());
        Hindrances = new Hindrances(Scheduler);
        (Network, Store, Safety, Crashes) = (new Network(this), new Bucket(this), new SafetyJudge(this), new Crashes(this));
        Network.Outside[Bucket.Host] = Store;
        Network.Outside["dl.k8s.io"] = Network.Outside["github.com"] = new DownloadSite(this);
        Network.Outside[Ec2.Host] = Ec2 = new Ec2(this);
        // The addresses are those for documentation, which lead nowhere.
        Computers =
        [
            new Computer(this, shape.Balancer, "192.0.2.205", Role.Balancer),
            .. shape.Controllers.Select((name, index) => new Computer(this, name, $"192.0.2.{210 + index}", Role.Controller)),
            .. shape.Workers.Select((name, index) => new Computer(this, name, $"192.0.2.{220 + index}", Role.Worker)),
        ];
    }

    public event Action<Change>? Changed;

    public string Folder => _folder.FullName;

    /// <summary>The folder of the person who runs the cluster.</summary>
    public string Home => Path.Combine(Folder, "_home");

    public Scheduler Scheduler { get; } = new();

    /// <summary>Decides how long things take, and which of several equal ways they go.</summary>
    public Random Chance { get; }

    public bool IsAdopted { get; }

    public bool IsKubeadms { get; }

    public bool HasKit { get; }

    public bool HasPool { get; }

    public Journal Journal { get; }

    public Network Network { get; }

    public Bucket Store { get; }

    public Archive Archive { get; } = new();

    public SafetyJudge Safety { get; }

    public Tally Tally { get; } = new();

    public Hindrances Hindrances { get; }

    /// <summary>Whose request the API is handling; null for the changes of people and of Kubernetes.</summary>
    public Process? Writer { get; set; }

    public Crashes Crashes { get; }

    public Ec2 Ec2 { get; }

    /// <summary>Is replaced when a machine is added, so that nobody who is going through it is disturbed.</summary>
    public IReadOnlyList<Computer> Computers { get; private set; }

    /// <summary>The machines that nobody has begun to remove.</summary>
    public IEnumerable<Computer> Members => Computers.Where(computer => computer.Service == Service.Member);

    /// <summary>The workers that a person has cordoned or drained on purpose.</summary>
    public HashSet<string> CordonedByPeople { get; } = [];

    /// <summary>The IDs of the pool's instances of which 'uninstall' has said that they keep running.</summary>
    public HashSet<string> LeftToPeople { get; } = [];

    /// <summary>By their tokens, oldest first.</summary>
    public Dictionary<string, EtcdCluster> EtcdClusters { get; } = [];

    /// <summary>The objects that a working apiserver serves; null while none works.</summary>
    public ApiObjects? Cluster => Running<ApiServer>().FirstOrDefault(server => server.Works && !server.Computer.IsCutOff)?.Objects;

    public Task<Finding> Failed => _failed.Task;

    public Computer this[string name] => Computers.Last(computer => computer.Name == name);

    public void Add(Computer computer) => Computers = [.. Computers, computer];

    public IEnumerable<T> Running<T>() => Computers.SelectMany(computer => computer.Systemd.Daemons).OfType<T>();

    public RuntimeServices ServicesOf(Process process) =>
        new(process, new SeededRandom(Chance.Next()), new MetricsRegistry(), Journal.LoggersOf(process));

    /// <inheritdoc cref="Readings.Views"/>
    public IEnumerable<Func<string, StoredObject[]>> ViewsOf(Process author) =>
        (Cluster ?? EtcdClusters.Values.LastOrDefault()?.Objects) is { } present ? author.Readings.Views(present) : [];

    /// <summary>Counts one occasion on which a rule applies, and ends the run if it is broken without an excuse.</summary>
    public void Check(Rule rule, bool isBroken, string offence, params ReadOnlySpan<Excuse> excuses)
    {
        foreach (var excuse in excuses)
        {
            if (excuse.Applies)
            {
                Tally.Excused(rule, excuse.Why);
                return;
            }
        }

        Tally.Checked(rule);
        if (isBroken)
        {
            Fail(rule, offence);
        }
    }

    /// <param name="offence">Null if the rule holds.</param>
    public void Check(Rule rule, string? offence) => Check(rule, offence is not null, offence ?? "");

    public void NoteChange(Change change)
    {
        if (change.Collection == Collections.Tasks && change.Type == ChangeType.Added)
        {
            Journal.Detail(change.Object.Name, $"gets the task {change.Object.Value["spec"]!.ToJsonString()}");
        }
        else if (change is { Collection: "events" or "events.events.k8s.io", Type: ChangeType.Added, Object.Value: var news })
        {
            Journal.Detail(news.Text("involvedObject.name") ?? "event", $"{news.Text("reason")}: {news.Text("message")}");
        }

        Changed?.Invoke(change);
    }

    public void Dispose()
    {
        Array.ForEach([.. Computers], computer => computer.PowerOff());
        _folder.Delete(recursive: true);
    }

    /// <summary>Ends the run. Only the first finding counts.</summary>
    private void Fail(Rule rule, string text)
    {
        if (_failed.TrySetResult(new Finding(rule, text)))
        {
            Journal.Tell("JUDGE", $"{rule} is broken: {text}");
        }
    }
}
