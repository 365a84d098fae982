using Daytwo.Agent.Machines.Processes;
using Daytwo.Agent.Procedures.KeyRotation;
using Daytwo.Agent.Procedures.Sandboxing;

namespace Daytwo.Agent.Rehearsing;

/// <summary>The flags of the real apiserver, changed only where the sandbox needs it.</summary>
internal static class ServerFlags
{
    public const string Port = "46443";
    public const string Tokens = SandboxPaths.Work + "/tokens.csv";
    public const string Certificates = SandboxPaths.Work + "/certificates";
    public const string AuditPolicy = SandboxPaths.Work + "/audit.yaml";
    public const string AuditLog = SandboxPaths.Work + "/audit.log";
    public const string Encryption = SandboxPaths.Own + "encryption.json";
    public const string ExternalSigner = "service-account-signing-endpoint";

    private static readonly string[] Webhooks = ["MutatingAdmissionWebhook", "ValidatingAdmissionWebhook"];

    private static readonly string[] Dropped = ["etcd-servers-overrides", "egress-selector-config-file", "debug-socket-path", ExternalSigner];

    public static List<(string Name, string Value)> Of(string[] arguments)
    {
        var real = ProgramFlags.Each(arguments).Select(flag => (Name: flag.Name.Replace('_', '-'), flag.Value)).ToArray();
        var own = Replacements(name => real.LastOrDefault(flag => flag.Name == name).Value ?? "");
        var flags = real
            .Where(flag => !own.ContainsKey(flag.Name) && !Dropped.Contains(flag.Name))
            .Where(flag => !flag.Name.StartsWith("audit-", StringComparison.Ordinal))
            .Select(flag => flag.Name is "enable-admission-plugins" or "admission-control" ? (flag.Name, WithoutWebhooks(flag.Value)) : flag)
            .Concat(own.Select(flag => (flag.Key, flag.Value)))
            .ToList();

        // Unreachable webhooks would refuse the first writes. The flag adds to earlier ones, and excludes its deprecated predecessor.
        if (real.All(flag => flag.Name != "admission-control"))
        {
            flags.Add(("disable-admission-plugins", string.Join(',', Webhooks)));
        }

        return flags;
    }

    private static string WithoutWebhooks(string plugins) => string.Join(',', plugins.Split(',').Except(Webhooks));

    private static Dictionary<string, string> Replacements(Func<string, string> real)
    {
        var flags = new Dictionary<string, string>(StringComparer.Ordinal)
        {
            ["etcd-servers"] = CopiedEtcd.Address,
            ["etcd-cafile"] = CopiedEtcd.Certificate,
            ["etcd-certfile"] = CopiedEtcd.Certificate,
            ["etcd-keyfile"] = CopiedEtcd.Key,
            ["etcd-compaction-interval"] = "0",
            ["bind-address"] = "127.0.0.1",
            ["secure-port"] = Port,
            ["cert-dir"] = Certificates,
            ["endpoint-reconciler-type"] = "none",
            ["token-auth-file"] = Tokens,
            ["audit-policy-file"] = AuditPolicy,
            ["audit-log-path"] = AuditLog,
            // It would hold all objects in memory, and hide which one cannot be read.
            ["watch-cache"] = "false",
        };
        if (real("advertise-address") is "" or "0.0.0.0")
        {
            // There is no route to derive it from. These two are reserved for documentation.
            flags["advertise-address"] = real("service-cluster-ip-range").Split(',')[0].Contains(':') ? "2001:db8::1" : "192.0.2.1";
        }

        if (real(ApiServerSetup.EncryptionFlag).Length > 0)
        {
            flags[ApiServerSetup.EncryptionFlag] = Encryption;
        }

        if (real(ExternalSigner).Length > 0)
        {
            flags["service-account-key-file"] = CopiedEtcd.Certificate;
            flags["service-account-signing-key-file"] = CopiedEtcd.Key;
        }

        return flags;
    }
}
