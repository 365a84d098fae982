using System.Globalization;
using System.Text.RegularExpressions;

namespace Daytwo.Lab.Tests;

/// <summary>Remembers when the services of a cluster were started, to show later that none has restarted.</summary>
internal sealed partial class ServiceStarts
{
    private readonly TestLab _lab;
    private readonly string[] _machines;
    private readonly long _since;
    private readonly Start[] _starts;

    private ServiceStarts(TestLab lab, string[] machines, long since, Start[] starts) =>
        (_lab, _machines, _since, _starts) = (lab, machines, since, starts);

    public static async Task<ServiceStarts> Note(TestLab lab, string[] machines) =>
        new(lab, machines, DateTimeOffset.UtcNow.ToUnixTimeSeconds(), await Read(lab, machines));

    /// <summary>Fails with the name of the service, and with what it logged around its end.</summary>
    public async Task AssertNoneRestarted()
    {
        foreach (var start in (await Read(_lab, _machines)).Except(_starts))
        {
            var since = _since.ToString(CultureInfo.InvariantCulture);
            var journal = await _lab.Ssh(start.Machine, $"journalctl --no-pager --output=cat --since=@{since} --unit={start.Unit}");
            var ending = journal.Split('\n').Where(line => Ending().IsMatch(line)).TakeLast(8);
            Assert.True(HasLostLeaseToSlowApi(journal), $"{start.Unit} on {start.Machine} has restarted:\n{string.Join('\n', ending)}");
        }
    }

    /// <summary>
    /// The leading kube-controller-manager and kube-scheduler exit when etcd does not answer for ten seconds, as on a host that is busy
    /// with other tests. That says nothing about Daytwo, unless they were told to stop, or a certificate was refused.
    /// </summary>
    private static bool HasLostLeaseToSlowApi(string journal) =>
        journal.Contains("\"Failed to renew lease\"", StringComparison.Ordinal)
        && LeaseTimeout().IsMatch(journal)
        && !OrderOrRefusal().IsMatch(journal);

    private static async Task<Start[]> Read(TestLab lab, string[] machines)
    {
        // Before v1.36 a kubelet restarts to show a new certificate.
        var kubelet = TestLab.Release.StartsWith("v1.35.", StringComparison.Ordinal) ? "" : "kubelet";
        var services = $"etcd kube-apiserver kube-controller-manager kube-scheduler kube-proxy containerd {kubelet}";
        var starts = new List<Start>();
        foreach (var machine in machines)
        {
            var shown = await lab.Ssh(machine, $"systemctl show --property=Id,ActiveEnterTimestamp,NRestarts {services}");
            starts.AddRange(shown.Split("\n\n").Select(unit => new Start(machine, Id().Match(unit).Groups[1].Value, unit.Trim())));
        }

        return [.. starts];
    }

    [GeneratedRegex("^Id=(.+)$", RegexOptions.Multiline)]
    private static partial Regex Id();

    [GeneratedRegex(@"/leases/\S+\?timeout=.*(deadline exceeded|Timeout exceeded|unable to return a response|Timeout: )")]
    private static partial Regex LeaseTimeout();

    [GeneratedRegex("^Stopping |x509:|tls:|Unauthorized", RegexOptions.Multiline)]
    private static partial Regex OrderOrRefusal();

    [GeneratedRegex(@"\.service|leaderelection|x509:|tls:|Unauthorized|panic|fatal")]
    private static partial Regex Ending();

    private sealed record Start(string Machine, string Unit, string Properties);
}
