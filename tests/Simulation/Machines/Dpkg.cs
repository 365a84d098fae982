using System.Text;

namespace Daytwo.Simulation.Machines;

/// <summary>The packages of a machine, and what apt and dpkg say about them.</summary>
internal sealed class Dpkg(Computer computer)
{
    private const string Source = "http://security.debian.org trixie-security/main amd64 Packages";

    private Dictionary<string, string> _offered = new(Archive.First);

    public Dictionary<string, string> Installed { get; } = new(Archive.First);

    /// <summary>Packages that are unpacked, and whose scripts have not succeeded.</summary>
    public SortedSet<string> HalfConfigured { get; } = [];

    /// <summary>An accident: the script of every package fails here.</summary>
    public bool ScriptsFail { get; set; }

    /// <summary>Answers a command that changes no package.</summary>
    public Output Ask(string[] words) => words.Where(word => !word.StartsWith("-o", StringComparison.Ordinal)).ToArray() switch
    {
        ["dpkg", "--print-architecture"] => "amd64\n",
        ["apt-get", "update", ..] => Refresh(),
        ["apt-cache", "policy"] => $" 500 {Source}\n     release o=Debian,a=stable-security,n=trixie-security\n",
        ["apt-cache", "policy", "--", .. var names] => string.Concat(names.Select(Policy)),
        ["apt-cache", "madison", ..] => computer.Kubeadm.Offers(words),
        ["apt-mark", "hold", "--", .. var names] => computer.Kubeadm.Hold(names),
        ["apt-get", "install", ..] => string.Concat(Wanted(words).Select(one => $"Inst {one.Name} ({one.Version} Debian)\n")),
        ["apt-mark" or "apt-config", ..] or ["apt-cache", "depends" or "show", ..] or ["apt-get", "clean" or "autoclean", ..] => "",
        _ => throw new NotSupportedException($"'{string.Join(' ', words)}' is not simulated"),
    };

    /// <summary>Does the work of 'apt-get install' or 'dpkg --configure --pending'.</summary>
    /// <param name="pause">The time of one step, in which the machine may lose its power.</param>
    public async Task Change(string[] words, Func<Task> pause)
    {
        foreach (var (name, version) in Wanted(words))
        {
            await pause();
            Installed[name] = version;
            if (KubeadmPackages.Names.Contains(name))
            {
                computer.Kubeadm.Unpack(name, version);
            }

            HalfConfigured.Add(name);
            WriteDatabase();
        }

        foreach (var name in HalfConfigured.ToArray())
        {
            await pause();
            if (ScriptsFail)
            {
                computer.Disk.Write(Daytwo.Agent.Machines.Packages.Apt.Log, $"dpkg: error processing package {name} (--configure)\n");
                return;
            }

            HalfConfigured.Remove(name);
            WriteDatabase();
            if (name == Archive.Kernel)
            {
                computer.Disk.Write("/run/reboot-required", "*** System restart required ***\n");
            }
        }
    }

    public void WriteDatabase() => computer.Disk.Write(
        "/var/lib/dpkg/status",
        string.Concat(Installed.Select(one => $"Package: {one.Key}\nStatus: {StatusOf(one.Key)}\nArchitecture: amd64\nVersion: {one.Value}\n\n")));

    private static IEnumerable<(string Name, string Version)> Wanted(string[] words) =>
        words.SkipWhile(word => word != "--").Skip(1).Select(word => (word.Split('=')[0], word.Split('=')[1]));

    private static int Minor(string version) => Version.Parse(version.Split('-')[0]).Minor;

    private string StatusOf(string name) =>
        $"{(computer.Kubeadm.Held.Contains(name) ? "hold" : "install")} ok {(HalfConfigured.Contains(name) ? "half-configured" : "installed")}";

    private Output Refresh()
    {
        if (computer.IsCutOff)
        {
            return Output.Failure("E: Failed to fetch http://security.debian.org: Connection timed out", 100);
        }

        _offered = new(computer.World.Archive.Newest);
        return "";
    }

    private string Policy(string name)
    {
        var (installed, offered) = (Installed[name], _offered.GetValueOrDefault(name, Installed[name]));
        var table = new StringBuilder($"{name}:\n  Installed: {installed}\n  Candidate: {offered}\n  Version table:\n");
        // The archive keeps all versions.
        for (var minor = Minor(offered); minor > Minor(installed); minor--)
        {
            table.Append("     1.").Append(minor).Append(" 500\n        500 ").Append(Source).Append('\n');
        }

        return table.Append(" *** ").Append(installed).Append(" 100\n        100 /var/lib/dpkg/status\n").ToString();
    }
}

/// <summary>Debian's archive of security updates.</summary>
internal sealed class Archive
{
    public const string Kernel = "linux-image-amd64";

    public static IReadOnlyDictionary<string, string> First { get; } =
        new Dictionary<string, string> { [Kernel] = "1.0", ["openssl"] = "1.0", ["sudo"] = "1.0" };

    /// <summary>A new machine already lacks one update.</summary>
    public Dictionary<string, string> Newest { get; } = new(First) { ["openssl"] = "1.1" };

    public void Publish(string package) => Newest[package] = $"1.{Version.Parse(Newest[package]).Minor + 1}";
}
