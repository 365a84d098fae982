using System.Security.Cryptography;
using System.Text;
using Daytwo.AgentApi.Keys;
using Daytwo.AgentApi.Rebuilding;
using Daytwo.Cli;
using Daytwo.Cli.Kits;
using Daytwo.Install;
using Daytwo.Operator.MachineCopies;
using Daytwo.Storage;
using Daytwo.Storage.S3;

namespace Daytwo.Unit.Tests.Cli.Kits;

/// <summary>What a writer of the bucket can and cannot do to a rebuild.</summary>
public sealed class CopyChoiceTests : IAsyncLifetime
{
    private const string Late = "machine-files/c0/29990101t000000z-000000000000.json";

    private static readonly DateTimeOffset Start = new(2027, 1, 1, 0, 0, 0, TimeSpan.Zero);

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("daytwo-kit-");
    private readonly ECDsa _ofMachine = ECDsa.Create(ECCurve.NamedCurves.nistP256);
    private readonly List<string> _warnings = [];
    private readonly IObjectStore _store;
    private readonly ECDsa _ofRebuilt = ECDsa.Create(ECCurve.NamedCurves.nistP256);
    private readonly Kit _kit;

    public CopyChoiceTests() => (_kit, _store) = (NewKit("kit"), ObjectStores.Open(DirectoryAddress.Of(_folder.CreateSubdirectory("store").FullName)));

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    public ValueTask InitializeAsync() => ValueTask.CompletedTask;

    public async ValueTask DisposeAsync()
    {
        await _store.DisposeAsync();
        _ofMachine.Dispose();
        _ofRebuilt.Dispose();
        _folder.Delete(recursive: true);
    }

    [Fact]
    public async Task Last_copy_with_which_the_services_ran_is_the_default_and_a_later_one_is_named()
    {
        await Store(Seal(day: 1));
        await Store(Seal(day: 2));
        var untried = await Store(Seal(day: 3, hasRun: false));

        var chosen = await Choose();

        Assert.Equal("day 2", chosen.Saved.HostName);
        Assert.Contains(untried, Assert.Single(chosen.Warnings), StringComparison.Ordinal);
        Assert.Equal("day 3", (await Choose(untried)).Saved.HostName);
    }

    [Fact]
    public async Task Older_copy_under_a_newer_name_does_not_hide_that_the_newest_was_changed()
    {
        var changed = await Store(Seal(day: 2) with { HasRun = false });
        await Store(Seal(day: 1), Late);

        var refusal = await Assert.ThrowsAsync<CliException>(() => Choose());

        Assert.StartsWith($"{changed}: it was changed", refusal.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Older_copy_under_a_newer_name_loses()
    {
        await Store(Seal(day: 2));
        await Store(Seal(day: 1), Late);

        Assert.Equal("day 2", (await Choose()).Saved.HostName);
    }

    [Theory]
    [InlineData("time", "it was changed after it had been signed")]
    [InlineData("has run", "it was changed after it had been signed")]
    [InlineData("content", "it was changed after it had been signed")]
    [InlineData("own key", "a key that this kit has not endorsed")]
    [InlineData("other kit", "a key that this kit has not endorsed")]
    [InlineData("other machine", "it is of the machine 'lb'")]
    [InlineData("renamed machine", "a key that this kit has not endorsed")]
    [InlineData("later format", "a later version of daytwo")]
    public async Task Changed_or_foreign_copy_is_refused_by_name(string forgery, string reason)
    {
        var good = await Store(Seal(day: 1));
        var copy = Seal(day: 2, hasRun: false);
        using var stranger = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        await Store(
            forgery switch
            {
                "time" => copy with { SealedAt = Start.AddYears(1) },
                "has run" => copy with { HasRun = true },
                "content" => copy with { Content = Seal(day: 3).Content },
                "own key" => copy with { Endorsement = copy.Endorsement with { MachineKey = stranger.ExportSubjectPublicKeyInfo() } },
                "other kit" => Seal(day: 2, kit: NewKit("other")),
                "other machine" => Seal(day: 2, machine: "lb"),
                "renamed machine" => Seal(day: 2, machine: "lb") with { Machine = "c0" },
                _ => copy with { FormatVersion = 2 },
            },
            Late);

        var refusal = await Assert.ThrowsAsync<CliException>(() => Choose());

        Assert.StartsWith(Late + ": ", refusal.Message, StringComparison.Ordinal);
        Assert.Contains(reason, refusal.Message, StringComparison.Ordinal);
        Assert.EndsWith("--copy " + good, refusal.Message, StringComparison.Ordinal);
        Assert.Equal("day 1", (await Choose(good)).Saved.HostName);
        await Assert.ThrowsAsync<CliException>(() => Choose(Late));
    }

    [Fact]
    public async Task Copy_from_the_future_is_taken_only_when_it_is_named()
    {
        var good = await Store(Seal(day: 1));
        var future = await Store(Seal(day: 400));

        var refusal = await Assert.ThrowsAsync<CliException>(() => Choose());

        Assert.Equal(ExitCode.VerificationFailed, refusal.ExitCode);
        Assert.StartsWith(future + ": ", refusal.Message, StringComparison.Ordinal);
        Assert.EndsWith("--copy " + good, refusal.Message, StringComparison.Ordinal);
        Assert.StartsWith(future + ": ", Assert.Single((await Choose(future)).Warnings), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Later_copy_with_the_former_key_is_refused_although_the_store_hides_the_rebuild()
    {
        var good = await Store(Seal(day: 1));
        await Rebuild(day: 5, _kit);
        var later = await Store(Seal(day: 9));

        var refusal = await Assert.ThrowsAsync<CliException>(() => Choose());

        Assert.StartsWith(later + ": ", refusal.Message, StringComparison.Ordinal);
        Assert.EndsWith("--copy " + good, refusal.Message, StringComparison.Ordinal);
        Assert.Empty((await Choose(good)).Warnings);
        Assert.StartsWith(later + ": ", Assert.Single((await Choose(later)).Warnings), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Former_key_gains_nothing_by_an_earlier_date()
    {
        await Store(Seal(day: 1));
        await Rebuild(day: 5, _kit);
        await Store(Seal(day: 4));

        Assert.Equal("day 1", (await Choose()).Saved.HostName);
    }

    [Fact]
    public async Task Second_copy_of_the_kit_learns_of_the_new_key_from_the_store_and_notes_it_at_the_next_setup()
    {
        var second = CopyOfKit();
        await Store(Seal(day: 1));
        var rebuilt = await Store(Seal(await Rebuild(day: 5, _kit), day: 6));
        Assert.Equal(rebuilt, (await Choose(kit: second)).Name);
        await Store(Seal(day: 9));

        await Assert.ThrowsAsync<CliException>(() => Choose(kit: second));

        Endorsing(second, day: 9).Present(await Stored(second), _ofRebuilt.ExportSubjectPublicKeyInfo());
        Assert.Equal(Assert.Single(_kit.KeyChanges("c0")).Signature, Assert.Single(second.KeyChanges("c0")).Signature);
    }

    [Fact]
    public async Task Kit_that_cannot_be_written_to_rebuilds_and_says_so()
    {
        // Modes do not stop root, and a folder in the place of the file does.
        Directory.CreateDirectory(Path.Combine(_kit.Folder, "key-of-c0_20270106t000000z.json.part"));
        await Store(Seal(day: 1));

        var rebuilt = await Store(Seal(await Rebuild(day: 5, _kit), day: 6));

        Assert.Single(_warnings);
        Assert.Empty(_kit.KeyChanges("c0"));
        Assert.Equal(rebuilt, (await Choose()).Name);
        await Store(Seal(day: 9));
        await Assert.ThrowsAsync<CliException>(() => Choose());
    }

    [Fact]
    public async Task Former_key_cannot_announce_a_change_of_its_own()
    {
        await Store(Seal(day: 1));
        var rebuilt = await Store(Seal(await Rebuild(day: 5, _kit), day: 6));
        var copy = Seal(day: 4);
        var change = new SigningKeyChange(Start.AddDays(7), copy.Endorsement.MachineKey, "").SignedBy(_ofMachine, "prod", "c0");

        await Store(copy with { Endorsement = copy.Endorsement with { Change = change } });

        Assert.Equal(rebuilt, (await Choose()).Name);
    }

    [Fact]
    public async Task Setup_trusts_the_former_machine_again_when_it_is_back_in_service()
    {
        await Store(Seal(day: 1));
        await Rebuild(day: 5, _kit);

        Endorsing(_kit, day: 7).Present(await Stored(_kit), _ofMachine.ExportSubjectPublicKeyInfo());
        await Store(Seal(day: 8));

        Assert.Equal("day 8", (await Choose()).Saved.HostName);
    }

    [Fact]
    public async Task Copy_of_the_rebuilt_machine_wins_although_the_clock_of_the_lost_one_was_ahead()
    {
        await Store(Seal(day: 6));

        var rebuilt = await Store(Seal(await Rebuild(day: 5, _kit), day: 5));

        Assert.Equal(rebuilt, (await Choose()).Name);
    }

    [Fact]
    public async Task Plan_has_each_changed_path_with_its_last_change_also_when_a_later_copy_follows()
    {
        var (unit, key, script) = (SavedText("/unit", "a"), SavedText("/key", "a"), SavedText("/script", "a"));
        await Store(Seal(day: 1, files: [unit, key, SavedText("/same", "a")]));
        await Store(Seal(day: 2, files: [SavedText("/unit", "b"), key, script, SavedText("/same", "a")]));
        await Store(Seal(day: 3, files: [SavedText("/unit", "b"), script with { Owner = "etcd" }, SavedText("/same", "a")]));

        var changes = (await Choose()).Changes.Select(change => $"{(change.SealedAt - Start).Days}: {string.Join(' ', change.Paths)}");

        Assert.Equal(["2: /unit", "3: /etc/hostname /key /script"], changes);
    }

    [Fact]
    public void Kit_keeps_itself_out_of_git()
    {
        var file = Path.Combine(_kit.Folder, ".gitignore");
        Assert.Equal("*\n", File.ReadAllText(file));
        File.Delete(file);

        _kit.HideFromGit();

        Assert.Equal("*\n", File.ReadAllText(file));
    }

    [Fact]
    public void Kit_is_private_and_keeps_its_earlier_pages()
    {
        Assert.False(_kit.Follow(new KitPages("spec", "steps")));
        Assert.True(_kit.Follow(new KitPages("later spec", "later steps")));

        Assert.Equal(UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute, File.GetUnixFileMode(_kit.Folder));
        Assert.Equal("later spec", File.ReadAllText(Kit.Find(_kit.Folder)!.SpecFile));
        Assert.Equal("spec", File.ReadAllText(Path.Combine(_kit.Folder, "cluster.yaml")));
    }

    [Theory]
    [InlineData("""{"formatVersion": 2}""", "a later version of daytwo")]
    [InlineData("""{"formatVersion": 1}""", "is damaged")]
    [InlineData("null", "is damaged")]
    public void Kit_that_cannot_be_read_says_why(string index, string reason)
    {
        File.WriteAllText(Path.Combine(_kit.Folder, "kit.json"), index);

        Assert.Contains(reason, Assert.Throws<CliException>(() => Kit.Find(_kit.Folder)).Message, StringComparison.Ordinal);
    }

    private static SavedFile SavedText(string path, string text) =>
        new(path, SavedKind.File, 0, "root", "root") { Content = Encoding.UTF8.GetBytes(text) };

    private Kit CopyOfKit()
    {
        var folder = _folder.CreateSubdirectory("second").FullName;
        Array.ForEach(Directory.GetFiles(_kit.Folder), file => File.Copy(file, Path.Combine(folder, Path.GetFileName(file))));
        return Kit.Require(folder);
    }

    private KeyEndorsing Endorsing(Kit kit, int day) => new(kit, new FakeTimeProvider(Start.AddDays(day)), _warnings.Add);

    private Task<StoredCopies> Stored(Kit kit) => StoredCopies.Read(kit, _store, "c0", Ct);

    /// <returns>What the new machine is told.</returns>
    private async Task<SealingChoice> Rebuild(int day, Kit kit) =>
        Endorsing(kit, day).Rebuilt(await Stored(kit), _ofRebuilt.ExportSubjectPublicKeyInfo(), (await Choose()).Digest);

    private SealedFiles Seal(SealingChoice ofRebuilt, int day) =>
        SealedFiles.Seal(new SavedMachine($"day {day}", "amd64", [], [], []), ofRebuilt, _ofRebuilt, Start.AddDays(day), hasRun: true);

    private Kit NewKit(string name) => Kit.Create(
        Path.Combine(_folder.FullName, name),
        new KitSubject("prod", "sha256:1"),
        new S3Settings { Address = BucketAddress.Of("backups/prod") },
        Installer.NewBackupKey(),
        new KitPages("spec", "steps"));

    /// <summary>The recovery key is public, so a forger seals for the right one.</summary>
    private SealedFiles Seal(int day, bool hasRun = true, string machine = "c0", Kit? kit = null, SavedFile[]? files = null)
    {
        using var key = (kit ?? _kit).SigningKey();
        var endorsement = Endorsement.Of(key, "prod", machine, "sha256:1", _ofMachine.ExportSubjectPublicKeyInfo());
        var choice = new SealingChoice("prod", machine, RecoveryKey.PublicPart(_kit.RecoveryPem), endorsement, []);
        var saved = new SavedMachine($"day {day}", "amd64", files ?? [], [], []);
        return SealedFiles.Seal(saved, choice, _ofMachine, Start.AddDays(day), hasRun);
    }

    private async Task<string> Store(SealedFiles copy, string? name = null)
    {
        name ??= MachineStore.NameOf("c0", copy.SealedAt, copy.ToJson());
        await MachineStore.Save(_store, name, copy.ToJson(), Ct);
        return name;
    }

    private async Task<Daytwo.Bootstrap.Rebuilding.ChosenCopy> Choose(string? name = null, Kit? kit = null) =>
        new CopyChoice(kit ?? _kit, await Stored(kit ?? _kit), Start.AddDays(10)).Choose(name);
}
