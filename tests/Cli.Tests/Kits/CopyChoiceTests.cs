using System.Security.Cryptography;
using Daytwo.Cli.Kits;
using Daytwo.Hosts.Keys;
using Daytwo.Hosts.Rebuilding;
using Daytwo.Install;
using Daytwo.Operator.MachineCopies;
using Daytwo.Storage;
using Daytwo.Storage.S3;

namespace Daytwo.Cli.Tests.Kits;

/// <summary>What a writer of the bucket can and cannot do to a rebuild.</summary>
public sealed class CopyChoiceTests : IAsyncLifetime
{
    private const string Late = "machine-files/c0/29990101t000000z-000000000000.json";

    private static readonly DateTimeOffset Start = new(2027, 1, 1, 0, 0, 0, TimeSpan.Zero);

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("daytwo-kit-");
    private readonly ECDsa _ofMachine = ECDsa.Create(ECCurve.NamedCurves.nistP256);
    private readonly IObjectStore _store;
    private readonly Kit _kit;

    public CopyChoiceTests() => (_kit, _store) = (NewKit("kit"), ObjectStores.Open(DirectoryAddress.Of(_folder.CreateSubdirectory("store").FullName)));

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    public ValueTask InitializeAsync() => ValueTask.CompletedTask;

    public async ValueTask DisposeAsync()
    {
        await _store.DisposeAsync();
        _ofMachine.Dispose();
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

    private Kit NewKit(string name) => Kit.Create(
        Path.Combine(_folder.FullName, name),
        new KitSubject("prod", "sha256:1"),
        new S3Settings { Address = BucketAddress.Of("backups/prod") },
        Installer.NewBackupKey(),
        new KitPages("spec", "steps"));

    /// <summary>The recovery key is public, so a forger seals for the right one.</summary>
    private SealedFiles Seal(int day, bool hasRun = true, string machine = "c0", Kit? kit = null)
    {
        using var key = (kit ?? _kit).SigningKey();
        var endorsement = Endorsement.Of(key, "prod", machine, "sha256:1", _ofMachine.ExportSubjectPublicKeyInfo());
        var choice = new SealingChoice("prod", machine, RecoveryKey.PublicPart(_kit.RecoveryPem), endorsement, []);
        return SealedFiles.Seal(new SavedMachine($"day {day}", "amd64", [], [], []), choice, _ofMachine, Start.AddDays(day), hasRun);
    }

    private async Task<string> Store(SealedFiles copy, string? name = null)
    {
        name ??= MachineStore.NameOf("c0", copy.SealedAt, copy.ToJson());
        await MachineStore.Save(_store, name, copy.ToJson(), Ct);
        return name;
    }

    private Task<Bootstrap.Rebuilding.ChosenCopy> Choose(string? name = null) => new CopyChoice(_kit, _store).Choose("c0", name, Ct);
}
