namespace Daytwo.AgentApi.Facts;

/// <summary>How tasks and reports name components: a unit by its own name, and a static pod as in <c>etcd.pod</c>.</summary>
public static class ComponentNames
{
    private const string PodSuffix = ".pod";

    public static string OfPod(string program) => program + PodSuffix;

    public static bool IsPod(string? name) => name?.EndsWith(PodSuffix, StringComparison.Ordinal) == true;

    /// <summary>The unit that starts a component when the machine boots. A static pod has one only while Daytwo has stopped it.</summary>
    public static string BootUnit(string name) => IsPod(name) ? $"daytwo-start-{Path.GetFileNameWithoutExtension(name)}.service" : name;
}
