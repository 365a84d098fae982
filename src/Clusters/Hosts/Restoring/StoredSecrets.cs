using System.Text;
using Daytwo.Kubernetes.Encryption;

namespace Daytwo.Hosts.Restoring;

/// <summary>Finds out whether this machine's kube-apiserver could decrypt a Secret as etcd has it.</summary>
internal static class StoredSecrets
{
    /// <param name="key">The Secret's key in etcd.</param>
    /// <param name="configuration">An EncryptionConfiguration, YAML; null for none.</param>
    /// <returns>How Secrets can be read, in a few words.</returns>
    /// <exception cref="HostException">They cannot.</exception>
    public static string Check(string key, ReadOnlyMemory<byte> value, string? configuration) =>
        Encoding.Latin1.GetString(value.Span).Split(':', 6) switch
        {
            ["k8s", "enc", "kms", _, var name, _] => $"its Secrets are encrypted by the KMS plugin {name}, which was not asked",
            ["k8s", "enc", var provider, _, var name, _] => Refusal(key, value, configuration) is { } refusal
                ? throw new HostException(
                    $"the Secrets of the snapshot are {refusal}: add their key to kube-apiserver's --encryption-provider-config on this machine, "
                    + "or they are lost with the cluster")
                : $"its Secrets can be decrypted with {name} ({provider})",
            ["k8s", "enc", ..] => throw new HostException("the Secrets of the snapshot are encrypted in a way that is unknown here"),
            _ => "its Secrets are not encrypted",
        };

    private static string? Refusal(string key, ReadOnlyMemory<byte> value, string? configuration)
    {
        try
        {
            var keys = configuration is null ? StorageKeys.None : StorageKeys.Parse(configuration, "EncryptionConfiguration");
            // One wrong key in 256 passes the padding of aescbc.
            return keys.Open(key, value).Span.StartsWith("k8s\0"u8) ? null : "encrypted with another key of the same name";
        }
        catch (SealedValueException e)
        {
            return e.Message;
        }
        catch (FormatException e)
        {
            throw new HostException($"kube-apiserver's --encryption-provider-config is not valid: {e.Message}", e);
        }
    }
}
