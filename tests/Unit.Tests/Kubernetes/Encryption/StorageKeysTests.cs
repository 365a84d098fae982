using System.Security.Cryptography;
using System.Text;
using Daytwo.Kubernetes.Encryption;

namespace Daytwo.Unit.Tests.Kubernetes.Encryption;

public sealed class StorageKeysTests
{
    private const string Path = "/registry/secrets/kinds/one";
    private static readonly byte[] Secret = Encoding.ASCII.GetBytes(new string('k', 32));
    private static readonly byte[] Plain = Encoding.ASCII.GetBytes("k8s\0 and a Secret");

    /// <summary>What kube-apiserver 1.36 stored, with 32 times 'k' as key.</summary>
    private const string Boxed =
        "azhzOmVuYzpzZWNyZXRib3g6djE6a2V5MTpEvGWMDi4IBIKgX13glawciGTftf3PpjecmKyQsyUgy4lyBdD/KHz1vhRu5Tc8fRdLB+LhNzJwVaDstFJoBFAPOCLKOQn31LlWXaHnrPI82lWs8XoRHKFGb3R7nOgotpf1WLbcHrgAKbd0JMVtkf7qG3J79UbPdjA8/bYaFd09PNXiGUnfZ6h2XKaaaxgX09DfhxrXAsfHV1vfHHk6sP8ifm1kcfUkd3v1QjlD2fn/KPbBWh222M0F5EcARFI/Ro/u2A09gc4tirGMNJIkCb5aOf88V79zGjGgBNPwuoMHA+ypzQF084zAjEq82FptE4Uq28uUvQ2uDt61brttvnwIaQEjpv5MjmV9xPq2Hg==";

    [Theory]
    [InlineData("aescbc")]
    [InlineData("aesgcm")]
    public void Value_is_decrypted_with_the_key_that_it_names(string provider) =>
        Assert.Equal(Plain, Keys(provider, Secret).Open(Path, Stored(provider)).ToArray());

    [Theory]
    [InlineData("2026-01-02T10:00:00Z")]
    [InlineData("Schlüssel 1")]
    public void Key_may_have_any_name(string name) =>
        Assert.Equal(Plain, Keys("aescbc", Secret, name).Open(Path, Stored("aescbc", name)).ToArray());

    [Theory]
    [InlineData("a2tra2tra2tra2tra2tra2tra2tra2tra2tra2tra2t=")]
    [InlineData("a2tra2tra2tra2tra2tra2tra2tra2tra2tra2tra2v=")]
    [InlineData("\"a2tra2tra2tra2tra2tra2tra2tra2tra2tra2tra2s=\\n\"")]
    public void Secret_is_read_as_leniently_as_by_the_apiserver(string secret) =>
        Assert.Equal(Plain, Keys("aesgcm", secret).Open(Path, Stored("aesgcm")).ToArray());

    [Fact]
    public void Secretbox_of_a_real_apiserver_is_decrypted() =>
        Assert.StartsWith("k8s\0", Encoding.Latin1.GetString(Keys("secretbox", Secret).Open(Path, Convert.FromBase64String(Boxed)).Span));

    [Theory]
    [InlineData("aescbc")]
    [InlineData("aesgcm")]
    [InlineData("secretbox")]
    public void Every_other_key_of_the_same_name_is_refused(string provider)
    {
        var value = provider == "secretbox" ? Convert.FromBase64String(Boxed) : Stored(provider);

        // Among so many, some leave a valid padding of aescbc.
        foreach (var other in Enumerable.Range(0, 2000).Select(number => SHA256.HashData(BitConverter.GetBytes(number))))
        {
            var refused = Assert.Throws<SealedValueException>(() => Keys(provider, other).Open(Path, value));
            Assert.Equal($"encrypted with another key1 ({provider}) than the given one, or damaged", refused.Message);
        }
    }

    [Fact]
    public void Value_moved_to_another_place_is_refused_where_the_cipher_shows_it() =>
        Assert.Throws<SealedValueException>(() => Keys("aesgcm", Secret).Open("/registry/secrets/kinds/other", Stored("aesgcm")));

    [Fact]
    public void Missing_key_is_named() => Assert.Equal(
        "encrypted with key1 (aesgcm), a key that was not given",
        Assert.Throws<SealedValueException>(() => StorageKeys.None.Open(Path, Stored("aesgcm"))).Message);

    [Fact]
    public void Value_of_a_kms_plugin_needs_an_apiserver() => Assert.Equal(
        "encrypted by the KMS plugin vault, which only a running kube-apiserver can ask",
        Assert.Throws<SealedValueException>(() => StorageKeys.None.Open(Path, "k8s:enc:kms:v2:vault:xyz"u8.ToArray())).Message);

    [Fact]
    public void Value_that_is_not_encrypted_stays_as_it_is() => Assert.Equal(Plain, StorageKeys.None.Open(Path, Plain).ToArray());

    [Theory]
    [InlineData("kind: Secret", "is not an EncryptionConfiguration")]
    [InlineData("{kind: EncryptionConfiguration, resources: [{providers: [{aescbc: {keys: [{name: a, secret: c2VjcmV0}]}}]}]}", "the secret of the key a (aescbc) is not 16, 24 or 32 bytes")]
    [InlineData("kind: 1", "is not an EncryptionConfiguration")]
    [InlineData("{kind: EncryptionConfiguration, resources: [{providers: [{aescbc: {keys: [{name: 1, secret: 2}]}}]}]}", "the secret of the key 1 ")]
    public void File_without_usable_keys_is_refused_without_showing_them(string yaml, string message)
    {
        var refused = Assert.Throws<FormatException>(() => StorageKeys.Parse(yaml, "file")).Message;
        Assert.Contains(message, refused, StringComparison.Ordinal);
        Assert.DoesNotContain("c2VjcmV0", refused, StringComparison.Ordinal);
    }

    private static StorageKeys Keys(string provider, byte[] secret, string name = "key1") =>
        Keys(provider, Convert.ToBase64String(secret), name);

    private static StorageKeys Keys(string provider, string secret, string name = "key1") => StorageKeys.Parse(
        $$"""
        apiVersion: apiserver.config.k8s.io/v1
        kind: EncryptionConfiguration
        resources:
        - resources: [secrets]
          providers:
          - {{provider}}: {keys: [{name: "{{name}}", secret: {{secret}}}]}
          - identity: {}
        """,
        "keys.yaml");

    private static byte[] Stored(string provider, string name = "key1")
    {
        byte[] prefix = Encoding.UTF8.GetBytes($"k8s:enc:{provider}:v1:{name}:");
        if (provider == "aescbc")
        {
            using var aes = Aes.Create();
            aes.Key = Secret;
            var vector = new byte[16];
            return [.. prefix, .. vector, .. aes.EncryptCbc(Plain, vector)];
        }

        var (nonce, text, tag) = (RandomNumberGenerator.GetBytes(12), new byte[Plain.Length], new byte[16]);
        using var gcm = new AesGcm(Secret, tag.Length);
        gcm.Encrypt(nonce, Plain, text, tag, Encoding.UTF8.GetBytes(Path));
        return [.. prefix, .. nonce, .. text, .. tag];
    }
}
