using System.Text.RegularExpressions;
using Daytwo.Operator;
using Daytwo.Tests.Support.Sweeping;

namespace Daytwo.Unit.Tests.Operator.Sweeps;

/// <summary>Each controller does its main job while the API refuses each of its requests in turn.</summary>
[Collection(RefusalSweep.Alone), Trait("clock", "virtual")]
public sealed partial class OperatorSweepTests
{
    /// <summary>By the names of the controllers that they run.</summary>
    private static readonly Dictionary<string, Func<SweptOperator, Task<SweepOutcome>>> Scenarios = new()
    {
        ["host"] = MachineScenarios.Hosts,
        ["etcdupkeep"] = MachineScenarios.Defragmentation,
        ["certrotation"] = MachineScenarios.Renewal,
        ["certificaterequest"] = MachineScenarios.CertificateRequest,
        ["nodeupgrade"] = MachineScenarios.Upgrade,
        ["repair"] = RepairScenarios.Restart,
        ["fence"] = RepairScenarios.Fence,
        ["rebootmark"] = RepairScenarios.RebootMarks,
        ["nodepool nodeclaim"] = PoolScenario.Run,
        ["etcdbackup"] = BackupScenarios.Retention,
        ["restoredrill"] = BackupScenarios.Drill,
        ["restoredrill certrotation"] = BackupScenarios.DrillAndRenewal,
        ["keycopy"] = KeyScenarios.KeyCopy,
        ["machinecopy"] = KeyScenarios.MachineCopy,
        ["etcdclient"] = KeyScenarios.EtcdClient,
        ["admissionrule ruleexception"] = RuleScenario.Run,
    };

    public static TheoryData<string> Names => [.. Scenarios.Keys];

    /// <summary>The three others take longer than all of these together.</summary>
    public static TheoryData<string> QuickNames =>
        [.. Scenarios.Keys.Except(["nodepool nodeclaim", "etcdbackup", "admissionrule ruleexception"])];

    [Theory]
    [MemberData(nameof(QuickNames))]
    public Task Controller_does_its_job_despite_a_refusal(string controllers) => Sweep(controllers, SweepDepth.Quick);

    [Theory]
    [MemberData(nameof(Names))]
    [Trait("tier", "long")]
    public Task Controller_does_its_job_despite_any_fault(string controllers) => Sweep(controllers, SweepDepth.Full);

    [Fact]
    public async Task Every_controller_has_a_scenario()
    {
        using var cluster = new SweptCluster(TimeProvider.System);
        var services = SweptOperator.NewServices(TimeProvider.System);

        await OperatorProgram.Run(
            cluster.Client.Transport, "test", new OperatorOptions { Identity = "test" }, services, new CancellationToken(canceled: true));

        var controllers = Reconciles().Matches(services.Metrics.ToText()).Select(found => found.Groups[1].Value);
        Assert.Equal(controllers.Order(), Scenarios.Keys.SelectMany(names => names.Split(' ')).Distinct().Order());
    }

    private static Task Sweep(string controllers, SweepDepth depth) => new RefusalSweep(async run =>
    {
        var swept = new SweptOperator(run);
        var outcome = await Scenarios[controllers](swept);
        var active = Reconciles().Matches(swept.Services.Metrics.ToText()).Where(found => found.Groups[2].Value != "0");
        run.Check("its controllers work", controllers.Split(' ').All(name => active.Any(found => found.Groups[1].Value == name)));
        return outcome;
    })
    {
        // Stores in folders have the times of this machine.
        Start = TimeProvider.System.GetUtcNow(),
        HasRedundantRequests = true,
        Dispensable = request => IsDispensable(controllers, request),
    }.Verify(depth);

    /// <summary>
    /// Backups read the description only to doubt a reported restore. Without it they prune nothing. Of the watches that all controllers
    /// share, the marks of reboots need only that of Nodes.
    /// </summary>
    private static bool IsDispensable(string controllers, string request) =>
        RefusalSweep.IsLeaseUpdateOrEvent(request)
        || (controllers == "rebootmark" && request.Contains("/apis/daytwo.dev/", StringComparison.Ordinal))
        || (controllers == "etcdbackup" && request.EndsWith("/configmaps/cluster", StringComparison.Ordinal));

    [GeneratedRegex("""controller_runtime_reconcile_time_seconds_count\{controller="(\w+)"\} (\d+)""")]
    private static partial Regex Reconciles();
}
