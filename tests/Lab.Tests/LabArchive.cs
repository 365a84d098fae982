using Daytwo.Agent.Machines.Commands;

namespace Daytwo.Lab.Tests;

/// <summary>A signed archive that each machine serves to itself on loopback. All have its package <c>base</c>.</summary>
internal sealed class LabArchive(TestLab lab, params string[] machines) : IDisposable
{
    private const string Setup =
        """
        cat > /srv/archive.pl <<'END'
        use IO::Socket::INET;
        my $server = IO::Socket::INET->new(LocalAddr => "127.0.0.1:8099", Listen => 5, ReuseAddr => 1) or die;
        while (my $client = $server->accept) {
          my $path = (split " ", <$client>)[1];
          while (<$client>) { last if /^\r$/ }
          my $body = open(my $file, "<", "/srv/archive$path") ? "" : undef;
          $body = do { local $/; <$file> } if defined $body;
          print $client "HTTP/1.0 ", (defined $body ? 200 : 404), " -\r\nContent-Length: ", length($body) + 0, "\r\n\r\n", $body;
        }
        END
        printf '[Service]\nExecStart=perl /srv/archive.pl\nRestart=always\n[Install]\nWantedBy=multi-user.target\n' \
          > /etc/systemd/system/archive.service
        systemctl enable --now archive
        echo 'Acquire::http::Pipeline-Depth "0";' > /etc/apt/apt.conf.d/archive
        printf 'deb [signed-by=/srv/archive/key.gpg] http://127.0.0.1:8099 %s main\n' stable stable-security > /etc/apt/sources.list
        dpkg --install /srv/archive/base_1.deb
        """;

    private readonly PackageArchive _archive = new();

    public async Task Start()
    {
        await Publish("1");
        await Task.WhenAll(machines.Select(machine => lab.Ssh(machine, "sh -e", Setup)));
    }

    /// <summary>The new version depends on what is named and laid out as a kernel package. Like Debian's, it asks for no reboot.</summary>
    public async Task PublishKernel(string version, int bytes = 0)
    {
        // apt tells kernels apart by the versions of their packages, and takes a name without a dot for a metapackage.
        await _archive.Add($"linux-image-1.{version}-test", version, files: ($"/boot/vmlinuz-1.{version}-test", new string('k', bytes)));
        await _archive.Add("base", version, fields: $"Depends: linux-image-1.{version}-test");
        await Send();
    }

    /// <param name="script">Runs when the package is configured.</param>
    public async Task Publish(string version, string script = "")
    {
        await _archive.Add("base", version, files: ("/DEBIAN/postinst", $"#!/bin/sh -e\n{script}\n"));
        await Send();
    }

    /// <summary>What dpkg says, as <c>2 2 1</c>.</summary>
    public async Task<string> Versions(params string[] asked) =>
        string.Join(' ', await Task.WhenAll(asked.Select(machine => lab.Ssh(machine, "dpkg --audit; dpkg-query -Wf '${Version}' base"))));

    public void Dispose() => _archive.Dispose();

    private async Task Send()
    {
        await _archive.Sign();
        var packed = await Command.Run("sh", ["-c", "tar -cC \"$0\" . | base64", _archive.Folder], CancellationToken.None);
        await Task.WhenAll(machines.Select(machine => lab.Ssh(machine, "mkdir -p /srv/archive && base64 -d | tar -xC /srv/archive", packed)));
    }
}
