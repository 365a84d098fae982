using Daytwo.Agent.Machines.Processes;

namespace Daytwo.Unit.Tests.Machines.Description;

public sealed class EtcdSettingsTests
{
    [Fact]
    public void Environment_counts_unless_a_flag_says_otherwise()
    {
        var flags = Flags(["--name=m1"], "HOME=/\0ETCD_NAME=m0\0ETCD_CLIENT_CERT_AUTH=true\0ETCD_CERT_FILE=/pki/etcd.pem\0ETCD_INITIAL_CLUSTER_TOKEN=hush\0", "");

        Assert.Equal(("m1", "true", "/pki/etcd.pem", "***"), (flags["name"], flags["client-cert-auth"], flags["cert-file"], flags["initial-cluster-token"]));
    }

    [Fact]
    public void File_counts_whatever_else_is_said()
    {
        var flags = Flags(
            ["--config-file=/etc/etcd.yaml", "--name=m1"],
            "ETCD_CERT_FILE=/old.pem",
            """
            name: m2
            client-transport-security: {cert-file: /pki/etcd.pem, client-cert-auth: true}
            peer-transport-security: {cert-file: /pki/peer.pem}
            """);

        Assert.Equal(("m2", "/pki/etcd.pem", "true", "/pki/peer.pem"), (flags["name"], flags["cert-file"], flags["client-cert-auth"], flags["peer-cert-file"]));
    }

    [Fact]
    public void File_that_cannot_be_read_changes_nothing() => Assert.Equal("m1", Flags(["--config-file=/etc/etcd.yaml", "--name=m1"], "", "name: [")["name"]);

    private static Dictionary<string, string> Flags(string[] arguments, string environment, string file) =>
        ProgramFlags.Parse(EtcdSettings.Arguments(arguments, environment, _ => file));
}
