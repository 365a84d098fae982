namespace Daytwo.Lab.Tests.Strangers;

/// <summary>
/// A new Debian 13 with git and the .NET SDK. Its user has no root, speaks German, and has a clone of this checkout's last commit below a
/// path with a space. Debian 11's etcd 3.3, kubectl 1.20 and containerd 1.4 are on the PATH.
/// </summary>
/// <remarks>It shares this host's network, through which it reaches NuGet and Debian's archive.</remarks>
internal sealed class StrangersComputer : IAsyncDisposable
{
    /// <summary>Made once; its name says what is in it.</summary>
    private const string Base = "/var/cache/daytwo/lab/stranger-trixie-2";

    private const string Checkout = "/home/anna/src/Meine Projekte/daytwo";
    private const string Authorities = "/etc/ssl/certs/ca-certificates.crt";

    /// <summary>Debian moves a release to its archive some day, so both places are named.</summary>
    private const string Setup =
        """
        echo 'de_DE.UTF-8 UTF-8' > /etc/locale.gen && locale-gen
        echo '127.0.0.1 localhost stranger' > /etc/hosts
        useradd --create-home --shell /bin/bash anna
        apt-get update -qq
        mkdir -p /tmp/old/lists/partial && cd /tmp/old
        printf 'deb [signed-by=/usr/share/keyrings/debian-archive-bullseye-automatic.gpg] http://%s/debian bullseye main\n' deb.debian.org > sources.list
        old="-qq -o Dir::Etc::sourcelist=$PWD/sources.list -o Dir::State::lists=$PWD/lists -o Dir::Cache=$PWD -o APT::Sandbox::User=root"
        apt-get $old update || { sed -i s/deb.debian.org/archive.debian.org/ sources.list && apt-get $old update; }
        apt-get $old download etcd-server etcd-client kubernetes-client containerd
        for package in *.deb; do dpkg-deb --extract "$package" .; done
        cp usr/bin/* /usr/local/bin/
        etcd --version | grep -F ' 3.3.'
        cd / && rm -r /tmp/old
        """;

    private static readonly Dictionary<string, string> NoVariables = [];

    private readonly string _name;
    private readonly string _mirror;
    private readonly string _root = Directory.CreateTempSubdirectory("daytwo-stranger-").FullName + "/root";

    private StrangersComputer(string name, string mirror) => (_name, _mirror) = (name, mirror);

    /// <param name="name">Names the log in <c>artifacts</c>.</param>
    /// <param name="mirror">Where official releases are downloaded from.</param>
    public static async Task<StrangersComputer> Create(string name, string mirror)
    {
        await CreateBase();
        var computer = new StrangersComputer(name, mirror);
        await OnHost("cp", "--archive", Base, computer._root);
        await OnHost("git", "clone", "--quiet", "--no-local", Repository.Root, computer._root + Checkout);
        (await Inside(computer._root, [], "chown -R anna: /home/anna")).Good();
        File.Delete(computer.Log);
        return computer;
    }

    private string Log => Repository.Path("artifacts", $"stranger-{_name}.log");

    /// <summary>Runs a command in the checkout, as the user. It must succeed.</summary>
    /// <returns>All that it printed.</returns>
    public async Task<string> Run(string command)
    {
        string[] options =
        [
            "--user=anna", "--chdir=" + Checkout, "--setenv=LANG=de_DE.UTF-8", "--setenv=DAYTWO_MIRROR=" + _mirror,
            "--setenv=PATH=/usr/local/bin:/usr/bin:/bin:/opt/dotnet", "--setenv=DOTNET_CLI_TELEMETRY_OPTOUT=1",
            $"--bind-ro={DaytwoProgram.DotnetFolder}:/opt/dotnet",
            // This host may reach NuGet through a proxy with a CA of its own.
            "--bind-ro=" + Authorities,
        ];
        var result = await Inside(_root, options, $"{command} 2>&1");
        await File.AppendAllTextAsync(Log, $"$ {command}\n{result.Output}{result.Error}");
        var end = string.Join('\n', result.Output.Split('\n').TakeLast(60));
        Assert.True(result.Code == 0, $"'{command}' ended with {result.Code}; all is in {Log}:\n{end}{result.Error}");
        return result.Output;
    }

    public async ValueTask DisposeAsync() => await OnHost("rm", "-rf", "--one-file-system", Path.GetDirectoryName(_root)!);

    private static async Task CreateBase()
    {
        if (Directory.Exists(Base))
        {
            return;
        }

        var unfinished = Base + ".part";
        await OnHost("rm", "-rf", "--one-file-system", unfinished);
        Directory.CreateDirectory(unfinished);
        // The SDK's own packages depend on ICU.
        await OnHost("debootstrap", "--variant=minbase", "--include=git,ca-certificates,libicu76,locales,tzdata", "trixie", unfinished);
        (await Inside(unfinished, [], Setup)).Good();
        Directory.Move(unfinished, Base);
    }

    private static Task<ProcessResult> Inside(string root, string[] options, string script) => DaytwoProgram.Run(
        "systemd-nspawn",
        NoVariables,
        null,
        [
            "--quiet", "--directory=" + root, "--machine=stranger", "--register=no", "--keep-unit", "--console=pipe", "--as-pid2",
            "--resolv-conf=copy-host", .. options, "bash", "-ec", script,
        ]);

    private static async Task OnHost(string program, params string[] words) =>
        (await DaytwoProgram.Run(program, NoVariables, null, words)).Good();
}
