namespace Daytwo.Crds.Hosts;

/// <summary>The reasons that an agent gives in the condition Ready of its Host.</summary>
public static class HostReadyReasons
{
    /// <summary>All programs run.</summary>
    public const string Running = "Running";

    /// <summary>A program does not work while a command or a task changes the machine.</summary>
    public const string Changing = "Changing";

    /// <summary>A program does not work, and nothing that Daytwo does explains it.</summary>
    public const string Fault = "Fault";
}
