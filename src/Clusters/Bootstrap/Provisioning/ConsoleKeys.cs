using System.Text.RegularExpressions;
using Daytwo.AgentApi;
using Daytwo.Bootstrap.Spec;
using Daytwo.Cloud;

namespace Daytwo.Bootstrap.Provisioning;

/// <summary>
/// Compares the ssh host key of a new machine with those that cloud-init has written to its console. The machine gets the cluster's keys,
/// and anyone on the way could answer in its place; the console comes from EC2.
/// </summary>
public sealed partial class ConsoleKeys(ClusterSpec spec, ICloud cloud, ICloudNetwork network, TimeProvider time)
{
    private readonly CloudRequests _requests = new(time);
    private readonly ClusterSearch _search = new(spec.Name, cloud, network, new CloudRequests(time));

    /// <param name="fingerprint">Of the key that ssh was shown, such as <c>SHA256:…</c>.</param>
    /// <exception cref="HostException">The console has no keys yet.</exception>
    /// <exception cref="BootstrapException">It has other keys.</exception>
    /// <exception cref="CloudException">EC2 does not show the console.</exception>
    public async Task Require(MachineSpec machine, string fingerprint, CancellationToken ct)
    {
        var instance = (await _search.Run(ct)).Of(machine.Name)
            ?? throw new HostException($"{machine.Name}: EC2 does not list its instance");
        var written = Fingerprints(await _requests.Send(() => cloud.ConsoleOutput(instance.Id, ct), ct) ?? "");
        if (written.Length == 0)
        {
            throw new HostException(
                $"{machine.Name}: the console of {instance.Id} shows no ssh host key to compare {fingerprint} with. If its image writes "
                + "none there, check the key in another way, add it to your known hosts, and run this command again");
        }

        if (!written.Contains(fingerprint))
        {
            throw new BootstrapException(
                $"{machine.Name}: what answers at {machine.Address} has the ssh host key {fingerprint}, and the console of {instance.Id} "
                + $"shows {string.Join(", ", written)}. It got nothing. Check that ssh leads to that instance");
        }
    }

    /// <summary>Only the last list counts. Elsewhere the console also has the fingerprints of the keys that may log in.</summary>
    private static string[] Fingerprints(string console)
    {
        var list = KeyList().Matches(console).LastOrDefault()?.Value ?? "";
        return [.. Fingerprint().Matches(list).Select(match => match.Value)];
    }

    [GeneratedRegex("BEGIN SSH HOST KEY FINGERPRINTS.*?END SSH HOST KEY FINGERPRINTS", RegexOptions.Singleline)]
    private static partial Regex KeyList();

    [GeneratedRegex("SHA256:[A-Za-z0-9+/]{43}")]
    private static partial Regex Fingerprint();
}
