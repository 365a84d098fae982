using Daytwo.Agent.Procedures.Changing;
using Daytwo.AgentApi;

namespace Daytwo.Unit.Tests.Machines.Changing;

public sealed class ChangeProcedureTests
{
    private const string Path = "/etc/part.conf";

    /// <summary>Each bit of a case lets one step go wrong, so these are all cases.</summary>
    [Fact]
    public async Task Whatever_goes_wrong_the_outcome_is_true_or_the_way_back_stays_open()
    {
        for (var faults = 0; faults < 1 << 8; faults++)
        {
            using var machine = new TestMachine();
            machine.Write(Path, "old");
            var change = new ScriptedChange(machine, (Faults)faults);

            ChangeOutcome? outcome = null;
            var procedure = new ChangeProcedure(machine.Machine);
            var failure = await Record.ExceptionAsync(async () => outcome = await procedure.Make(change, default));

            Assert.True(failure is null or HostException, $"{(Faults)faults}: {failure}");
            Assert.Equal(outcome is null, change.IsOpen);
            if (outcome is not null)
            {
                Assert.Equal(outcome.Stays ? "new" : "old", machine.Files.Read(Path));
                Assert.Equal(!change.Has(Faults.Install | Faults.Proof | Faults.ProofThrows), outcome.Fault is null);
                Assert.Equal(outcome is { Stays: true, Fault: not null }, outcome.WhyNotBack is not null);
            }
        }
    }

    [Flags]
    private enum Faults
    {
        Install = 1,
        Proof = 2,
        ProofThrows = 4,
        NoWayBack = 8,
        RollbackRefused = 16,
        Revival = 32,
        NewIsBetter = 64,
        InstallThrows = 128,
    }

    private sealed class ScriptedChange(TestMachine machine, Faults faults) : ReversibleChange
    {
        public bool IsOpen { get; private set; }

        public override Setup Before => new() { Credentials = new Dictionary<string, string> { [Path] = "old" } };

        public bool Has(Faults any) => (faults & any) != 0;

        public override Task Open(CancellationToken ct) => Task.FromResult(IsOpen = true);

        public override Task<string?> Install(CancellationToken ct)
        {
            Assert.True(IsOpen);
            machine.Write(Path, Has(Faults.InstallThrows) ? "half" : "new");
            return Step(Faults.InstallThrows, Faults.Install);
        }

        public override Task<string?> Prove(CancellationToken ct) => Step(Faults.ProofThrows, Faults.Proof);

        public override Task<string?> BeginRollback(string? fault, CancellationToken ct) => Step(Faults.RollbackRefused, Faults.NoWayBack);

        public override Task<string[]> Revive(CancellationToken ct) =>
            Has(Faults.Revival) ? throw new HostException("it does not start") : Task.FromResult<string[]>([]);

        public override Task<string?> ObjectionToFailedRollback(CancellationToken ct) => Step(throws: default, Faults.NewIsBetter);

        public override void Close(ChangeOutcome outcome) => IsOpen = false;

        private Task<string?> Step(Faults throws, Faults says) =>
            Has(throws) ? throw new HostException($"{throws}") : Task.FromResult(Has(says) ? $"{says}" : null);
    }
}
