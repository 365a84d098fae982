using Daytwo.Cli;
using Daytwo.LocalCluster;
using Daytwo.Unit.Tests.Cli.Support;

namespace Daytwo.Unit.Tests.Cli.Objects;

public sealed class BackupObjectsTests : IDisposable
{
    private readonly SavedFile _file = new();

    public void Dispose() => _file.Dispose();

    [Fact]
    public async Task Without_words_it_counts_what_there_is() => Assert.Equal(
        """
        RESOURCE                     OBJECTS   NAMESPACES
        configmaps                   1         shop
        events                       1         shop
        leases.coordination.k8s.io   1         kube-system
        namespaces                   2         -
        secrets                      1         shop

        NAMESPACE     OBJECTS
        kube-system   1
        shop          3

        """,
        (await Run("objects")).Output);

    [Theory]
    [InlineData("red")]
    [InlineData("red", "--at", "latest")]
    [InlineData("green", "--revision", "5")]
    [InlineData("green", "--at", "5")]
    public async Task Object_is_printed_as_kubectl_does_at_any_revision(string colour, params string[] words) => Assert.Equal(
        $"""
        apiVersion: v1
        data:
          colour: {colour}
        kind: ConfigMap
        metadata:
          labels:
            app: web
          name: settings
          resourceVersion: "{(colour == "red" ? 7 : 5)}"

        """,
        (await Run(["objects", "-n", "shop", "cm/settings", "-o", "yaml", .. words])).Output);

    [Theory]
    [InlineData("configmap/settings\n", "configmaps", "-l", "app=web", "-o", "name")]
    [InlineData("configmap/settings\n", "-A", "configmaps", "-o", "name")]
    [InlineData("configmap/settings\nsecret/db\n", "cm,secrets", "-n", "shop", "-o", "name")]
    public async Task Objects_are_selected_as_kubectl_does(string expected, params string[] words) =>
        Assert.Equal(expected, (await Run(["objects", .. words])).Output);

    [Fact]
    public async Task Lists_are_documents_that_a_program_reads()
    {
        var json = System.Text.Json.Nodes.JsonNode.Parse((await Run("objects", "-n", "shop", "cm,ev", "-o", "json")).Output)!;
        Assert.Equal(["settings", "e"], json["items"]!.AsArray().Select(item => (string)item!["metadata"]!["name"]!));
        var yaml = (await Run("objects", "-n", "shop", "cm,ev", "-o", "yaml")).Output;
        var read = Daytwo.Kubernetes.Yaml.YamlReader.ReadAll(yaml, "output").Single();
        Assert.True(System.Text.Json.Nodes.JsonNode.DeepEquals(json, read), yaml);
    }

    [Fact]
    public async Task Encrypted_secret_is_listed_as_such_with_what_to_do()
    {
        var ran = await Run("objects", "-n", "shop", "secrets");
        Assert.Contains("encrypted with key1 (aescbc), a key that was not given", ran.Output, StringComparison.Ordinal);
        Assert.Contains("--encryption-provider-config", ran.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Keys_that_do_not_fit_are_not_asked_for_again()
    {
        using var folder = new ScratchFolder();
        var keys = Path.Combine(folder.Path, "keys.yaml");
        await File.WriteAllTextAsync(
            keys,
            "{apiVersion: apiserver.config.k8s.io/v1, kind: EncryptionConfiguration, resources: [{resources: [secrets], "
            + "providers: [{aescbc: {keys: [{name: other, secret: MDEyMzQ1Njc4OTAxMjM0NQ==}]}}]}]}");

        var ran = await Run("objects", "-n", "shop", "secrets", "--encryption-provider-config", keys);

        Assert.Contains("the keys that were given do not fit", ran.Error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("-o name", 0, "")]
    [InlineData("-o yaml", 1, "the output is incomplete: 1 of")]
    [InlineData("-o json", 1, "the output is incomplete: 1 of")]
    [InlineData("-l a=b -o name", 1, "may not match the selector")]
    public async Task Result_that_depends_on_an_unreadable_object_is_no_success(string options, int code, string message)
    {
        var ran = await Run(["objects", "-n", "shop", "secrets", .. options.Split(' ')]);

        Assert.Equal(code, ran.Code);
        Assert.Contains(message, ran.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Text_of_the_cluster_cannot_move_the_terminal()
    {
        var output = (await Run("objects", "-n", "shop", "events")).Output;
        Assert.Contains("\\x1b[2Jgone", output, StringComparison.Ordinal);
        Assert.DoesNotContain('\e', output);
    }

    [Theory]
    [InlineData(ExitCode.NotFound, "the cluster had no resource 'coupons'", "coupons")]
    [InlineData(ExitCode.NotFound, "has no such object", "cm/missing")]
    [InlineData(ExitCode.NotFound, "has no such object: cm/missing", "cm/settings", "cm/missing")]
    [InlineData(ExitCode.NotFound, "has no such object: namespace/shpo", "-n", "shpo")]
    [InlineData(ExitCode.NotFound, "has the revisions from 1 to 11, not 12", "--revision", "12")]
    [InlineData(ExitCode.Usage, "--id and --at choose a snapshot of a store", "--at", "10:00")]
    [InlineData(ExitCode.Usage, "unknown command, option or argument '--watch'", "cm", "--watch")]
    [InlineData(ExitCode.Usage, "is not TYPE/NAME", "cm/a", "b")]
    public async Task Wrong_words_are_refused_with_what_there_is(int code, string message, params string[] words)
    {
        var ran = await Run(["objects", .. words]);
        Assert.Equal(code, ran.Code);
        Assert.Contains(message, ran.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Word_that_is_no_time_is_refused_with_one_that_is() =>
        Assert.Contains("'noon' is not a time; write 14:05", (await Run("history", "cm", "--since", "noon")).Error, StringComparison.Ordinal);

    [Fact]
    public async Task Damaged_file_is_refused_with_what_can_be_done()
    {
        var bytes = await File.ReadAllBytesAsync(_file.Path, TestContext.Current.CancellationToken);
        bytes[^100] ^= 1;
        await File.WriteAllBytesAsync(_file.Path, bytes, TestContext.Current.CancellationToken);
        var ran = await Run("objects");
        Assert.Equal(ExitCode.VerificationFailed, ran.Code);
        Assert.Contains("Copy the file again, or use another snapshot", ran.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task History_has_every_stored_change_with_its_time() => Assert.Equal(
        """
        TIME                      REVISION   OBJECT                        CHANGE
        2026-01-01 10:00:00 UTC   5          configmaps/settings -n shop   created
        2026-01-01 10:00:10 UTC   7          configmaps/settings -n shop   changed
                                                                             data.colour: green → red
        2026-01-01 10:00:10 UTC   10         configmaps/old -n shop        created
        2026-01-01 10:00:10 UTC   11         configmaps/old -n shop        deleted

        """,
        (await Run("history", "-n", "shop", "configmaps")).Output);

    private Task<Ran> Run(string verb, params string[] words) => Run([verb, .. words]);

    private Task<Ran> Run(string[] words) => DaytwoProgram.Run(["backup", words[0], "--file", _file.Path, .. words[1..]]);
}
