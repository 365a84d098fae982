using Daytwo.AgentApi.Packages;

namespace Daytwo.AgentApi.Protocol;

/// <summary>What keeps a machine patched.</summary>
public static class SystemVerbs
{
    private static readonly HostsJson Json = HostsJson.Default;

    /// <summary>Reads the machine's package sources, and downloads its updates.</summary>
    public static Verb<UpdateSearch, FoundUpdates> FindUpdates { get; } = new("find-updates", Json.UpdateSearch, Json.FoundUpdates);

    /// <summary>Upgrades installed packages to these versions.</summary>
    public static Verb<Dictionary<string, string>, InstalledUpdates> InstallUpdates { get; } =
        new("install-updates", Json.DictionaryStringString, Json.InstalledUpdates);

    /// <summary>Fails if a service that runs now would not run after a reboot.</summary>
    public static Verb<Nothing, Nothing> CheckReboot { get; } = new("check-reboot", Json.Nothing, Json.Nothing);

    /// <summary>Fails if dpkg has unfinished work, after which the machine might not boot.</summary>
    public static Verb<Nothing, Nothing> CheckPackages { get; } = new("check-packages", Json.Nothing, Json.Nothing);

    /// <summary>Fails unless the cluster's services and the pod network work.</summary>
    public static Verb<TestOrder, Nothing> Test { get; } = new("test-machine", Json.TestOrder, Json.Nothing);

    /// <summary>The newest patch release that is old enough; empty when there is none.</summary>
    public static Verb<PatchSearch, string> FindPatch { get; } = new("find-patch", Json.PatchSearch, Json.String);
}
