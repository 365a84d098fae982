using System.Net;
using System.Text.Json.Serialization;
using Daytwo.Kubernetes.Yaml;

namespace Daytwo.Bootstrap.Spec;

/// <summary>Reads <c>cluster.yaml</c>.</summary>
public static class SpecReader
{
    /// <param name="name">What the text is called in messages, such as its file.</param>
    /// <exception cref="BootstrapException">It does not describe a cluster; the message names each field that is wrong.</exception>
    public static ClusterSpec Read(string text, string name)
    {
        var documents = YamlReader.ReadAllStrict(text, name);
        if (documents.Count != 1)
        {
            throw new BootstrapException($"{name} has {documents.Count} documents; one cluster is expected");
        }

        return Check(Normalize(new SpecText(name).Parse(documents[0])), name);
    }

    /// <summary>Returns the spec if a cluster can be built from it.</summary>
    /// <inheritdoc cref="Read"/>
    public static ClusterSpec Check(ClusterSpec spec, string name)
    {
        var faults = SpecChecks.Of(spec);
        return faults.Count == 0 ? spec : throw new BootstrapException($"{name}: {string.Join($"\n{name}: ", faults)}");
    }

    /// <summary>
    /// Refuses a spec that lets machines fetch programs over an open line, or gives them too old a containerd. Only for commands that
    /// set them up: with such a spec, a cluster can still be restored, verified and taken apart.
    /// </summary>
    /// <exception cref="BootstrapException">The message says what to use instead.</exception>
    public static ClusterSpec CheckMirror(ClusterSpec spec, string name) =>
        SpecChecks.SetupFault(spec) is { } fault ? throw new BootstrapException($"{name}: {fault}") : spec;

    /// <summary>
    /// Ranges as AWS and Kubernetes write them: 203.0.113.7/24 would never be found again. Versions as their publisher names them.
    /// </summary>
    private static ClusterSpec Normalize(ClusterSpec spec) => spec with
    {
        Versions = new VersionsSpec
        {
            Kubernetes = Release(spec.Versions.Kubernetes),
            Etcd = Release(spec.Versions.Etcd),
            Containerd = Release(spec.Versions.Containerd),
        },
        Network = spec.Network with { Pods = Range(spec.Network.Pods), Services = Range(spec.Network.Services) },
        Ec2 = spec.Ec2 is { } ec2 ? ec2 with { SshFrom = [.. ec2.SshFrom.Select(Range)], ApiFrom = [.. ec2.ApiFrom.Select(Range)] } : null,
    };

    private static string Range(string text) => IPNetwork.TryParse(text, out var range) ? range.ToString() : text;

    private static string Release(string version) => char.IsAsciiDigit(version.FirstOrDefault()) ? "v" + version : version;
}

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    UnmappedMemberHandling = JsonUnmappedMemberHandling.Disallow,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    UseStringEnumConverter = true)]
[JsonSerializable(typeof(ClusterSpec))]
public sealed partial class SpecJson : JsonSerializerContext;
