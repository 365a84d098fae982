using Daytwo.Cli;
using Daytwo.Unit.Tests.Cli.Support;

namespace Daytwo.Unit.Tests.Cli.CommandLine;

public sealed class UsageErrorTests
{
    [Theory]
    [InlineData("bakup", "unknown command, option or argument 'bakup'; did you mean 'backup'?", "daytwo --help")]
    [InlineData("backup nwo", "unknown command, option or argument 'nwo'; did you mean 'now'?", "daytwo backup --help")]
    [InlineData(
        "backup list --to file:/x --encryption-kye y",
        "unknown command, option or argument '--encryption-kye'; did you mean '--encryption-key'?",
        "daytwo backup list --help")]
    [InlineData("backup prune --keep-last 1", "Option '--store' is required.", "daytwo backup prune --help")]
    [InlineData("backup list --to file:/x --backup prod", "--backup and --to exclude each other", "daytwo backup list --help")]
    [InlineData(
        "backup now --endpoints https://etcd:2379",
        "--endpoints needs --store, the store; without both, the operator runs an EtcdBackup as its spec says",
        "daytwo backup now --help")]
    [InlineData("install --dry-run --image r.example/d:", "--image: 'r.example/d:' is not the name of an image; write it as registry.example.com/daytwo:0.1.0", "daytwo install --help")]
    [InlineData("backup list --to", "Required argument missing for option: '--to'.", "daytwo backup list --help")]
    [InlineData("backup list --to file:/x -o xml", "--output: 'xml' is not one of table, json, yaml", "daytwo backup list --help")]
    [InlineData("completion csh", "Argument 'csh' not recognized. Must be one of: 'bash' 'zsh' 'fish' 'kubectl'", "daytwo completion --help")]
    [InlineData("help backup nwo", "unknown command, option or argument 'nwo'; did you mean 'now'?", "daytwo backup --help")]
    [InlineData("--context prod statsu", "unknown command, option or argument 'statsu'; did you mean 'status'?", "daytwo --help")]
    [InlineData("certs --contxt", "unknown command, option or argument '--contxt'; did you mean '--context'?", "daytwo certs --help")]
    [InlineData("certs w0 rescue", "'certs rescue' works on all machines: leave out 'w0'", "daytwo certs rescue --help")]
    [InlineData("backup list prod --store file:/x", "the EtcdBackup 'prod' and --store exclude each other", "daytwo backup list --help")]
    [InlineData("drain w0 --timeout 5m --minutes 5", "--timeout and --minutes mean the same: give one of them", "daytwo drain --help")]
    [InlineData("--dry-run uninstall", "--dry-run belongs behind the command, as in 'daytwo uninstall --dry-run'", "daytwo uninstall --help")]
    [InlineData("dashboard --port http", "--port: 'http' is not valid; use a number from 0 to 65535", "daytwo dashboard --help")]
    [InlineData("rules test", "name a test suite, or a folder of suites", "daytwo rules test --help")]
    [InlineData(
        "backup prune --store file:/x --max-age 6m",
        "--max-age: '6m' is not a duration from 2h to 36500d; the units are s, m (minutes), h and d, as in 1d12h",
        "daytwo backup prune --help")]
    [InlineData(
        "rules compare -f rules/ --drills",
        "--drills: fault injection breaks apiservers and webhooks; add --local for a control plane of its own",
        "daytwo rules compare --help")]
    [InlineData("operator --workers 0", "--workers: '0' is not valid; use a whole number from 1", "daytwo operator --help")]
    [InlineData(
        "operator --log-level loud",
        "--log-level: 'loud' is not one of trace, debug, information, warning, error, critical, none",
        "daytwo operator --help")]
    [InlineData(
        "backup prune --to file:/x --keep-last none",
        "--keep-last: 'none' is not valid; use a whole number from 1",
        "daytwo backup prune --help")]
    [InlineData(
        "backup list --to s3://abc --s3-endpoint minio:9000",
        "--s3-endpoint: 'minio:9000' is not a server address; write it as https://HOST:PORT",
        "daytwo backup list --help"
    )]
    [InlineData(
        "backup list --to s3://abc --s3-endpoint https://me:secret@minio",
        "--s3-endpoint: '…@minio' is not a server address; write it as https://HOST:PORT",
        "daytwo backup list --help"
    )]
    public async Task Wrong_words_are_named_with_what_is_allowed_and_where_help_is(string words, string message, string help)
    {
        var ran = await DaytwoProgram.Run(words.Split(' '));

        Assert.Equal(ExitCode.Usage, ran.Code);
        Assert.Equal($"daytwo: {message}\ndaytwo: see '{help}'\n", ran.Error);
        Assert.Equal("", ran.Output);
    }

    [Theory]
    [InlineData("--dry-run")]
    [InlineData("--dryrun")]
    [InlineData("-h")]
    public async Task Option_is_never_taken_for_the_value_of_another(string option)
    {
        var ran = await DaytwoProgram.Run("uninstall", "--kubeconfig", "/nowhere", "--save-keys", option);

        Assert.Equal(ExitCode.Usage, ran.Code);
        Assert.Equal($"daytwo: --save-keys needs a value, but the option {option} follows it; add the value, or leave --save-keys out\n", ran.Error);
    }

    [Fact]
    public async Task Every_missing_option_is_named_at_once()
    {
        var ran = await DaytwoProgram.Run("cluster", "keys", "backup", "-f", "cluster.yaml");

        Assert.Equal(ExitCode.Usage, ran.Code);
        Assert.Equal(
            "daytwo: Option '--recovery-key' is required.\ndaytwo: Option '--store' is required.\ndaytwo: see 'daytwo cluster keys backup --help'\n",
            ran.Error);
    }
}
