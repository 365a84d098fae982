using System.Diagnostics.CodeAnalysis;
using System.Text;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Json;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Objects;
using Daytwo.Kubernetes.Requests;
using Daytwo.Kubernetes.Results;
using Daytwo.Releases;

namespace Daytwo.AgentApi.Joining;

/// <summary>The user and password of a cluster's mirror. They are in a Secret, because the role <c>view</c> reads all ConfigMaps.</summary>
public static class MirrorLogin
{
    /// <summary>The key of the cluster's ConfigMap that is there if the mirror has a login.</summary>
    public const string Marker = "mirrorSecret";

    public const string SecretName = "mirror";

    private const string AddressKey = "url";

    public static bool IsIn([NotNullWhen(true)] string? mirror) =>
        mirror is not null && Mirrors.WithoutLogin(mirror) != mirror;

    /// <summary>The mirror with its login.</summary>
    /// <remarks>The Secret has the whole address, so that no edit of the ConfigMap sends the login elsewhere.</remarks>
    /// <param name="mirror">As <paramref name="description"/> names it.</param>
    /// <returns>Null when it has a login, and the Secret is missing or is for another address.</returns>
    /// <exception cref="ApiErrorException">The API refuses to show the Secret.</exception>
    public static async Task<string?> Add(KubernetesClient client, ConfigMap description, string mirror, CancellationToken ct)
    {
        if (description.Data?.ContainsKey(Marker) != true)
        {
            return mirror;
        }

        var secret = (await client.Get(Secret.Resource, JoinOrder.Namespace, SecretName, ct)).OrNull();
        var address = Encoding.UTF8.GetString(secret?.Data?.GetValueOrDefault(AddressKey) ?? []);
        return Mirrors.WithoutLogin(address) == mirror ? address : null;
    }

    public static async Task Write(KubernetesClient client, string mirror, ApplyRequest request, CancellationToken ct)
    {
        var write = new SecretWrite(
            new ObjectMetaWrite { Name = SecretName, Namespace = JoinOrder.Namespace },
            new Dictionary<string, byte[]> { [AddressKey] = Encoding.UTF8.GetBytes(mirror) });
        var format = KubernetesJson.Default.SecretWrite;
        (await client.Apply(Secret.Resource, JoinOrder.Namespace, SecretName, write, format, request, ct)).Required();
    }

    public static async Task Delete(KubernetesClient client, CancellationToken ct) =>
        (await client.Delete(Secret.Resource.Type, JoinOrder.Namespace, SecretName, null, ct)).OrNull();
}
