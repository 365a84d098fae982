using System.Security.Cryptography;

namespace Daytwo.Bench.Limits;

/// <summary>Servers and machines that answer without end.</summary>
internal sealed class OversizedAnswers(OversizedFiles files, string folder) : IDisposable
{
    private const string Machines = """
        name: endless
        balancer: {name: lb, address: 192.0.2.5, ssh: 127.0.0.1}
        controllers: [{name: c0, address: 192.0.2.10, ssh: 127.0.0.1}]

        """;

    private readonly EndlessServer _api = new("application/json", """{"items":[{"metadata":{"name":" """);
    private readonly EndlessServer _aws = new("text/xml", "<Response><Name>");

    /// <summary>Leads AWS to the endless server, and ssh to a script.</summary>
    public IReadOnlyDictionary<string, string> Environment => new Dictionary<string, string>
    {
        ["PATH"] = Path.Combine(folder, "bin") + ":" + System.Environment.GetEnvironmentVariable("PATH"),
        ["AWS_ENDPOINT_URL"] = _aws.Url,
        ["AWS_ACCESS_KEY_ID"] = "key",
        ["AWS_SECRET_ACCESS_KEY"] = "secret",
        ["AWS_REGION"] = "eu-central-1",
        ["AWS_EC2_METADATA_DISABLED"] = "true",
    };

    public IEnumerable<OversizedInput> Inputs()
    {
        var ssh = files.Write("bin/ssh", "#!/bin/sh\nexec cat /dev/zero\n");
        File.SetUnixFileMode(ssh, UnixFileMode.UserRead | UnixFileMode.UserExecute);
        var spec = files.Write("cluster.yaml", Machines);
        var onEc2 = files.Write("ec2.yaml", Machines + $"ec2: {{region: eu-central-1, subnet: subnet-0a1, image: ami-0a1, endpoint: '{_aws.Url}'}}");
        var kubeconfig = files.Write(
            "endless.kubeconfig",
            $$$"""
            current-context: endless
            contexts: [{name: endless, context: {cluster: endless}}]
            clusters: [{name: endless, cluster: {server: '{{{_api.Url}}}'}}]
            """);
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var recoveryKey = files.Write("recovery.pem", key.ExportPkcs8PrivateKeyPem());
        files.Sparse("keys/cluster-keys/20260101t000000z.json", 300);
        return
        [
            new("api-object", "32 MiB", "drain", "w0", "--kubeconfig", kubeconfig),
            new("api-list", "32 MiB", "certs", "--kubeconfig", kubeconfig),
            new("s3", "64 MiB", "backup", "list", "--to", "s3://endless/prod", "--s3-endpoint", _aws.Url, "--s3-path-style"),
            new("ec2", "64 MiB", "cluster", "plan", "-f", onEc2),
            new("ssh", "16 MiB", "cluster", "plan", "-f", spec),
            new(
                "sealed-keys",
                "1 MiB",
                "cluster", "apply", "-f", spec, "--keys", $"file:{folder}/keys", "--recovery-key", recoveryKey, "--any-identity"),
        ];
    }

    public void Dispose()
    {
        _api.Dispose();
        _aws.Dispose();
    }
}
