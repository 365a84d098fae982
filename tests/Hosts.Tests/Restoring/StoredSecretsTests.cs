using System.Security.Cryptography;
using System.Text;
using Daytwo.Hosts.Restoring;

namespace Daytwo.Hosts.Tests.Restoring;

public sealed class StoredSecretsTests
{
    private const string Path = "/registry/secrets/default/one";

    private static readonly byte[] Key = [.. Enumerable.Range(1, 32).Select(value => (byte)value)];
    private static readonly byte[] Secret = "k8s\0 an object as Kubernetes writes it"u8.ToArray();

    [Fact]
    public void Secret_is_read_with_the_key_that_the_machine_has()
    {
        Assert.Equal("its Secrets can be decrypted with key1 (aesgcm)", Check(Value("aesgcm", Gcm()), Configuration("aesgcm", Key)));
        Assert.Equal("its Secrets can be decrypted with key1 (aescbc)", Check(Value("aescbc", Cbc()), Configuration("aescbc", Key)));
        Assert.Equal("its Secrets are not encrypted", Check(Secret, null));
        Assert.Equal("its Secrets are encrypted by the KMS plugin key1, which was not asked", Check(Value("kms", Secret), null));
    }

    [Fact]
    public void Lost_or_changed_key_is_named()
    {
        Assert.Contains("key1 (aesgcm), a key that was not given", Refusal(null), StringComparison.Ordinal);
        Assert.Contains("key1 (aesgcm), a key that was not given", Refusal(Configuration("aescbc", Key)), StringComparison.Ordinal);
        Assert.Contains("another key1", Refusal(Configuration("aesgcm", [.. Key.Reverse()])), StringComparison.Ordinal);

        static string Refusal(string? configuration) =>
            Assert.Throws<HostException>(() => Check(Value("aesgcm", Gcm()), configuration)).Message;
    }

    private static string Check(byte[] value, string? configuration) => StoredSecrets.Check(Path, value, configuration);

    private static byte[] Value(string provider, byte[] content) => [.. Encoding.ASCII.GetBytes($"k8s:enc:{provider}:v1:key1:"), .. content];

    private static byte[] Gcm()
    {
        var (nonce, text, tag) = (new byte[12], new byte[Secret.Length], new byte[16]);
        using var cipher = new AesGcm(Key, tag.Length);
        cipher.Encrypt(nonce, Secret, text, tag, Encoding.UTF8.GetBytes(Path));
        return [.. nonce, .. text, .. tag];
    }

    private static byte[] Cbc()
    {
        using var cipher = Aes.Create();
        cipher.Key = Key;
        return [.. cipher.IV, .. cipher.EncryptCbc(Secret, cipher.IV)];
    }

    private static string Configuration(string provider, byte[] key) =>
        $$"""
        apiVersion: apiserver.config.k8s.io/v1
        kind: EncryptionConfiguration
        resources:
        - resources: [secrets]
          providers:
          - {{provider}}: {keys: [{name: key1, secret: "{{Convert.ToBase64String(key)}}"}]}
          - identity: {}
        """;
}
