using System.Runtime.InteropServices;
using Daytwo.Agent.Procedures.Programs;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Facts;
using Daytwo.AgentApi.Packages;
using Daytwo.Releases;
using Daytwo.Tests.Support.Receiving;

namespace Daytwo.Unit.Tests.Machines.Programs;

public sealed class PatchReleasesTests : IDisposable
{
    private const string Close = "Connection: close\r\n";

    private static readonly DateTimeOffset Now = new(2026, 12, 1, 0, 0, 0, TimeSpan.Zero);

    /// <summary>In days. The mirror lacks v1.36.9.</summary>
    private static readonly Dictionary<string, int> Ages = new() { ["v1.36.2"] = 200, ["v1.36.8"] = 30, ["v1.36.10"] = 2, ["v1.37.0"] = 90 };

    private readonly TestMachine _machine = new("c0", new HurriedClock(Now));

    [Theory]
    [InlineData(0, "v1.36.10"), InlineData(2, "v1.36.10"), InlineData(7, "v1.36.8"), InlineData(60, "")]
    public async Task Newest_that_is_old_enough_is_the_same_in_a_folder_and_on_a_server(int days, string expected)
    {
        foreach (var (release, age) in Ages)
        {
            var file = OfficialRelease.Of("kube-apiserver", release, RuntimeInformation.OSArchitecture)!.Address.In("/mirror");
            _machine.Write(file, "program");
            _machine.Write(file + ".sha256", "digest");
            File.SetLastWriteTimeUtc(_machine.Files.Locate(file), Now.UtcDateTime.AddDays(-age));
        }

        await using var server = new LoopbackReceiver
        {
            AnswerTo = request => request.Line.Split('/', ' ')[4] switch
            {
                "stable-1.36.txt" => LoopbackReceiver.Http(200, "v1.36.10\n", Close),
                var name when Ages.TryGetValue(name, out var age) => LoopbackReceiver.Http(200, "", $"{Close}Last-Modified: {Now.AddDays(-age):R}\r\n"),
                _ => LoopbackReceiver.Http(404, "", Close),
            },
        };

        Assert.Equal((expected, expected), (await Find("/mirror", days), await Find(server.Url, days)));
    }

    [Theory]
    [InlineData(404, "", "A mirror needs dl.k8s.io/release/stable-1.36.txt")]
    [InlineData(200, "v1.37.1", "names no release of v1.36")]
    [InlineData(200, "<html>log in", "names no release of v1.36")]
    [InlineData(200, "v1.36.4", "sends no Last-Modified")]
    public async Task Unknown_is_not_taken_for_up_to_date(int status, string body, string expected)
    {
        await using var server = new LoopbackReceiver { Answer = LoopbackReceiver.Http(status, body, Close) };

        Assert.Contains(expected, (await Assert.ThrowsAsync<HostException>(() => Find(server.Url, 7))).Message, StringComparison.Ordinal);
    }

    public void Dispose() => _machine.Dispose();

    private Task<string> Find(string mirror, int days)
    {
        _machine.Write(HostProfile.Path, new HostProfile("prod", "c0", "id", []) { Mirror = mirror }.ToJson());
        return new PatchReleases(_machine.Files, _machine.Machine.Time).Find(new PatchSearch("v1.36.3", TimeSpan.FromDays(days)), default);
    }
}
