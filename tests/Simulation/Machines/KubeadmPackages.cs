using System.Text.RegularExpressions;

namespace Daytwo.Simulation.Machines;

/// <summary>kubeadm and kubelet as held packages, from an archive for each minor release.</summary>
internal sealed partial class KubeadmPackages(Computer computer)
{
    private const string Source = "/etc/apt/sources.list.d/kubernetes.list", Parts = "-oDir::Etc::SourceParts=";

    public static string[] Names { get; } = ["kubeadm", "kubelet"];

    public HashSet<string> Held { get; } = [];

    public void SetUp(string release)
    {
        computer.Disk.Write(Source, LineOf(release));
        computer.Disk.Write("/var/lib/kubelet/kubeadm-flags.env", "KUBELET_KUBEADM_ARGS=\n");
        Array.ForEach(Names, name => Unpack(name, release + "-1.1"));
        Hold(Names);
    }

    /// <summary>What the runbook asks of the owner of an empty machine.</summary>
    public void InstallAgain()
    {
        foreach (var (name, version) in computer.Packages.Installed.Where(one => Names.Contains(one.Key)).ToArray())
        {
            computer.Disk.Write(Source, LineOf(version.Split('-')[0]));
            Unpack(name, version);
            Hold([name]);
        }
    }

    /// <summary>apt drops the hold of a package that it was told to change.</summary>
    public void Unpack(string name, string version)
    {
        computer.Packages.Installed[name] = version;
        Held.Remove(name);
        computer.Disk.Delete("/usr/bin/" + name);
        computer.Disk.Install("/usr/bin/" + name, DownloadSite.Binary(name, version.Split('-')[0]));
    }

    public Output Hold(string[] names)
    {
        Held.UnionWith(names);
        computer.Packages.WriteDatabase();
        return "";
    }

    /// <summary>What 'apt-cache madison' prints, from the machine's sources or from those that an option names.</summary>
    public string Offers(string[] words)
    {
        var folder = words.FirstOrDefault(word => word.StartsWith(Parts, StringComparison.Ordinal))?[Parts.Length..];
        var files = folder is null ? [Source] : computer.Disk.List(folder[computer.Disk.Root.Length..]);
        return string.Concat(
            from file in files
            from archive in Address().Matches(computer.Disk.Read(file) ?? "")
            from release in DownloadSite.Kubernetes.Reverse()
            where release.StartsWith(archive.Groups[1].Value + ".", StringComparison.Ordinal)
            select $"   {words[^1]} | {release[1..]}-1.1 | {archive.Value}  Packages\n");
    }

    /// <returns>What an upgrade to that release has left undone; null if nothing, or if the machine has no such packages.</returns>
    public string? Lack(string release)
    {
        if (computer.Packages.Installed.GetValueOrDefault("kubeadm") is not { } installed)
        {
            return null;
        }

        if (!installed.Replace('-', '.').StartsWith(release + ".", StringComparison.Ordinal))
        {
            return $"has kubeadm {installed}";
        }

        if (computer.Disk.Read(Source) != LineOf(release))
        {
            return $"has the source {computer.Disk.Read(Source)}";
        }

        return Names.Except(Held).FirstOrDefault() is { } free ? $"does not hold {free}" : null;
    }

    private static string LineOf(string release) =>
        $"deb [signed-by=/etc/apt/keyrings/k8s.gpg] https://pkgs.k8s.io/core:/stable:/v{Version.Parse(release).ToString(2)}/deb/ /\n";

    [GeneratedRegex(@"https://pkgs\.k8s\.io/core:/stable:/(v1\.\d+)/deb")]
    private static partial Regex Address();
}
