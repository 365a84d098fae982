using System.Text;
using Daytwo.HandBuilt.Layout;

namespace Daytwo.HandBuilt.Labs;

/// <summary>The shell scripts that turn a bare machine into one of a cluster.</summary>
internal static class SetupScripts
{
    /// <summary>Expects the programs to be there.</summary>
    public static string Machine(Blueprint cluster, Server server)
    {
        var units = string.Join(' ', server.Services.Select(service => service.Unit));
        string[] lines =
        [
            $"echo {server.HostName} > /etc/hostname; hostname {server.HostName}",
            .. cluster.Servers.Select(other => $"echo {other.Address} {other.HostName} >> /etc/hosts"),
            .. Server.Users.Select(user => $"groupadd -g {user.Value} {user.Key}; useradd -M -u {user.Value} -g {user.Key} {user.Key}"),
            .. server.Files.Select(file => Write(file.Key, file.Value)),
            .. server.Links.Select(link => $"mkdir -p {Path.GetDirectoryName(link.Key)}; ln -s {link.Value} {link.Key}"),
            .. server.Folders.Select(one => $"install -d -o {one.Value.Owner} -g {one.Value.Owner} -m {one.Value.Mode} {one.Key}"),
            Network(cluster, server),
            $"systemctl enable --quiet {units}",
            $"systemctl start --no-block {units}",
        ];
        return string.Join('\n', lines);
    }

    /// <summary>Gives a machine its further addresses, and its routes to pods.</summary>
    public static string Network(Blueprint cluster, Server server) =>
        Write(Units.Folder + "site-network.service", new ServerFile(NetworkUnit(cluster, server), "644", "root"))
        + "\nsystemctl enable --quiet --now site-network";

    /// <summary>A lab reaches no registry, so the image is made of the machine's own sleep.</summary>
    public static string PauseImage(string ctr) => $$$"""
        {{{ctr}}} version
        cd "$(mktemp -d)"
        tar -chf layer.tar /usr/bin/sleep $(ldd /usr/bin/sleep | grep -o '/[^ ]*')
        cat > config.json <<END
        {"architecture": "$(dpkg --print-architecture)", "os": "linux", "config": {"Entrypoint": ["/usr/bin/sleep", "infinity"]},
         "rootfs": {"type": "layers", "diff_ids": ["sha256:$(sha256sum layer.tar | cut -c 1-64)"]}}
        END
        echo '[{"Config": "config.json", "RepoTags": ["{{{NodePrograms.PauseImage}}}"], "Layers": ["layer.tar"]}]' > manifest.json
        tar -c manifest.json config.json layer.tar | {{{ctr}}} images import -
        """;

    private static string Write(string path, ServerFile file) =>
        $"echo {Convert.ToBase64String(Encoding.UTF8.GetBytes(file.Text))} | base64 -d "
        + $"| install -D -g {file.Group} -m {file.Mode} /dev/stdin {path}";

    private static string NetworkUnit(Blueprint cluster, Server server)
    {
        string[] commands =
        [
            "sysctl -w net.ipv4.ip_forward=1",
            .. cluster.FurtherAddresses(server).Select(address => $"ip address replace {address}/24 dev eth0"),
            .. cluster.Nodes.Except([server]).Select(node => $"ip route replace {cluster.PodRangeOf(node)} via {node.Address}"),
        ];
        return $"""
            [Service]
            Type=oneshot
            RemainAfterExit=yes
            {string.Join('\n', commands.Select(command => "ExecStart=" + command))}
            [Install]
            WantedBy=multi-user.target

            """;
    }
}
