using Daytwo.Cloud.Aws;
using Daytwo.Crds;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Results;

namespace Daytwo.Operator.Secrets;

/// <summary>
/// Reads the Secrets that specs name, in the one namespace where they may be. Nothing is cached, so a rotated Secret takes effect with the
/// next read.
/// </summary>
public sealed class NamedSecrets(KubernetesClient client, string ns)
{
    /// <summary>Whose rights the client has, to begin a sentence.</summary>
    public string Reader { get; init; } = "The operator";

    /// <exception cref="SecretProblemException">It is missing, or may not be read.</exception>
    public async Task<Secret> Get(SecretReference reference, CancellationToken ct)
    {
        var result = await client.Get(Secret.Resource, ns, reference.Name, ct);
        return result.Succeeded(out var secret) ? secret : result.Error.Kind switch
        {
            ApiErrorKind.NotFound => throw new SecretProblemException(
                "SecretMissing", $"The Secret {ns}/{reference.Name} does not exist; create it"),
            ApiErrorKind.Forbidden => throw new SecretProblemException(
                "SecretForbidden", $"{Reader} may not read the Secret {ns}/{reference.Name}: {result.Error.Message}"),
            _ => throw new ApiErrorException(result.Error),
        };
    }
}

/// <summary>What is in Secrets.</summary>
public static class SecretValues
{
    /// <exception cref="SecretProblemException">The Secret has no such key.</exception>
    public static string Text(this Secret secret, string key)
    {
        if (secret.Data?.GetValueOrDefault(key) is not { Length: > 0 } bytes)
        {
            throw new SecretProblemException("SecretIncomplete", $"{secret} has no key {key}; add it");
        }

        using var reader = new StreamReader(new MemoryStream(bytes));
        return reader.ReadToEnd();
    }

    /// <summary>Credentials for AWS and what speaks like it.</summary>
    /// <exception cref="SecretProblemException">The Secret is incomplete.</exception>
    public static AwsKey AwsKey(this Secret secret) => new(
        secret.Text(SecretKeys.AwsAccessKeyId).Trim(),
        secret.Text(SecretKeys.AwsSecretAccessKey).Trim(),
        secret.Data?.ContainsKey(SecretKeys.AwsSessionToken) == true ? secret.Text(SecretKeys.AwsSessionToken).Trim() : null);
}

/// <summary>A Secret that is missing or cannot be used. The text never contains what the Secret holds.</summary>
/// <param name="reason">For a condition.</param>
public sealed class SecretProblemException(string reason, string message) : Exception(message)
{
    public string Reason => reason;
}
