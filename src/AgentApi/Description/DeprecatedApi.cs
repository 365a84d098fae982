namespace Daytwo.AgentApi.Description;

/// <summary>An API that someone has used since this machine's kube-apiserver started, and that a later release removes.</summary>
/// <param name="Name">Group, version and resource, such as <c>networking.k8s.io/v1beta1/ipaddresses</c>.</param>
/// <param name="RemovedIn">Such as <c>1.37</c>.</param>
/// <param name="Callers">Those whom the audit log names.</param>
public sealed record DeprecatedApi(string Name, string RemovedIn, IReadOnlyList<string> Callers)
{
    public static string NameOf(string? group, string? version, string? resource) =>
        string.IsNullOrEmpty(group) ? $"{version}/{resource}" : $"{group}/{version}/{resource}";
}
