using System.Text.Json.Nodes;
using System.Text.Json.Serialization;

namespace Daytwo.Kubernetes.Configuration.Kubeconfigs;

/// <summary>A kubeconfig file. Its entries are read only when they are used, so that a broken one does no harm to the others.</summary>
internal sealed record KubeconfigBody
{
    [JsonPropertyName("current-context")]
    public string? CurrentContext { get; init; }

    public IReadOnlyList<NamedEntry?>? Clusters { get; init; }

    public IReadOnlyList<NamedEntry?>? Users { get; init; }

    public IReadOnlyList<NamedEntry?>? Contexts { get; init; }

    /// <summary>An entry of any of the three lists; each list uses its own member.</summary>
    public sealed record NamedEntry(JsonNode? Name, JsonNode? Cluster, JsonNode? User, JsonNode? Context)
    {
        public override string ToString() => $"{Name}";
    }
}

internal sealed record KubeconfigContext
{
    public string? Cluster { get; init; }

    public string? User { get; init; }

    public string? Namespace { get; init; }
}

public sealed record KubeconfigCluster
{
    public string? Server { get; init; }

    [JsonPropertyName("certificate-authority")]
    public string? CertificateAuthority { get; init; }

    [JsonPropertyName("certificate-authority-data")]
    public string? CertificateAuthorityData { get; init; }

    [JsonPropertyName("insecure-skip-tls-verify")]
    public bool InsecureSkipTlsVerify { get; init; }

    [JsonPropertyName("tls-server-name")]
    public string? TlsServerName { get; init; }

    [JsonPropertyName("proxy-url")]
    public string? ProxyUrl { get; init; }

    public IReadOnlyList<Extension>? Extensions { get; init; }

    /// <summary>The extension that is meant for exec plugins.</summary>
    public JsonNode? ExecConfig => Extensions?.FirstOrDefault(e => e.Name == "client.authentication.k8s.io/exec")?.Value;

    public override string ToString() => "a kubeconfig's cluster";

    public sealed record Extension(string? Name, [property: JsonPropertyName("extension")] JsonNode? Value);
}

public sealed record KubeconfigUser
{
    [JsonPropertyName("client-certificate")]
    public string? ClientCertificate { get; init; }

    [JsonPropertyName("client-certificate-data")]
    public string? ClientCertificateData { get; init; }

    [JsonPropertyName("client-key")]
    public string? ClientKey { get; init; }

    [JsonPropertyName("client-key-data")]
    public string? ClientKeyData { get; init; }

    public string? Token { get; init; }

    public string? TokenFile { get; init; }

    public string? Username { get; init; }

    [JsonPropertyName("as")]
    public string? Impersonate { get; init; }

    [JsonPropertyName("as-uid")]
    public string? ImpersonateUid { get; init; }

    [JsonPropertyName("as-groups")]
    public IReadOnlyList<string>? ImpersonateGroups { get; init; }

    [JsonPropertyName("as-user-extra")]
    public IReadOnlyDictionary<string, IReadOnlyList<string>>? ImpersonateExtra { get; init; }

    [JsonPropertyName("auth-provider")]
    public KubeconfigAuthProvider? AuthProvider { get; init; }

    public KubeconfigExec? Exec { get; init; }

    public override string ToString() => "a kubeconfig's user";
}

/// <summary>A login that was built into kubectl.</summary>
public sealed record KubeconfigAuthProvider(string? Name, IReadOnlyDictionary<string, string?>? Config)
{
    public override string ToString() => Name ?? "";
}

/// <summary>How to run a program that prints credentials.</summary>
public sealed record KubeconfigExec
{
    public string? ApiVersion { get; init; }

    public string? Command { get; init; }

    public IReadOnlyList<string>? Args { get; init; }

    public IReadOnlyList<Variable>? Env { get; init; }

    public string? InstallHint { get; init; }

    public bool ProvideClusterInfo { get; init; }

    /// <summary><c>Never</c>, <c>IfAvailable</c> or <c>Always</c>.</summary>
    public string? InteractiveMode { get; init; }

    public sealed record Variable(string? Name, string? Value)
    {
        public override string ToString() => Name ?? "";
    }
}
