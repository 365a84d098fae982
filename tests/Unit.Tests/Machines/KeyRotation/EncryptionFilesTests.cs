using Daytwo.Agent.Procedures.KeyRotation;
using Daytwo.AgentApi;
using Daytwo.AgentApi.KeyRotation;

namespace Daytwo.Unit.Tests.Machines.KeyRotation;

public sealed class EncryptionFilesTests : IDisposable
{
    private const string File = "/etc/encryption.yaml";

    private const string Mixed =
        """
        kind: EncryptionConfig
        apiVersion: v1
        resources:
        - {resources: [events], providers: [{identity: {}}]}
        - {resources: ['*.vault.example'], providers: [{kms: {name: vault, endpoint: 'unix:///vault'}}]}
        - resources: [secrets]
          providers:
          - aescbc: {keys: [{name: key2, secret: c2Vj+/8=}, {name: key1, secret: b2xk}]}
          - identity: {}
        - {resources: ['*.*'], providers: [{aesgcm: {keys: [{name: rest, secret: cmVzdA==}]}}]}
        """;

    private readonly TestMachine _machine = new();

    private EncryptionFiles Present => new(_machine.Files, File);

    public void Dispose() => _machine.Dispose();

    [Fact]
    public void New_key_is_second_then_first_and_exemptions_and_kms_stay()
    {
        _machine.Write(File, Mixed);
        var key = Present.Generate(DateTimeOffset.UnixEpoch);

        Twice(files => files.Trust(key));
        Assert.Equal(["key2", key.Id, "key1", "identity", "rest"], Present.Trusted);
        Twice(files => files.Use(key));
        Assert.Equal(["k8s:enc:aescbc:v1:key2:", "k8s:enc:aescbc:v1:key1:", "k8s:enc:aesgcm:v1:rest:"], Present.RetiringPrefixes);
        Twice(files => files.Drop("key2", Day(0)));

        Assert.Equal([key.Id, "identity"], Present.Trusted);
        Assert.Equal($"k8s:enc:aescbc:v1:{key.Id}:", Present.PrefixOf("shop.example", "orders"));
        Assert.Null(Present.PrefixOf("", "events"));
        Assert.Null(Present.PrefixOf("vault.example", "leases"));
        Assert.Equal(["*.vault.example"], Present.LeftAlone);
        Assert.Contains("c2Vj+/8=", _machine.Files.Read(File + ".retired"), StringComparison.Ordinal);
    }

    [Fact]
    public void Each_entry_goes_back_to_its_own_key()
    {
        _machine.Write(File, Mixed);
        var (old, key) = (Present.Active, Present.Generate(DateTimeOffset.UnixEpoch));
        Twice(files => files.Trust(key));
        Twice(files => files.Use(key));

        Twice(files => files.Use(old));
        Twice(files => files.Drop(key.Id, Day(0)));

        Assert.Equal(["key2", "identity", "rest"], Present.Trusted);
        Assert.Equal("k8s:enc:aesgcm:v1:rest:", Present.PrefixOf("apps", "deployments"));
    }

    [Fact]
    public void Plain_text_gets_encrypted_and_a_restore_recalls_every_retired_key()
    {
        Assert.Equal("identity", Present.Active.Id);
        string[] keys = [Rotate(Day(0)), Rotate(Day(1)), Rotate(Day(2))];

        Twice(files => files.Recall());

        Assert.Equal([keys[2], "identity", keys[1], keys[0]], Present.Trusted);
        Assert.Null(Present.PrefixOf("", "configmaps"));
    }

    [Fact]
    public void Retired_key_goes_when_the_oldest_snapshot_is_a_day_newer()
    {
        string[] keys = [Rotate(Day(0)), Rotate(Day(10)), Rotate(Day(20))];

        Assert.Empty(Present.Prune(Day(10.9)));
        Twice(files => files.Prune(Day(11)));
        Assert.Equal([new RetiredKey(keys[1], Day(20))], Present.Retired);
        Twice(files => files.Prune(Day(21)));

        Assert.Empty(Present.Retired);
        Assert.Empty(Present.Recall());
        Assert.Equal([keys[2], "identity"], Present.Trusted);
    }

    /// <summary>That release has rotated on the days 0, 10 and 20.</summary>
    [Fact]
    public void Keys_that_c922855f_retired_keep_their_times_and_are_recalled()
    {
        var folder = Path.Combine(AppContext.BaseDirectory, "Machines", "KeyRotation", "testdata", "c922855f");
        foreach (var file in Directory.GetFiles(folder))
        {
            _machine.Write("/etc/" + Path.GetFileName(file), System.IO.File.ReadAllText(file));
        }

        var retired = Present.Retired.OrderBy(key => key.RetiredAt).ToArray();
        Twice(files => files.Recall());

        Assert.Equal([Day(10), Day(20)], retired.Select(key => key.RetiredAt));
        Assert.All(retired, key => Assert.Contains(key.Id, Present.Trusted));
    }

    [Fact]
    public void Key_that_a_restore_recalled_stays_for_the_snapshots_that_follow()
    {
        string[] keys = [Rotate(Day(0)), Rotate(Day(10))];
        Twice(files => files.Recall());

        Assert.Empty(Present.Prune(Day(30)));
        Rotate(Day(40));

        Assert.Empty(Present.Prune(Day(30)));
        Assert.Contains(new RetiredKey(keys[0], Day(40)), Present.Retired);
    }

    [Fact]
    public void Key_without_a_time_counts_as_retired_when_the_ring_last_changed()
    {
        _machine.Write(File + ".retired", "resources: [{resources: ['*.*'], providers: [{aescbc: {keys: [{name: key1, secret: b2xk}]}}]}]");
        System.IO.File.SetLastWriteTimeUtc(_machine.Files.Locate(File + ".retired"), Day(5).UtcDateTime);

        Rotate(Day(10));
        Rotate(Day(20));

        Assert.Contains(new RetiredKey("key1", Day(5)), Present.Retired);
    }

    [Theory]
    [InlineData("resources: [{resources: [secrets], providers: [{kms: {name: a}}]}]", "a KMS plugin encrypts secrets: rotate the key in your KMS")]
    [InlineData("resources: [{resources: [secrets]}]", File + " has an entry without providers")]
    [InlineData("resources: {secret: c2VjcmV0", File + " is not a valid EncryptionConfiguration")]
    [InlineData("", File + " is not a valid EncryptionConfiguration")]
    public void Refusal_names_the_reason_and_no_key(string text, string reason)
    {
        _machine.Write(File, text);

        Assert.Equal(reason, Assert.Throws<HostException>(() => Present.Active).Message);
    }

    private static DateTimeOffset Day(double number) => DateTimeOffset.UnixEpoch.AddDays(number);

    /// <returns>The name of the new key.</returns>
    private string Rotate(DateTimeOffset now)
    {
        var (old, key) = (Present.Active.Id, Present.Generate(now));
        Twice(files => files.Trust(key));
        Twice(files => files.Use(key));
        Twice(files => files.Drop(old, now));
        return key.Id;
    }

    /// <summary>As after a crash.</summary>
    private void Twice(Func<EncryptionFiles, Dictionary<string, string>> change)
    {
        foreach (var (path, text) in Enumerable.Range(0, 2).SelectMany(_ => change(Present)))
        {
            _machine.Write(path, text);
        }
    }
}
