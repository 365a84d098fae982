using Daytwo.Pki.Issuing;

namespace Daytwo.AgentApi.State;

/// <summary>Everything that a machine should have. Applying it a second time changes nothing.</summary>
/// <param name="Host">The machine's name.</param>
public sealed record HostState(string Host)
{
    /// <summary>Programs in <c>/usr/local/bin</c>. One that is installed stays as it is: upgrades replace programs.</summary>
    public IReadOnlyList<WantedProgram> Programs { get => field ?? []; init; }

    /// <summary>Certificates. One that is there stays as it is: rotations replace certificates.</summary>
    public IReadOnlyList<WantedCertificate> Certificates { get => field ?? []; init; }

    public IReadOnlyList<WantedFile> Files { get => field ?? []; init; }

    /// <summary>Services in the order in which they start.</summary>
    public IReadOnlyList<WantedService> Services { get => field ?? []; init; }

    /// <summary>What the machine must not have any more.</summary>
    public IReadOnlyList<ReplacedPart> Replaced { get => field ?? []; init; }
}

/// <summary>A program by its SHA-256, in hexadecimal.</summary>
public sealed record WantedProgram(string Name, string Digest);

/// <summary>A text file that everyone on the machine may read.</summary>
/// <param name="Content">Null while nobody knows it yet, as in the plan of a cluster whose authorities do not exist.</param>
public sealed record WantedFile(string Path, string? Content)
{
    /// <summary>Only the first content counts: what reads it does so once, or others change it later.</summary>
    public bool Once { get; init; }
}

/// <summary>A certificate with its key in the same file, so that both change in one step. The key is made on the machine.</summary>
public sealed record WantedCertificate(string Path, Authority Signer, CertificateProfile Profile);

/// <summary>The authorities of a cluster.</summary>
public enum Authority
{
    Cluster,
    Etcd,
    FrontProxy,
}

/// <summary>A service, and the files whose change needs a restart.</summary>
public sealed record WantedService(string Name, IReadOnlyList<string> RestartedFor)
{
    /// <summary>Whether it can take over changes without a restart, so that nobody notices.</summary>
    public bool Reloads { get; init; }

    /// <summary>The same service, which also restarts when another file changes.</summary>
    public WantedService RestartsFor(string path) => this with { RestartedFor = [.. RestartedFor, path] };
}
