using System.Security.Cryptography;
using System.Text;

namespace Daytwo.Cluster.Tests.Restoring;

/// <summary>Objects as kube-apiserver stores them with the provider aesgcm. Each key follows from its name.</summary>
internal static class Encrypted
{
    public static byte[] Value(string path, string key)
    {
        var plain = "k8s\0 an object"u8;
        var (nonce, text, tag) = (RandomNumberGenerator.GetBytes(12), new byte[plain.Length], new byte[16]);
        using var cipher = new AesGcm(Secret(key), tag.Length);
        cipher.Encrypt(nonce, plain, text, tag, Encoding.UTF8.GetBytes(path));
        return [.. Encoding.UTF8.GetBytes($"k8s:enc:aesgcm:v1:{key}:"), .. nonce, .. text, .. tag];
    }

    public static string Configuration(string key, string resource = "secrets") =>
        $$$"""
        {"apiVersion": "apiserver.config.k8s.io/v1", "kind": "EncryptionConfiguration",
         "resources": [{"resources": ["{{{resource}}}"], "providers": [
          {"aesgcm": {"keys": [{"name": "{{{key}}}", "secret": "{{{Convert.ToBase64String(Secret(key))}}}"}]}}, {"identity": {}}]}]}
        """;

    private static byte[] Secret(string key) => SHA256.HashData(Encoding.UTF8.GetBytes(key));
}
