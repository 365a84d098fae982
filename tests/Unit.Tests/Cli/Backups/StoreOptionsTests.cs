using Daytwo.Cli;
using Daytwo.LocalCluster;
using Daytwo.Unit.Tests.Cli.Support;

namespace Daytwo.Unit.Tests.Cli.Backups;

public sealed class StoreOptionsTests : IDisposable
{
    private readonly ScratchFolder _folder = new();

    [Theory]
    [InlineData("backups", "--to: 'backups' is not a store. Use file:DIR or s3://BUCKET/PREFIX.")]
    [InlineData("file:", "--to: 'file:' does not name a directory")]
    [InlineData("file:/", "--to: file:/ would put backups into the root directory")]
    [InlineData("s3://Bad_Name/x", "--to: 'Bad_Name' is not a bucket name")]
    [InlineData("s3://good/../x", "--to: '../x' cannot be a folder in a bucket")]
    public async Task Addresses_that_name_no_store_are_refused_with_what_is_allowed(string address, string message)
    {
        var ran = await DaytwoProgram.Run("backup", "list", "--to", address);

        Assert.Equal(ExitCode.Usage, ran.Code);
        Assert.StartsWith("daytwo: " + message, ran.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Directory_that_does_not_exist_is_said_rather_than_shown_as_empty()
    {
        var missing = Path.Combine(_folder.Path, "typo");

        var ran = await DaytwoProgram.Run("backup", "list", "--to", "file:" + missing);

        Assert.Equal(new Ran(ExitCode.NotFound, "", $"daytwo: --to: the directory {missing} does not exist\n"), ran);
    }

    [Fact]
    public async Task Empty_directory_lists_nothing_and_has_no_newest_snapshot()
    {
        Assert.Equal(
            new Ran(ExitCode.Success, $"No snapshots in file:{_folder.Path}.\n", ""),
            await DaytwoProgram.Run("backup", "list", "--to", "file:" + _folder.Path));
        Assert.Equal(
            new Ran(ExitCode.NotFound, "", $"daytwo: file:{_folder.Path} has no snapshot\n"),
            await DaytwoProgram.Run("backup", "verify", "--to", "file:" + _folder.Path));
    }

    [Theory]
    [InlineData("no", "has no snapshot no", ExitCode.NotFound)]
    [InlineData("../escape", "is not a snapshot id", ExitCode.Usage)]
    public async Task Unknown_and_impossible_ids_are_distinguished(string id, string message, int code)
    {
        var ran = await DaytwoProgram.Run("backup", "verify", id, "--to", "file:" + _folder.Path);

        Assert.Equal(code, ran.Code);
        Assert.Contains(message, ran.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Authority_file_with_glued_certificates_is_refused_for_the_missing_line_break()
    {
        const string block = "-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----";

        var (code, _, error) = await DaytwoProgram.Run(
            "backup", "list", "--to", "s3://abc", "--s3-endpoint", "https://127.0.0.1:1", "--s3-ca", Write("ca.crt", block + block));

        Assert.Equal(ExitCode.Usage, code);
        Assert.Contains("line 1: a line break is missing", error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Authority_file_must_exist_and_hold_a_certificate()
    {
        var file = Write("ca.crt", "no pem");
        var missing = Path.Combine(_folder.Path, "none.crt");

        Assert.Equal(
            new Ran(ExitCode.Usage, "", $"daytwo: --s3-ca: no such file: {missing}\n"),
            await DaytwoProgram.Run("backup", "list", "--to", "s3://abc", "--s3-ca", missing)
        );
        Assert.Equal(
            new Ran(ExitCode.Usage, "", $"daytwo: --s3-ca: {file} has no PEM block \"BEGIN CERTIFICATE\"\n"),
            await DaytwoProgram.Run("backup", "list", "--to", "s3://abc", "--s3-ca", file)
        );
    }

    [Theory]
    [InlineData("short", "c2hvcnQ=")]
    [InlineData("text", "correct horse battery staple")]
    [InlineData("empty", "")]
    public async Task Key_file_without_a_key_is_refused_without_quoting_it(string name, string content)
    {
        var file = Write(name, content);

        var ran = await DaytwoProgram.Run("backup", "list", "--to", "file:" + _folder.Path, "--encryption-key", file);

        Assert.Equal(ExitCode.Usage, ran.Code);
        Assert.StartsWith($"daytwo: --encryption-key {file}: ", ran.Error, StringComparison.Ordinal);
        Assert.Contains("head -c 32 /dev/urandom | base64", ran.Error, StringComparison.Ordinal);
        Assert.True(content.Length == 0 || !ran.Error.Contains(content, StringComparison.Ordinal));
    }

    public void Dispose() => _folder.Dispose();

    private string Write(string name, string content)
    {
        var path = Path.Combine(_folder.Path, name);
        File.WriteAllText(path, content);
        return path;
    }
}
