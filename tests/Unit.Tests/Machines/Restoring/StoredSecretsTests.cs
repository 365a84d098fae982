using System.Security.Cryptography;
using System.Text;
using Daytwo.Agent.Procedures.Restoring;
using Daytwo.AgentApi.Restoring;

namespace Daytwo.Unit.Tests.Machines.Restoring;

public sealed class StoredSecretsTests
{
    private const string Path = "/registry/secrets/default/one";

    private static readonly byte[] Key = [.. Enumerable.Range(1, 32).Select(value => (byte)value)];
    private static readonly byte[] Secret = "k8s\0 an object as Kubernetes writes it"u8.ToArray();

    [Fact]
    public void Secret_is_read_with_the_key_that_the_machine_has()
    {
        Assert.Null(Missing(Value("aesgcm", Gcm()), Configuration("aesgcm", Key)));
        Assert.Null(Missing(Value("aescbc", Cbc()), Configuration("aescbc", Key)));
        Assert.Null(Missing(Secret, Configuration("aescbc", Key)));
        Assert.Null(Missing(Secret, null));
    }

    [Fact]
    public void Lost_or_changed_key_is_named()
    {
        var value = Value("aesgcm", Gcm());

        Assert.Equal("the key key1 (aesgcm)", Missing(value, null));
        Assert.Equal("the key key1 (aesgcm)", Missing(value, Configuration("aescbc", Key)));
        Assert.StartsWith("another key named key1", Missing(value, Configuration("aesgcm", [.. Key.Reverse()])), StringComparison.Ordinal);
    }

    [Fact]
    public void Key_with_another_name_is_no_namesake_of_the_lost_one()
    {
        var other = Configuration("aesgcm", [.. Key.Reverse()]).Replace("key1", "key2", StringComparison.Ordinal);

        Assert.Equal(Missing(Value("aesgcm", Gcm()), null), Missing(Value("aesgcm", Gcm()), other));
    }

    [Fact]
    public void Only_the_providers_for_Secrets_count()
    {
        var configuration = Configuration("aesgcm", Key);
        var forPods = configuration.Replace("[secrets]", "[pods]", StringComparison.Ordinal);
        var withPlugin = configuration.Replace("identity: {}", "kms: {name: key1}", StringComparison.Ordinal);

        Assert.Equal("the key key1 (aesgcm)", Missing(Value("aesgcm", Gcm()), forPods));
        Assert.Equal("the provider 'identity' for plain text", Missing(Secret, withPlugin));
        Assert.Equal("the KMS plugin key1", Missing(Value("kms", Secret), configuration));
        Assert.Null(Missing(Value("kms", Secret), withPlugin));
    }

    [Theory]
    [InlineData("secrets", null), InlineData("'*.*'", "the KMS plugin key1")]
    public void Later_entry_counts_only_if_it_names_the_resource(string resource, string? missing)
    {
        var configuration = Configuration("aesgcm", Key) + $"\n- resources: [{resource}]\n  providers: [kms: {{name: key1}}]";

        Assert.Equal(missing, Missing(Value("kms", Secret), configuration));
    }

    [Fact]
    public void Result_of_a_drill_says_how_Secrets_are_stored()
    {
        Assert.Equal("it has no Secrets", Describe());
        Assert.Equal("its Secrets are encrypted by the KMS plugin key1, which was not asked", Describe(Value("kms", Secret)));
        Assert.Equal("its Secrets are not encrypted, or can be decrypted with key1 (aesgcm)", Describe(Value("aesgcm", Gcm()), Secret));

        static string Describe(params byte[][] values) =>
            StoredSecrets.Describe(values.Select(value => new StoredSample(StoredKind.Secret, Path, value, new("", "secrets"))));
    }

    private static string? Missing(byte[] value, string? configuration) =>
        new StoredSecrets(configuration).Missing(new StoredSample(StoredKind.Secret, Path, value, new("", "secrets")));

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
