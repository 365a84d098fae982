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

    /// <param name="file">Where the administrator's login is, or goes.</param>
    /// <param name="renew">Whether a new login is wanted although the file has one.</param>
    public async Task Run(KubeconfigTarget file, bool renew, CancellationToken ct)
    {
        string? context = null;
        var options = new ApplyOptions { BeforeStep = () => _turn.StopIfLost() };
        var built = await builder.Apply(NeedsAdministrator, (administrator, token) => TakeTurn(Api(administrator), token), options, ct);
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
                if (built.Administrator is { } created && !ct.IsCancellationRequested)
                {
                    await new AdministratorLogin(around, spec, machines).Save(file, created, ct);
                }
            }

            await Complete(built, api, ct);
        }

        around.Output.WriteLine(PlanText.Summary(built.Done, built.Off));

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
            var options = new ApplyOptions { BeforeStep = () => _turn.StopIfLost(), Successor = name };
            built = await builder.Apply(_ => false, (_, token) => TakeTurn(api, token), options, ct);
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
        var described = await OffWorker.ToDescribe(client, spec, built.Off, ct);
        await ClusterDescription.Update(client, described, what => ClusterCommand.Progress(around)(spec.Name, what), ct);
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
