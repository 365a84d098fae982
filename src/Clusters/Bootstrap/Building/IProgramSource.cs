using System.Runtime.InteropServices;

namespace Daytwo.Bootstrap.Building;

/// <summary>Where the programs of pinned releases come from.</summary>
public interface IProgramSource
{
    /// <param name="version">Such as <c>v1.36.3</c>; null for any.</param>
    /// <exception cref="BootstrapException">It cannot be had; the message says what to do.</exception>
    Task<ProgramFile> Find(string name, string? version, CancellationToken ct);

    /// <summary>The source of the same programs for machines with an architecture.</summary>
    IProgramSource ForArchitecture(Architecture architecture) => this;

    /// <summary>The versions of a program that need no download.</summary>
    IReadOnlyList<Version> VersionsAtHand(string name) => [];
}

/// <summary>A program for the machines of a cluster.</summary>
/// <param name="Digest">Its SHA-256, in hexadecimal.</param>
public sealed record ProgramFile(string Name, string Path, string Digest);
