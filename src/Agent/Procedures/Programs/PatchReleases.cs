using System.Net;
using System.Runtime.InteropServices;
using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Machines.Processes;
using Daytwo.Agent.Machines.Programs;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Facts;
using Daytwo.AgentApi.Packages;
using Daytwo.Platforms;
using Daytwo.Releases;

namespace Daytwo.Agent.Procedures.Programs;

/// <summary>Finds the newest patch release where this machine fetches its programs. A release is as old as its file is there.</summary>
internal sealed class PatchReleases(MachineFiles files, TimeProvider time)
{
    private const string Program = "kube-apiserver";

    /// <summary>No minor version has had half as many.</summary>
    private const int MostPatches = 50;

    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(20);

    /// <returns>Empty when none is old enough.</returns>
    /// <exception cref="HostException">It is unknown which releases there are, or how old.</exception>
    public async Task<string> Find(PatchSearch search, CancellationToken ct)
    {
        var from = Parse(search.From) ?? throw new HostException($"'{search.From}' is not a release like v1.36.3");
        var profile = ProfileFile.Read(files);
        if (profile?.Mirror is ['/', ..])
        {
            return InFolder(profile, from, search.MinAge);
        }

        try
        {
            return await OnServer(profile?.Mirror, from, search.MinAge, ct);
        }
        catch (Exception e) when (e is HttpRequestException || (e is OperationCanceledException && !ct.IsCancellationRequested))
        {
            throw new HostException(
                $"the patch releases cannot be looked up: {e.Message.TrimEnd('.')}. A mirror needs {Marker(from).Host}{Marker(from).AbsolutePath}", e);
        }
    }

    private static Version? Parse(string text) =>
        text is ['v', .. var numbers] && Version.TryParse(numbers, out var found) && found is { Build: >= 0, Revision: < 0 } ? found : null;

    private static Uri Marker(Version release) => new($"https://dl.k8s.io/release/stable-{release.ToString(2)}.txt");

    private static string FileOf(string release, string? mirror) =>
        OfficialRelease.Of(Program, release, RuntimeInformation.OSArchitecture)!.Address.In(mirror);

    private string InFolder(HostProfile profile, Version from, TimeSpan minAge)
    {
        var programs = profile.Components.Select(component => component.Program).Append(Program);
        if (!files.HasFolder(profile.Mirror!) || MirrorFolder.Releases(profile, programs, files) is not { } releases)
        {
            throw new HostException($"the mirror {profile.Mirror} cannot be read, so its patch releases are unknown");
        }

        return releases
            .Where(name => Parse(name) is { } release && release >= from && release.ToString(2) == from.ToString(2))
            .FirstOrDefault(name => IsOldEnough(File.GetLastWriteTimeUtc(files.Locate(FileOf(name, profile.Mirror))), minAge), "");
    }

    private async Task<string> OnServer(string? mirror, Version from, TimeSpan minAge, CancellationToken ct)
    {
        using var http = Platform.Current.HttpClient(new SocketsHttpHandler(), Timeout);
        http.MaxResponseContentBufferSize = 1024;
        var newest = Parse((await http.GetStringAsync(new Uri(Marker(from).In(mirror)), ct)).Trim());
        if (newest is null || newest.ToString(2) != from.ToString(2))
        {
            throw new HttpRequestException($"the answer names no release of v{from.ToString(2)}");
        }

        for (var patch = newest.Build; patch >= Math.Max(from.Build, newest.Build - MostPatches); patch--)
        {
            var release = $"v{from.ToString(2)}.{patch}";
            using var answer = await http.GetAsync(new Uri(FileOf(release, mirror)), HttpCompletionOption.ResponseHeadersRead, ct);
            if (answer.StatusCode != HttpStatusCode.NotFound
                && IsOldEnough(answer.EnsureSuccessStatusCode().Content.Headers.LastModified, minAge))
            {
                return release;
            }
        }

        return "";
    }

    private bool IsOldEnough(DateTimeOffset? published, TimeSpan minAge)
    {
        if (minAge > TimeSpan.Zero && published is null)
        {
            throw new HostException("the mirror sends no Last-Modified, so the age of releases is unknown: change that, or leave out spec.minReleaseAge");
        }

        return minAge == TimeSpan.Zero || time.GetUtcNow() - published >= minAge;
    }
}
