using Daytwo.Agent.Machines.Commands;
using Daytwo.Agent.Procedures.Protocol;
using Daytwo.AgentApi;

namespace Daytwo.Agent.Procedures.Ssh;

/// <summary>The keys by which <c>ssh</c> knows machines again.</summary>
public static class KnownHosts
{
    /// <summary>The key that a machine shows to <c>ssh</c>. It does not become known, whatever the user's configuration says.</summary>
    /// <exception cref="HostException">It shows none.</exception>
    public static async Task<ShownKey> Shown(SshTarget target, CancellationToken ct)
    {
        const string Line = "debug1: Server host key: ";
        string[] strict = ["-v", "-o", "ControlPath=none", "-o", "StrictHostKeyChecking=yes"];
        var (code, _, log) = await Command.Finish("ssh", [.. strict, .. SshConnection.Options(target), "-T", "--", target.Address, "true"], null, ct);
        var lines = log.Split('\n', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);
        // A jump host's comes first.
        var line = lines.LastOrDefault(one => one.StartsWith(Line, StringComparison.Ordinal));
        var fingerprint = line?.Split(' ').FirstOrDefault(word => word.StartsWith("SHA256:", StringComparison.Ordinal))?.TrimEnd(',');
        if (fingerprint is null || (code != 0 && !log.Contains("Host key verification failed", StringComparison.Ordinal)))
        {
            var why = lines.LastOrDefault(one => !one.StartsWith("debug", StringComparison.Ordinal)) ?? "";
            throw new HostException($"{target.Name} does not answer ssh at {target.Address}: {why}") { Reason = SshErrors.ReasonOf(why) };
        }

        return new ShownKey(fingerprint, IsKnown: code == 0);
    }

    /// <summary>Forgets the key of the machine that had the address before, in the files that the user's configuration names.</summary>
    /// <exception cref="HostException">A file cannot be changed.</exception>
    public static async Task Forget(SshTarget target, CancellationToken ct)
    {
        var settings = (await Command.Run("ssh", ["-T", "-G", .. SshConnection.Options(target), "--", target.Address], ct))
            .Split('\n')
            .Select(line => line.Split(' '))
            .ToLookup(words => words[0], words => words[1..]);
        var host = One("hostkeyalias") ?? One("hostname") ?? target.Address;
        var name = One("port") is { } port and not "22" && One("hostkeyalias") is null ? $"[{host}]:{port}" : host;
        foreach (var file in settings["userknownhostsfile"].SelectMany(files => files).Where(File.Exists))
        {
            await Command.Run("ssh-keygen", ["-q", "-R", name, "-f", file], ct);
        }

        string? One(string setting) => settings[setting].FirstOrDefault() is [var value, ..] ? value : null;
    }
}

/// <summary>The host key of a machine.</summary>
/// <param name="IsKnown">Whether the user's known hosts have it for that machine.</param>
public sealed record ShownKey(string Fingerprint, bool IsKnown);
