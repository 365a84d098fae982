using System.CommandLine;
using Daytwo.Agent.Machines.Keys;
using Daytwo.AgentApi.Keys;
using Daytwo.Cli;
using Daytwo.Cli.Clusters;
using Daytwo.LocalCluster;
using Daytwo.Unit.Tests.Cli.Support;

namespace Daytwo.Unit.Tests.Cli.Clusters;

/// <summary>Whoever can write to the store chooses the names of the copies, and all that is not sealed in them.</summary>
public sealed class StoredKeysChoiceTests : IDisposable
{
    private readonly FakeTimeProvider _time = new(new DateTimeOffset(2026, 5, 1, 0, 0, 0, TimeSpan.Zero));
    private readonly string _recoveryKey = RecoveryKey.Create();
    private readonly ScratchFolder _folder = new();
    private readonly TestMachine _machine = new();

    public void Dispose()
    {
        _machine.Dispose();
        _folder.Dispose();
    }

    [Fact]
    public async Task Old_copy_under_a_newer_name_loses()
    {
        var leaked = Seal(_machine);
        _machine.Write(KeyPaths.ServiceAccountKey, "the key that replaced it");
        var current = Seal(_machine);

        var chosen = await Choose(current.Identity, leaked.Text, current.Text, Redated(leaked));

        Assert.Equal(current.Text, chosen);
    }

    [Fact]
    public async Task Later_copy_without_the_identity_does_not_win_and_other_files_do_not_disturb()
    {
        using var other = new TestMachine();
        var (current, forged) = (Seal(_machine), Seal(other));

        Assert.Equal(current.Text, await Choose(current.Identity, forged.Text, "notes", current.Text));
    }

    [Fact]
    public async Task Copies_of_earlier_releases_go_by_their_names_until_one_has_a_time()
    {
        var dated = Seal(_machine);
        var (first, second) = (Undated(), Undated());

        Assert.Equal(second, await Choose(dated.Identity, first, second));
        Assert.Equal(dated.Text, await Choose(dated.Identity, dated.Text, first, second));

        string Undated()
        {
            var keys = ClusterKeys.Seal(new ClusterKeys(_machine.Files, _time).ReadAll(), RecoveryKey.Address(_recoveryKey));
            return (KeyBackup.Parse(dated.Text) with { Keys = keys }).ToJson();
        }
    }

    [Fact]
    public async Task Last_file_that_cannot_be_used_is_named_with_the_newest_copy_that_can()
    {
        var copy = Seal(_machine);
        var forAnotherKey = (KeyBackup.Parse(copy.Text) with { RecoveryKey = RecoveryKey.Fingerprint(RecoveryKey.Create()) }).ToJson();

        foreach (var (last, cause) in new[] { (copy.Text[..500], "not a key backup"), (forAnotherKey, "another recovery key") })
        {
            var refused = await Assert.ThrowsAsync<CliException>(() => Choose(copy.Identity, "notes", copy.Text, last));

            Assert.Matches($"20320101t000000z.json is the last file .*{cause}.* opens cluster-keys/20310101t000000z.json", refused.Message);
        }
    }

    private static string Redated(SealedCopy copy) => (KeyBackup.Parse(copy.Text) with { CreatedAt = DateTimeOffset.MaxValue }).ToJson();

    private SealedCopy Seal(TestMachine machine)
    {
        _time.Advance(TimeSpan.FromDays(1));
        new ClusterKeys(machine.Files, _time).Create("prod");
        var copies = new SealedCopies(machine.Files, _time);
        copies.SetRecoveryKey(new RecoveryKeyChoice("prod", RecoveryKey.PublicPart(_recoveryKey), DateTimeOffset.UnixEpoch));
        return copies.Current()!;
    }

    /// <param name="copies">In the order of their names.</param>
    private async Task<string> Choose(string identity, params string[] copies)
    {
        var stored = Directory.CreateDirectory(_folder.Path + "/store/cluster-keys").FullName;
        foreach (var (index, copy) in copies.Index())
        {
            await File.WriteAllTextAsync($"{stored}/203{index}0101t000000z.json", copy);
        }

        await File.WriteAllTextAsync(_folder.Path + "/recovery.pem", _recoveryKey);
        var (options, command) = (new RecoveredKeysOptions(), new Command("apply"));
        options.AddTo(command);
        var parsed = command.Parse(["--keys", $"file:{_folder.Path}/store", "--recovery-key", _folder.Path + "/recovery.pem", "--identity", identity]);
        var around = DaytwoProgram.Surroundings(TextWriter.Null, TextWriter.Null);
        return (await options.Read(parsed, around, TestContext.Current.CancellationToken))!.Backup.ToJson();
    }
}
