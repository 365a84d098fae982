using System.Diagnostics;

namespace Daytwo.Unit.Tests.Structure;

/// <summary>Whoever can read the repository could use a key that is in it, and it stays in the history for ever.</summary>
public sealed class CommittedKeysTests
{
    /// <summary>Private keys as PEM, in kubeconfigs, tokens of ServiceAccounts, and keys of AWS.</summary>
    private static readonly string[] Secrets =
    [
        "^[[:space:]]*-----BEGIN ([A-Z]+ )*PRIVATE KEY-----[[:space:]]*$",
        "client-key-data\"?:[[:space:]]*\"?[A-Za-z0-9+/]{40}",
        "eyJ[A-Za-z0-9_-]{16,}[.]eyJ[A-Za-z0-9_-]{16,}[.][A-Za-z0-9_-]{16}",
        "(^|[^A-Za-z0-9])AKIA[0-9A-Z]{16}([^A-Za-z0-9]|$)",
    ];

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Fact]
    public async Task No_key_is_committed_but_those_that_tests_made_for_themselves()
    {
        Assert.SkipUnless(Path.Exists(Path.Combine(Repository.Root, ".git")), "the sources are in no git repository");

        Assert.Empty(await Find(Repository.Root, "--", ".", ":!tests/**/*.cs", ":!tests/**/testdata/**"));
    }

    [Theory]
    [InlineData("-----BEGIN PRIVATE KEY-----")]
    [InlineData("    -----BEGIN EC PRIVATE KEY-----")]
    [InlineData("client-key-data: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVF")]
    [InlineData("token: eyJhbGciOiJSUzI1NiIsImtpZCI6IngifQ.eyJpc3MiOiJrdWJlcm5ldGVzIn0.c2lnbmF0dXJlLXNpZ25hdHVyZQ")]
    [InlineData("AWS_ACCESS_KEY_ID=AKIAABCDEFGHIJKLMNOP")]
    public async Task Key_is_found(string line)
    {
        var folder = Directory.CreateTempSubdirectory("daytwo-keys-");
        await File.WriteAllTextAsync(Path.Combine(folder.FullName, "file"), $"first\n{line}\n", Ct);

        var found = await Find(folder.FullName, "--no-index");
        folder.Delete(recursive: true);

        Assert.Equal(["file"], found);
    }

    private static async Task<IReadOnlyList<string>> Find(string folder, params string[] where)
    {
        // Its owner may be another user, as in a container.
        string[] grep =
        [
            "-c", "safe.directory=*", "grep", "--files-with-matches", "-I", "--extended-regexp",
            .. Secrets.SelectMany(secret => new[] { "-e", secret }), .. where,
        ];
        using var git = Process.Start(new ProcessStartInfo("git", grep) { WorkingDirectory = folder, RedirectStandardOutput = true })!;
        var found = await git.StandardOutput.ReadToEndAsync(Ct);
        await git.WaitForExitAsync(Ct);
        Assert.InRange(git.ExitCode, 0, 1);
        return found.Split('\n', StringSplitOptions.RemoveEmptyEntries);
    }
}
