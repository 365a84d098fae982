using System.Text.Json;
using System.Text.Json.Serialization;
using Daytwo.AgentApi.Members;

namespace Daytwo.AgentApi.Facts;

/// <summary>What a machine of a cluster knows of itself. Setup writes it first, and every later operation uses it.</summary>
/// <param name="Cluster">The cluster's name.</param>
/// <param name="Name">The machine's name in the cluster.</param>
/// <param name="MachineId">Tells a copy of the disk from the machine.</param>
public sealed record HostProfile(string Cluster, string Name, string MachineId, IReadOnlyList<HostComponent> Components)
{
    public const string Path = OwnNames.Folder + "host.json";

    /// <summary>How a controller reaches its member of etcd; null on other machines.</summary>
    public EtcdAccess? Etcd { get; init; }

    /// <summary>The addresses of a worker's pods, such as <c>10.200.1.0/24</c>; null when Daytwo did not choose them.</summary>
    public string? Pods { get; init; }

    /// <summary>
    /// Where the machine gets releases of Kubernetes: an address or a folder with copies, each below the host that it comes from. Null for
    /// the publisher.
    /// </summary>
    public string? Mirror { get; init; }

    /// <summary>The SHA-256 of files of releases, by program and version. The machine takes no others.</summary>
    public IReadOnlyDictionary<string, IReadOnlyDictionary<string, string>>? Digests { get; init; }

    /// <summary>Where the agent goes when the server in its kubeconfig does not answer; null where that is a load balancer.</summary>
    public IReadOnlyList<string>? OtherApiServers { get; init; }

    /// <summary>Someone else set the machine up: Daytwo only put its agent there.</summary>
    public bool Adopted { get; init; }

    /// <summary>Whether the machine runs a control plane. Only there are the cluster's authorities, also where etcd has none.</summary>
    [JsonIgnore]
    public bool IsController => Etcd is not null || Components.Any(component => component.Program == "kube-apiserver");

    public string ToJson() => JsonSerializer.Serialize(this, ProfileJson.Default.HostProfile) + "\n";

    /// <summary>The program that a unit runs. On an adopted machine the unit may have another name.</summary>
    public string ProgramOf(string unit) =>
        Components.FirstOrDefault(component => component.Unit == unit)?.Program ?? System.IO.Path.GetFileNameWithoutExtension(unit);

    /// <summary>The unit that runs a program.</summary>
    public string UnitOf(string program) =>
        Components.FirstOrDefault(component => component.Program == program)?.Unit ?? program + ".service";

    /// <returns>The unit of this machine's apiserver, if <paramref name="unit"/> runs etcd; otherwise null.</returns>
    public string? ApiServerBeside(string unit) =>
        ProgramOf(unit) == "etcd" ? Components.FirstOrDefault(component => component.Program == "kube-apiserver")?.Unit : null;
}

/// <summary>A program that a machine runs.</summary>
/// <param name="Unit">The service that runs it.</param>
/// <param name="Certificates">The files of the certificates that it uses.</param>
public sealed record HostComponent(string Program, string Unit, IReadOnlyList<string> Certificates);

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    UseStringEnumConverter = true)]
[JsonSerializable(typeof(HostProfile))]
public sealed partial class ProfileJson : JsonSerializerContext;
