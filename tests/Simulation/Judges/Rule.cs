namespace Daytwo.Simulation.Judges;

/// <summary>What must hold in every run. Each rule has a story in which it fires, in tests/Unit.Tests/Simulation/offences.</summary>
internal enum Rule
{
    // Harm: SafetyJudge, PodJudge, LocalDataJudge
    QuorumStays,
    OneApiServerStays,
    NoRebootIntoHalfAnUpdate,
    NoEmptyEtcd,
    KeysAreTrusted,
    OneInstancePerClaim,
    PinnedSnapshotStays,
    RequestedSnapshotStays,
    PersonsSnapshotStays,
    BudgetHolds,
    PodsShutDown,
    SuccessorsAreNotChased,
    PodRunsOnce,
    LocalDataNeedsConsent,

    // Orders: OrderJudge, CourseJudge
    PausedHostGetsNoOrder,
    PausedMachineIsLeftAlone,
    ControllersTakeTurns,
    UpgradeNeedsSoundControlPlane,
    MaxUnavailableHolds,
    PoolMaxHolds,
    UpgradeNeedsBackup,
    DistrustNeedsConsent,
    ApiServersGoFirst,
    UninstallEndsHold,

    // What Daytwo says: StatusJudge, ReadyJudge, ResultJudge
    WellIsTrue,
    FailedUpgradeShows,
    FaultsAreNamed,
    BlameIsTrue,
    RestoredTaskIsNoFailure,
    SinceIsTrue,
    CauseIsTrue,
    ReadyIsTrue,
    SuccessIsTrue,
    CompleteIsTrue,

    // After the accidents: Recovery
    RecoveryEnds,
    WorkEnds,
    WellAtTheEndIsTrue,
    SpecsAreFulfilled,
    CopiesRecover,
    RemediesWork,
    FailureHasCause,
    RedHasCause,
    RunbookWorks,

    // At any time
    FirstDayWorks,
    NothingCrashes,
    NoBugIsLogged,
}
