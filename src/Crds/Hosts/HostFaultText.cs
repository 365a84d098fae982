namespace Daytwo.Crds.Hosts;

/// <summary>Puts a fault into words, so that conditions and <c>daytwo status</c> say the same.</summary>
public static class HostFaultText
{
    public static string Of(HostFault fault)
    {
        var program = fault.Program == "daytwo" ? "daytwo-agent" : fault.Program;
        var detail = fault.Detail is { Length: > 0 } seen ? $": {seen}" : "";
        var disk = fault.Folder == "/" ? "the root file system" : $"the disk of {program} ({fault.Folder})";
        return fault.Reason switch
        {
            HostFaultReasons.Stopped => $"{program} is not running",
            HostFaultReasons.Masked => $"{program} is masked, so systemd does not start it",
            HostFaultReasons.DamagedFile => fault.Detail ?? $"a file that {program} needs is missing or damaged",
            HostFaultReasons.NoSpace => "etcd takes no writes, because its database has reached its quota (alarm NOSPACE)",
            HostFaultReasons.Corrupt => "etcd takes no writes, because this member has different data than the others (alarm CORRUPT)",
            HostFaultReasons.Crashing => $"{program} keeps crashing{detail}",
            HostFaultReasons.Frozen => $"{program} is frozen: its process was stopped by a signal",
            HostFaultReasons.Starting => $"{program} has not finished starting",
            HostFaultReasons.NoQuorum => $"{program} runs, but is cut off from most of the other members",
            HostFaultReasons.DiskNearlyFull => $"{disk} is nearly full{detail}",
            HostFaultReasons.DiskFull => $"{disk} is full{detail}",
            HostFaultReasons.DiskReadOnly => $"{disk} is read-only",
            _ => $"{program} runs, but is not healthy{detail}",
        };
    }
}
