using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Procedures.Changing;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Protocol;
using Daytwo.AgentApi.Trials;

namespace Daytwo.Unit.Tests.Machines.Changing;

public sealed class ChangeStepsTests : IDisposable
{
    private readonly TestMachine _machine = new();

    [Theory]
    [InlineData(false, "", "open install prove close", true, null, null)]
    [InlineData(false, "install", "open install rollback revive close", false, "install", null)]
    [InlineData(false, "prove rollback", "open install prove rollback install prove close", true, "prove", "rollback")]
    [InlineData(false, "prove revive better", "open install prove rollback revive better install prove close", true, "prove", "better")]
    [InlineData(true, "", "prove close", true, null, null)]
    [InlineData(true, "prove", "prove rollback revive close", false, "prove", null)]
    public async Task Change_takes_only_the_steps_that_its_faults_call_for(
        bool isLeftOpen, string faults, string steps, bool stays, string? fault, string? whyNotBack)
    {
        var (procedure, change) = (new ChangeProcedure(_machine.Machine), new NotedChange(faults));

        var outcome = await (isLeftOpen ? procedure.Finish(change, default) : procedure.Make(change, default));

        Assert.Equal(steps.Split(' '), change.Steps);
        Assert.Equal((stays, fault, whyNotBack), (outcome.Stays, outcome.Fault, outcome.WhyNotBack));
        Assert.Equal(stays ? [] : ["lasting"], outcome.Lasting);
    }

    [Fact]
    public void Journal_is_private_and_stays_until_it_is_deleted()
    {
        var journal = new ChangeJournal<TrialRecord>("one.json", HostsJson.Default.TrialRecord);

        journal.Write(_machine.Files, new TrialRecord("1", "", "", TrialState.Running, []));
        Assert.Equal((true, "1"), (journal.Exists(_machine.Files), journal.Read(_machine.Files)?.Id));
        Assert.Equal(MachineFiles.Private, File.GetUnixFileMode(_machine.Files.Locate(MachineFiles.Own + "one.json")));
        journal.Delete(_machine.Files);

        Assert.Equal((false, null), (journal.Exists(_machine.Files), journal.Read(_machine.Files)));
    }

    public void Dispose() => _machine.Dispose();

    /// <param name="faults">The steps that fail or object. Each says its name.</param>
    private sealed class NotedChange(string faults) : ReversibleChange
    {
        public List<string> Steps { get; } = [];

        public override Setup Before => new();

        public override Task Open(CancellationToken ct) => Step("open");

        public override Task<string?> Install(CancellationToken ct) => Step("install");

        public override Task<string?> Prove(CancellationToken ct) => Step("prove");

        public override Task<string?> BeginRollback(string? fault, CancellationToken ct) => Step("rollback");

        public override async Task<string[]> Revive(CancellationToken ct) =>
            await Step("revive") is { } fault ? throw new HostException(fault) : ["lasting"];

        public override Task<string?> ObjectionToFailedRollback(CancellationToken ct) => Step("better");

        public override void Close(ChangeOutcome outcome) => Steps.Add("close");

        private Task<string?> Step(string name)
        {
            Steps.Add(name);
            return Task.FromResult(faults.Split(' ').Contains(name) ? name : null);
        }
    }
}
