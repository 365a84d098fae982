namespace Daytwo.Cloud.Catalog;

/// <summary>What a machine of a type has.</summary>
/// <param name="Name">Such as <c>m7i.large</c>.</param>
/// <param name="Cpus">Virtual processors.</param>
/// <param name="MemoryBytes">Of the machine. What its operating system finds is a little less.</param>
/// <param name="Architecture">As Kubernetes names it: <c>amd64</c> or <c>arm64</c>.</param>
public sealed record InstanceType(string Name, int Cpus, long MemoryBytes, string Architecture, int Gpus);
