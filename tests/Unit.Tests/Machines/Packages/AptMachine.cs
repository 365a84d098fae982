using Daytwo.Agent.Machines;
using Daytwo.Agent.Machines.Commands;
using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Machines.Packages;
using Daytwo.Agent.Procedures.Packages;
using Daytwo.AgentApi.Packages;

namespace Daytwo.Unit.Tests.Machines.Packages;

/// <summary>A machine in a folder, on which the real apt and dpkg work. They see neither the host's packages nor its sources.</summary>
internal sealed class AptMachine : IDisposable
{
    private readonly string[] _variables;

    public AptMachine(PackageArchive archive, string trust = "[trusted=yes]")
    {
        var root = Folder.Files.Locate("");
        _variables = [$"APT_CONFIG={root}/apt.conf", $"PATH={root}/tools:/usr/sbin:/usr/bin:/sbin:/bin"];
        Folder.Write("/apt.conf", $"""Dir "{root}/"; Dir::Bin::dpkg "{root}/tools/dpkg"; APT::Sandbox::User ""; Acquire::Retries "0";""");
        Tool("dpkg", $"--root={root} --log=/dev/null --force-not-root,script-chrootless,unsafe-io");
        Tool("dpkg-query", $"--admindir={root}/var/lib/dpkg");
        Folder.Write("/etc/os-release", "ID=debian\nVERSION_ID=\"12\"\nVERSION_CODENAME=stable\n");
        Folder.Write("/etc/apt/sources.list", string.Concat(PackageArchive.Suites.Select(one => $"deb {trust} copy:{archive.Folder} {one} main\n")));
        Folder.Write("/var/lib/dpkg/status", "");
        foreach (var needed in "etc/apt/apt.conf.d etc/apt/preferences.d var/lib/apt/lists var/cache/apt/archives var/log/apt".Split(' '))
        {
            Directory.CreateDirectory($"{root}/{needed}");
        }

        Folder.Services.Runs = words => Command.Complaint("sh", ["-c", "\"$@\" >> \"$0\" 2>&1", root + Apt.Log, .. words], default);
        Machine = Folder.Machine with { Packages = new Apt(Folder.Files, Folder.Services, Folder.Machine.Time, _variables) };

        void Tool(string name, string options) =>
            Folder.Files.Write($"/tools/{name}", $"#!/bin/sh\nexec /usr/bin/{name} {options} \"$@\"\n", MachineFiles.Executable);
    }

    public TestMachine Folder { get; } = new("w0", new HurriedClock());

    public Machine Machine { get; }

    public async Task<string> Run(params string[] words) => (await Command.Run("env", [.. _variables, .. words], default)).Trim();

    public Task<FoundUpdates> Find(bool onlySecurity = true, IReadOnlyDictionary<string, string>? agreed = null) =>
        new PackageUpdate(Machine).Find(new UpdateSearch(onlySecurity, agreed ?? new Dictionary<string, string>()), default);

    public Task<InstalledUpdates> Install(IReadOnlyDictionary<string, string> versions) =>
        new PackageUpdate(Machine).Install(versions, default);

    /// <summary>As dpkg has them. The state is shown unless it is "installed".</summary>
    public async Task<string> Versions() => (await Run("dpkg-query", "--show", "--showformat=${Package}=${Version}${db:Status-Status} "))
        .Replace("installed", "", StringComparison.Ordinal);

    public void Dispose() => Folder.Dispose();
}
