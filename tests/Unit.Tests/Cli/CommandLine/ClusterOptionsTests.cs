using Daytwo.Cli;
using Daytwo.LocalCluster;
using Daytwo.Unit.Tests.Cli.Support;

namespace Daytwo.Unit.Tests.Cli.CommandLine;

/// <summary>Nothing listens on the server's port: what a kubeconfig cannot give must be reported before that.</summary>
public sealed class ClusterOptionsTests : IDisposable
{
    private readonly ScratchFolder _folder = new();

    [Theory]
    [InlineData(
        "exec: {apiVersion: client.authentication.k8s.io/v1, command: /bin/sh, args: [-c, 'echo session expired >&2; exit 1'], interactiveMode: Never}",
        "session expired")]
    [InlineData("tokenFile: /none/token", "/none/token")]
    [InlineData("client-certificate: /none/c.crt, client-key: /none/c.key", "/none/c.crt")]
    public async Task Login_that_fails_is_one_line_on_standard_error(string user, string named)
    {
        var error = await StatusError("server: 'https://127.0.0.1:9'", user);
        Assert.StartsWith("daytwo: ", error, StringComparison.Ordinal);
        Assert.Contains(named, error, StringComparison.Ordinal);
        Assert.Equal(error.Length - 1, error.IndexOf('\n', StringComparison.Ordinal));
    }

    [Fact]
    public async Task Authority_file_that_is_missing_is_one_line_on_standard_error() =>
        Assert.Contains(
            "/none/ca.crt",
            await StatusError("server: 'https://127.0.0.1:9', certificate-authority: /none/ca.crt", "token: t"),
            StringComparison.Ordinal
        );

    public void Dispose() => _folder.Dispose();

    private async Task<string> StatusError(string cluster, string user)
    {
        var kubeconfig = Path.Combine(_folder.Path, "kubeconfig");
        await File.WriteAllTextAsync(kubeconfig, $$$"""
            current-context: c
            contexts: [{name: c, context: {cluster: lab, user: admin}}]
            clusters: [{name: lab, cluster: { {{{cluster}}} }}]
            users: [{name: admin, user: { {{{user}}} }}]
            """, TestContext.Current.CancellationToken);
        var ran = await DaytwoProgram.Run(["status", "--kubeconfig", kubeconfig]);
        Assert.NotEqual(ExitCode.Success, ran.Code);
        return ran.Error;
    }
}
