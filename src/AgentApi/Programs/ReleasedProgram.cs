namespace Daytwo.AgentApi.Programs;

/// <summary>A program of a release.</summary>
/// <param name="Version">Such as <c>v1.36.3</c>.</param>
public sealed record ReleasedProgram(string Name, string Version)
{
    /// <summary>The name of all CNI plugins together.</summary>
    public const string Plugins = "cni-plugins";

    /// <summary>Whether to store all programs of an archive, and not only those that are installed already.</summary>
    public bool New { get; init; }

    /// <summary>
    /// The SHA-256 of the release's file, where <see cref="Daytwo.AgentApi.Protocol.Verbs.FindRelease"/> has said it; null for the published one.
    /// </summary>
    public string? Sha256 { get; init; }
}

/// <summary>A file of a release.</summary>
/// <param name="Address">Where its publisher has it, such as <c>dl.k8s.io/release/v1.36.3/bin/linux/amd64/kubelet</c>.</param>
public sealed record ReleasedFile(string Address, string Sha256);
