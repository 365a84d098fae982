namespace Daytwo.AgentApi;

/// <summary>The paths and the unit that Daytwo itself has on every machine.</summary>
public static class OwnNames
{
    /// <summary>Only root reads it.</summary>
    public const string Folder = "/var/lib/daytwo/";

    public const string ProgramLinks = "/usr/local/bin/";

    /// <summary>Where the agent's program is, unless the machine cannot have it there.</summary>
    public const string UsualAgent = ProgramLinks + "daytwo";

    public const string AgentUnit = "daytwo-agent.service";
}
