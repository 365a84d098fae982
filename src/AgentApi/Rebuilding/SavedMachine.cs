namespace Daytwo.AgentApi.Rebuilding;

/// <summary>All that turns a stock system into one machine of an adopted cluster. It holds private keys.</summary>
/// <param name="Files">Each after the folders and links that lead to it.</param>
public sealed record SavedMachine(
    string HostName, string Architecture, SavedFile[] Files, SavedProgram[] Programs, SavedAccount[] Accounts)
{
    /// <summary>The lines of <c>/etc/hosts</c>. Kubeconfigs often name their server by one of them.</summary>
    public string[] Hosts { get => field ?? []; init; }

    /// <summary>The addresses that the machine had and its files name, also those that pods had given it.</summary>
    public string[] Addresses { get => field ?? []; init; }

    /// <summary>Enabled services among the files that run no program of the cluster, such as a local proxy.</summary>
    public string[] OtherUnits { get => field ?? []; init; }

    /// <summary>Those of the files that start the control plane as static pods; null without any.</summary>
    public SavedPod[]? Pods { get; init; }

    /// <summary>Where its member of etcd keeps its data; null when it has none.</summary>
    public string? DataFolder { get; init; }

    /// <summary>The files that services name and that are not in the copy, each with the reason.</summary>
    public string[] LeftOut { get => field ?? []; init; }

    public override string ToString() => $"the files of {HostName}";
}

public sealed record SavedPod(string Program, string Manifest, string Image);

public enum SavedKind
{
    File,
    Folder,
    Link,
}

/// <param name="Owner">The name of a user, or the number where the machine had no name for it. So is <paramref name="Group"/>.</param>
public sealed record SavedFile(string Path, SavedKind Kind, int Mode, string Owner, string Group)
{
    public byte[]? Content { get; init; }

    /// <summary>Of a link.</summary>
    public string? Target { get; init; }

    public override string ToString() => Path;
}

/// <summary>A binary. Only its release and digest are in the copy.</summary>
/// <param name="Version">Such as <c>v1.36.3</c>; null when it is no program that Daytwo can fetch.</param>
/// <param name="Place">Its file, without content.</param>
public sealed record SavedProgram(string Name, string? Version, string Digest, SavedFile Place)
{
    /// <summary>Whether the services run without it, as they do without a tool for people or a program for pods.</summary>
    public bool IsOptional { get; init; }

    /// <summary>The version of the package of its name, if that must supply it; else null.</summary>
    public string? Package { get; init; }

    /// <summary>Whether it comes with the operating system, so that any release of it will do.</summary>
    public bool IsOfSystem => Version is null && SystemPaths.IsOfPackage(Place.Path);
}

/// <summary>A user or a group.</summary>
/// <param name="Groups">Of a user: the primary group, then the others. Null for a group.</param>
public sealed record SavedAccount(string Name, uint Id, string[]? Groups);

/// <summary>What is in the copy of a machine, for people. It holds no content.</summary>
/// <param name="RecoveryKey">The fingerprint of the key for which the machine seals its files; null when it seals none.</param>
public sealed record SealingState(string? RecoveryKey, string[] Files, string[] Programs, string[] LeftOut, string[] FurtherPaths)
{
    /// <summary>Those of a proxy of the API that Daytwo does not know. They become further paths, and so stay while it is down.</summary>
    public string[] ProxyPaths { get => field ?? []; init; }

    /// <summary>Why the files do not fit into a copy; null when they do.</summary>
    public string? Excess { get; init; }
}

/// <summary>Paths that belong to the operating system.</summary>
public static class SystemPaths
{
    private static readonly string[] OfPackages = ["/usr/", "/bin/", "/sbin/", "/lib/", "/lib64/", "/snap/"];

    public static bool IsOfPackage(string path) =>
        OfPackages.Any(folder => path.StartsWith(folder, StringComparison.Ordinal)) && !path.StartsWith("/usr/local/", StringComparison.Ordinal);
}
