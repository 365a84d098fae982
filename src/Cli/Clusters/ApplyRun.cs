using Daytwo.AgentApi;
using Daytwo.AgentApi.Protocol;
using Daytwo.AgentApi.State;
using Daytwo.Bootstrap.Building;
using Daytwo.Bootstrap.Joining;
using Daytwo.Bootstrap.Objects;
using Daytwo.Bootstrap.Spec;
using Daytwo.Cli.CommandLine;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Transport;
using ClusterConnection = Daytwo.Kubernetes.Configuration.ClusterConnection;

namespace Daytwo.Cli.Clusters;

/// <summary><c>daytwo cluster apply</c>, once the machines exist.</summary>
/// <param name="ec2">Null when they are not made on EC2.</param>
internal sealed class ApplyRun(
    Surroundings around, ClusterSpec spec, IMachines machines, ClusterBuilder builder, RepairTurn repair, Ec2Machines? ec2) : IDisposable
{
    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(3);

    private ControlPlaneTurn _turn = ControlPlaneTurn.None;
    private ApiLink? _api;

    /// <inheritdoc cref="ApplyOptions.RollsBack"/>
    public bool RollsBack { get; init; } = true;

    /// <param name="file">Where the administrator's login is, or goes.</param>
    /// <param name="renew">Whether a new login is wanted although the file has one.</param>
    public async Task Run(KubeconfigTarget file, bool renew, CommandGate gate, CancellationToken ct)
    {
        string? context = null;
        BuiltCluster built;
        try
        {
            built = await Build();
        }
        catch (HostException e) when (e.Busy && _api is null && !spec.Adopted)
        {
            // During an upgrade or a rotation some machine is nearly always busy, so the checks end before the gate is asked.
            var authority = await AuthorityOfMachines(ct);
            context = authority.Length == 0 ? null : file.Read().ContextTrusting(authority);
            if (context is null)
            {
                throw;
            }

            await gate.Pass(Api(null), ct);
            // With the Lease, the step that keeps the machine busy has ended and no other begins.
            await using var turn = _turn = await repair.Take(Api(null), ct);
            built = await Build();
        }

        if (built.AwaitsRestore)
        {
            await SaveLogin();
            around.Output.WriteLine(PlanText.Summary(built.Done, built.Off));
            around.Output.WriteLine(
                "next: 'daytwo restore apply' starts the API, then 'daytwo cluster apply' without --keys completes the machines. "
                + "Without the restore that starts an empty cluster, which ends all pods of surviving workers");
            return;
        }

        if (!spec.Adopted)
        {
            var api = Api(built.Administrator);
            try
            {
                await AwaitApi(api, ct);
            }
            finally
            {
                // After the wait, because addresses in the file are tried. Also when it failed: the login helps to find out why.
                await SaveLogin();
            }

            await Complete(built, api, ct);
        }

        around.Output.WriteLine(PlanText.Summary(built.Done, built.Off));

        async Task SaveLogin()
        {
            if (built.Administrator is { } created && !ct.IsCancellationRequested)
            {
                await new AdministratorLogin(around, spec, machines).Save(file, created, ct);
            }
        }

        Task<BuiltCluster> Build()
        {
            var options = new ApplyOptions
            {
                NeedsAdministrator = NeedsAdministrator,
                TakeTurn = (administrator, token) => TakeTurn(Api(administrator), token),
                BeforeStep = () => _turn.StopIfLost(),
                BeforeChanges = BeforeChanges,
                RollsBack = RollsBack,
            };
            return builder.Apply(options, ct);
        }

        Task BeforeChanges(PlannedChanges planned, CancellationToken token) =>
            MustAskGate(planned) ? AskGate(gate, Api(planned.Administrator), planned, token) : Task.CompletedTask;

        bool NeedsAdministrator(string authority)
        {
            if (spec.Adopted)
            {
                return false;
            }

            context = renew ? null : file.Read().ContextTrusting(authority);
            if (context is null)
            {
                file.CheckWritable();
            }

            return context is null;
        }

        ApiLink Api(Administrator? administrator) => _api ??= machines.Link(spec, Connection(administrator), around.Time);

        ClusterConnection Connection(Administrator? administrator) =>
            administrator?.Connection(spec.Server, around.Time) ?? file.Connection(context, around.Time);
    }

    /// <summary>Sets up the successor of a machine that was removed.</summary>
    /// <param name="turn">The one under which it was removed. It ends when the machines are set up.</param>
    public async Task Replace(string name, IApiTransport api, ControlPlaneTurn turn, CancellationToken ct)
    {
        _turn = turn;
        BuiltCluster built;
        try
        {
            var options = new ApplyOptions
            {
                TakeTurn = (_, token) => TakeTurn(api, token),
                BeforeStep = () => _turn.StopIfLost(),
                Successor = name,
            };
            built = await builder.Apply(options, ct);
            if (built.Off.FirstOrDefault(worker => worker.Name == name) is { } off)
            {
                throw new CliException(off.Failure);
            }
        }
        catch
        {
            var etcd = spec.Controllers.Any(controller => controller.Name == name) ? ", and etcd may lack its member" : "";
            ClusterCommand.Warn(around, $"the new {name} may not be set up{etcd}; 'daytwo cluster apply' continues from here");
            throw;
        }

        await turn.DisposeAsync();
        if (!spec.Adopted)
        {
            await AwaitApi(api, ct);
            await Complete(built, api, ct);
        }

        around.Output.WriteLine(PlanText.Summary(built.Done, built.Off));
    }

    public void Dispose() => _api?.Dispose();

    /// <summary>Starting what has stopped disturbs no operation. Nor does an agent, which is all that adopted machines get.</summary>
    private bool MustAskGate(PlannedChanges planned) => !spec.Adopted && planned.Plans
        .SelectMany(plan => plan.Changes)
        .Any(change => change.Kind is not (ChangeKind.EnableService or ChangeKind.StartService));

    private async Task AskGate(CommandGate gate, IApiTransport api, PlannedChanges planned, CancellationToken ct)
    {
        var unfinished = await gate.Pass(api, ct);
        if (planned.Joining.Count > 0 && unfinished.Count > 0)
        {
            // An operation that waits now may go on at any time. It waits for a controller that is described and has not reported.
            await Describe(new KubernetesClient(api), planned.Off, ct);
        }
    }

    private async Task Describe(KubernetesClient client, IReadOnlyList<OffWorker> off, CancellationToken ct)
    {
        var described = await OffWorker.ToDescribe(client, spec, off, ct);
        await ClusterDescription.Update(client, described, what => ClusterCommand.Progress(around)(spec.Name, what), ct);
    }

    /// <summary>The certificates of the cluster's CA, PEM, which a busy machine tells, too. Empty when it is new.</summary>
    private async Task<string> AuthorityOfMachines(CancellationToken ct)
    {
        await using var session = await machines.Open(spec.Controllers[0], ct);
        var trusted = (await session.Ask(Verbs.Describe, Nothing.Value, ct)).Authorities.Where(one => one.Authority == Authority.Cluster);
        return string.Join('\n', trusted.SelectMany(one => one.Certificates));
    }

    private Task AwaitApi(IApiTransport api, CancellationToken ct) =>
        new ClusterReadiness(new KubernetesClient(api), around.Time).Api(Timeout, ct);

    /// <summary>Also when no machine has changed: the last run may have ended before it came to this.</summary>
    private async Task Complete(BuiltCluster built, IApiTransport api, CancellationToken ct)
    {
        var client = new KubernetesClient(api);
        var answering = OffWorker.Without(spec, built.Off);
        if (ec2 is not null)
        {
            await ec2.NotePools(client, ct);
        }

        // Before the Nodes of new machines get their ranges: agents set routes to machines that are described.
        await Describe(client, built.Off, ct);
        await ClusterObjects.Create(client, spec, ct);
        await new ClusterReadiness(client, around.Time).Nodes(answering, Timeout, ct);
        await NodeRanges.Write(client, built.PodRanges, ct);
        if (ec2 is not null)
        {
            await ec2.Identify(client, answering, ct);
        }
    }

    private async Task<IAsyncDisposable?> TakeTurn(IApiTransport api, CancellationToken ct)
    {
        if (!_turn.IsHeld)
        {
            _turn = await repair.Take(api, ct);
        }

        return _turn;
    }
}
