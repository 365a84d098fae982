using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Machines.Packages;
using Daytwo.AgentApi;

namespace Daytwo.Agent.Machines.Kubeadm;

/// <summary>The packages of one release of Kubernetes, from the source that has supplied kubeadm.</summary>
/// <remarks>Guarantee: apt works with a copy of the machine's sources. They change only by <see cref="Keep"/>, so no failure has.</remarks>
internal sealed class KubernetesArchive
{
    private const string Sources = "/etc/apt/sources.list";
    private const string Copy = Apt.Folder + "/sources";

    private readonly Apt _apt;
    private readonly MachineFiles _files;
    private readonly ReleaseSourceEntry _entry;
    private readonly Version _release;

    private KubernetesArchive(Apt apt, MachineFiles files, ReleaseSourceEntry entry, Version release) =>
        (_apt, _files, _entry, _release) = (apt, files, entry, release);

    /// <summary>Such as <c>1.36.3-1.1</c>.</summary>
    public string PackageVersion { get; private set; } = "";

    private string[] FromCopy => ["-oDir::Etc::SourceList=/dev/null", $"-oDir::Etc::SourceParts={_files.Locate(Copy)}"];

    /// <summary>Finds the release, and proves that the machine trusts its archive. Only Daytwo's own lists of packages change.</summary>
    /// <exception cref="HostException">The machine cannot get it.</exception>
    public static async Task<KubernetesArchive> Open(Apt apt, MachineFiles files, Version release, CancellationToken ct)
    {
        var archive = new KubernetesArchive(apt, files, await FindEntry(apt, files, release, ct), release);
        await archive.Read(ct);
        return archive;
    }

    /// <exception cref="HostException">The source would have to skip a minor release.</exception>
    public void RequireOneStep()
    {
        if (_entry.Minor is { } minor && Math.Abs(minor - _release.Minor) > 1)
        {
            throw new HostException(
                $"{_entry.File} names the archive of v1.{minor}, and Daytwo changes that by one minor release only: write the running one there");
        }
    }

    /// <exception cref="HostException">apt would not install them.</exception>
    public Task Download(IEnumerable<string> packages, CancellationToken ct) =>
        _apt.Ask("apt-get", Installation(packages, "--download-only"), ct);

    /// <summary>Afterwards all packages of Kubernetes are held, also after a failure.</summary>
    /// <exception cref="HostException">dpkg does not have them.</exception>
    public async Task Install(string[] packages, CancellationToken ct)
    {
        if (!packages.All(IsInstalled))
        {
            await _apt.Change(Installation(packages), ct);
        }

        await _apt.Ask("apt-mark", ["hold", "--", .. KubeadmInstall.Installed(_files).Keys], ct);
        if (packages.FirstOrDefault(package => !IsInstalled(package)) is { } missing)
        {
            throw new HostException(
                $"apt did not install {missing} {PackageVersion}. From {Apt.Log}: {AptLog.FirstCause(_files.Read(Apt.Log) ?? "")}");
        }
    }

    /// <summary>Lets the machine's own source name this release, so that apt finds its patches.</summary>
    public async Task Keep(CancellationToken ct)
    {
        // Its owner may have edited the file in the meantime.
        var present = _entry with { Text = _files.Read(_entry.File) ?? "" };
        if (present.FileFor(_release.Minor) is var text && text != present.Text)
        {
            await _files.Replace(new Dictionary<string, string> { [_entry.File] = text }, ct);
        }
    }

    private static Dictionary<string, string> SourceFiles(MachineFiles files)
    {
        const string Parts = Sources + ".d";
        var parts = files.HasFolder(Parts) ? Directory.GetFiles(files.Locate(Parts)).Select(file => $"{Parts}/{Path.GetFileName(file)}") : [];
        return parts.Order(StringComparer.Ordinal).Prepend(Sources)
            .Where(path => Path.GetExtension(path) is ".list" or ".sources" && files.Exists(path))
            .ToDictionary(path => path, path => files.Read(path)!, StringComparer.Ordinal);
    }

    /// <summary>Only apt knows which source has kubeadm: that of CRI-O has a <c>v1.NN</c>, too.</summary>
    private static async Task<ReleaseSourceEntry> FindEntry(Apt apt, MachineFiles files, Version release, CancellationToken ct)
    {
        var complaint = await apt.TryRefresh([], ct);
        var offers = (await apt.Offers(KubeadmInstall.Name, [], ct)).Concat(await apt.OffersKnownToMachine(KubeadmInstall.Name, ct));
        var sources = SourceFiles(files);
        var entries = offers.Select(offer => ReleaseSourceEntry.Find(sources, offer.Archive)).OfType<ReleaseSourceEntry>();
        return entries.MinBy(entry => Math.Abs((entry.Minor ?? release.Minor) - release.Minor)) ?? throw new HostException(
            complaint is null
                ? "none of apt's sources has kubeadm: add the archive of the running minor release, as pkgs.k8s.io describes"
                : Unreadable("no source with kubeadm can be read", complaint));
    }

    private static string Unreadable(string what, string complaint)
    {
        var lines = complaint.Split('\n', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);
        var expiry = lines.FirstOrDefault(NamesExpiredKey);
        return expiry is null
            ? $"{what} ({string.Join(' ', lines.Take(2))}): check that the machine reaches it, and has its key"
            : $"{what}, because its key has expired ({expiry}): download Release.key from that archive again, into the file in signed-by";
    }

    /// <summary>In the words of gpgv, and of sqv, which newer releases of apt use.</summary>
    private static bool NamesExpiredKey(string line) =>
        line.Contains("EXPKEYSIG", StringComparison.Ordinal) || line.Contains("Expired on", StringComparison.Ordinal);

    private bool IsInstalled(string package) =>
        KubeadmInstall.Installed(_files).GetValueOrDefault(package) is { IsFinished: true } found && found.Version == PackageVersion;

    /// <summary>Only this source must be readable. Old machines often have a dead one beside it.</summary>
    private async Task Read(CancellationToken ct)
    {
        WriteCopy(new Dictionary<string, string> { [_entry.File] = _entry.OnlyFor(_release.Minor) });
        var archive = $"the archive of v{_release.ToString(2)} for {_entry.File}";
        if (await _apt.TryRefresh(FromCopy, ct) is { } complaint)
        {
            throw new HostException(Unreadable($"apt cannot read {archive}", complaint));
        }

        var offers = (await _apt.Offers(KubeadmInstall.Name, FromCopy, ct)).Select(offer => offer.Version).ToArray();
        PackageVersion = offers.FirstOrDefault(version => version.StartsWith($"{_release}-", StringComparison.Ordinal))
            ?? throw new HostException($"{archive} has no kubeadm {_release}; its newest is {offers.FirstOrDefault("none")}");
        WriteCopy(new Dictionary<string, string>(SourceFiles(_files)) { [_entry.File] = _entry.FileFor(_release.Minor) });
    }

    /// <summary>A source may hold a password.</summary>
    private void WriteCopy(Dictionary<string, string> sources)
    {
        _files.DeleteFolder(Copy);
        _files.CreatePrivateFolder(Copy);
        foreach (var (index, (path, text)) in sources.Index())
        {
            _files.Write($"{Copy}/{index:000}{Path.GetExtension(path)}", text, MachineFiles.Private);
        }
    }

    /// <summary>A kubelet that does not work gets its old release back.</summary>
    private string[] Installation(IEnumerable<string> packages, params string[] options) =>
    [
        "install", "--quiet", "--yes", "--no-remove", "--no-install-recommends", "--no-allow-unauthenticated", "--allow-change-held-packages",
        "--allow-downgrades", .. FromCopy, .. options, "--", .. packages.Select(package => $"{package}={PackageVersion}"),
    ];
}
