namespace Daytwo.LocalCluster.Processes;

/// <summary>
/// The variables that a started program inherits. The user's shell may be set up for a real cluster, and etcd, Kubernetes and the AWS SDK
/// all take settings from variables. So only those pass that describe the computer or tune a runtime.
/// </summary>
internal static class ChildEnvironment
{
    private static readonly string[] Names =
    [
        "PATH", "HOME", "USER", "TMPDIR", "TZ", "TZDIR", "LANG", "LD_LIBRARY_PATH", "SSL_CERT_FILE", "SSL_CERT_DIR", "GOGC", "GOMAXPROCS",
        "GOMEMLIMIT", "AWS_EC2_METADATA_DISABLED",
    ];

    private static readonly string[] Prefixes = ["LC_", "XDG_", "DOTNET_", "DAYTWO_", "NIX_", "PYENV_", "PYTHON"];

    public static bool IsInherited(string name) =>
        Names.Contains(name) || Prefixes.Any(prefix => name.StartsWith(prefix, StringComparison.Ordinal));
}
