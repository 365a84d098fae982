using System.Text.RegularExpressions;

namespace Daytwo.Agent.Machines.Processes;

/// <summary>Where systemd or a container runtime put a process. A process cannot choose it, unlike its name and its command line.</summary>
/// <param name="Service">The service of the system that runs it; empty when none does.</param>
/// <param name="IsContainer">Whether it is in a container.</param>
internal readonly partial record struct ControlGroup(string Service, bool IsContainer)
{
    private const string Init = "/init.scope";

    /// <param name="lines">The process's, as in <c>/proc/PID/cgroup</c>.</param>
    /// <param name="first">Those of the machine's first process, whose group shows where the machine's own begin.</param>
    public static ControlGroup Of(string lines, string first)
    {
        var (path, above) = (PathIn(lines), PathIn(first));
        if (above.EndsWith(Init, StringComparison.Ordinal))
        {
            var machine = above[..^Init.Length];
            path = path.StartsWith(machine + "/", StringComparison.Ordinal) ? path[machine.Length..] : "";
        }

        // systemd puts a '_' before names that the kernel has uses for.
        var service = ServicePath().Match(path).Groups["unit"].Value;
        return new ControlGroup(service.StartsWith('_') ? service[1..] : service, service.Length == 0 && ContainerPath().IsMatch(path));
    }

    /// <summary>The UID of the pod into which kubelet has put a process; null when it is in none.</summary>
    /// <inheritdoc cref="Of"/>
    public static string? PodOf(string lines, string first)
    {
        var above = PathIn(first);
        var machine = above.EndsWith(Init, StringComparison.Ordinal) ? above[..^Init.Length] : "";
        // Which hierarchies a runtime uses depends on its driver.
        return lines.Split('\n')
            .Select(line => line.Split(':', 3)[^1])
            .Select(path => PodPath().Match(path.StartsWith(machine + "/", StringComparison.Ordinal) ? path[machine.Length..] : path))
            .FirstOrDefault(pod => pod.Success)?.Groups["uid"].Value.Replace('_', '-');
    }

    /// <summary>Of all hierarchies, systemd's own counts: the one with its name, or the only one.</summary>
    private static string PathIn(string lines)
    {
        var groups = lines.Split('\n').Select(line => line.Split(':', 3)).Where(fields => fields.Length == 3).ToArray();
        return (groups.FirstOrDefault(fields => fields[1] == "name=systemd") ?? groups.FirstOrDefault(fields => fields[0] == "0"))?[2] ?? "";
    }

    /// <summary>
    /// Units made from a template are in a slice of their own, and people put kubelet into one such as <c>runtime.slice</c>. What is
    /// below a service, and what belongs to users or pods, may be anybody's.
    /// </summary>
    [GeneratedRegex(@"^/(?!(user|kubepods)[^/]*\.slice/)([^/]+\.slice/)+(?<unit>[^/]+\.service)\z")]
    private static partial Regex ServicePath();

    [GeneratedRegex(@"^(?!/user\.slice/).*(/kubepods|/(docker|cri-containerd|crio|libpod)-[^/]+\.scope|:cri-containerd:|^/docker/)")]
    private static partial Regex ContainerPath();

    /// <summary>
    /// Below <c>kubepods</c>, which kubelet may have below a root of its own. Users name the groups below their services and scopes as they
    /// like. A containerd that does not share kubelet's driver has the pods below its own service.
    /// </summary>
    [GeneratedRegex(
        """
        ^(/system\.slice/containerd\.service|(/(?!user\.slice/)[^/]+(?<!\.service|\.scope))*?)
        /(?![^/]*\.(service|scope)(/|\z))[^/]*kubepods.*?[/-]pod(?<uid>[^/.:]+)
        """,
        RegexOptions.IgnorePatternWhitespace)]
    private static partial Regex PodPath();
}
