using System.Net;
using System.Runtime.InteropServices;
using System.Text;
using Daytwo.Cli.CommandLine;
using Daytwo.Operator.NodeUpgrades;
using Daytwo.Platforms;
using Daytwo.Releases;

namespace Daytwo.Cli.Upgrades.Releases;

/// <summary>The publisher of Kubernetes or a mirror, as this machine reaches it. Only the answer 404 means that a file is absent.</summary>
/// <param name="mirror">Null for the publisher.</param>
internal sealed class ServedReleases(HttpClient http, string? mirror) : IReleases
{
    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(10);
    private static readonly Architecture[] Processors = [Architecture.X64, Architecture.Arm64];

    /// <summary>The SHA-256 that the spec names, by binary and release. Such a binary needs no file with its checksum.</summary>
    public IReadOnlyDictionary<string, IReadOnlyDictionary<string, string>>? Digests { get; init; }

    public Task<ReleaseCheck> Check(string version, IReadOnlyList<UpgradeStep> steps, CancellationToken ct) =>
        Check(version, steps.Select(step => step.Program).Distinct(), ct);

    public async Task<ReleaseCheck> Newest(string minor, CancellationToken ct)
    {
        var marker = new Uri($"https://dl.k8s.io/release/stable-{minor[1..]}.txt");
        try
        {
            var text = await Beginning(marker, ct);
            if (text is null && mirror is null)
            {
                return new ReleaseCheck(minor, false, $"{minor} is not released yet");
            }

            if (ReleaseArgument.Parse(text?.Trim()) is { } newest && $"v{newest.ToString(2)}" == minor)
            {
                return await Check($"v{newest}", ["kube-apiserver", "kubelet"], ct);
            }

            return ReleaseCheck.Unknown(minor, $"{Shown(marker)} does not name its newest release");
        }
        catch (IOException e)
        {
            return ReleaseCheck.Unknown(minor, e.Message);
        }
    }

    private async Task<ReleaseCheck> Check(string version, IEnumerable<string> binaries, CancellationToken ct)
    {
        try
        {
            var missing = await Task.WhenAll(binaries.Select(binary => MissingFile(binary, version, ct)));
            return missing.OfType<Uri>().FirstOrDefault() is { } file
                ? new ReleaseCheck(version, false, $"there is no {Shown(file)}")
                : new ReleaseCheck(version, true, $"{version} is at {Shown(new Uri("https://dl.k8s.io/release"))}");
        }
        catch (IOException e)
        {
            return ReleaseCheck.Unknown(version, e.Message);
        }
    }

    /// <returns>Null when the binary is there for one of the architectures. Hosts do not report theirs.</returns>
    private async Task<Uri?> MissingFile(string binary, string version, CancellationToken ct)
    {
        var releases = Processors.Select(processor => OfficialRelease.Of(binary, version, processor)!).ToArray();
        foreach (var release in releases)
        {
            if (await Beginning(release.Address, ct) is { Length: > 0 })
            {
                var hasDigest = Digests?.GetValueOrDefault(binary)?.ContainsKey(version) == true;
                return hasDigest || await HasChecksum(release, ct) ? null : release.Checksums;
            }
        }

        return releases[0].Address;
    }

    private async Task<bool> HasChecksum(OfficialRelease release, CancellationToken ct)
    {
        var text = await Beginning(release.Checksums, ct);
        // A proxy may answer every request with its login page.
        if (text is not null && PublishedDigest.Find(text, release.FileName) is null)
        {
            throw new IOException($"{Shown(release.Checksums)} is no checksum");
        }

        return text is not null;
    }

    /// <returns>The first bytes of a file; null when there is no such file.</returns>
    /// <exception cref="IOException">It is unknown whether there is one.</exception>
    private async Task<string?> Beginning(Uri official, CancellationToken ct)
    {
        using var deadline = new TimeLimit(Limit, ct);
        try
        {
            using var answer = await http.GetAsync(new Uri(official.In(mirror)), HttpCompletionOption.ResponseHeadersRead, deadline.Token);
            if (answer.StatusCode == HttpStatusCode.NotFound)
            {
                return null;
            }

            var content = await answer.EnsureSuccessStatusCode().Content.ReadAsStreamAsync(deadline.Token);
            var bytes = new byte[1024];
            var length = await content.ReadAtLeastAsync(bytes, bytes.Length, throwOnEndOfStream: false, deadline.Token);
            return Encoding.UTF8.GetString(bytes, 0, length);
        }
        catch (HttpRequestException e)
        {
            throw new IOException($"{Shown(official)} cannot be read from here: {e.GetBaseException().Message.TrimEnd('.')}", e);
        }
        catch (OperationCanceledException e) when (!ct.IsCancellationRequested)
        {
            throw new IOException($"{Shown(official)} did not answer within {Limit.TotalSeconds} seconds", e);
        }
    }

    /// <summary>Without the password that the address of a mirror may have.</summary>
    private string Shown(Uri official) => new Uri(official.In(mirror)).GetComponents(UriComponents.HttpRequestUrl, UriFormat.UriEscaped);
}
