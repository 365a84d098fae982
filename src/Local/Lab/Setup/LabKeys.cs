using System.Security.Cryptography;
using Daytwo.Agent.Machines.Commands;
using Daytwo.Pki.Keys;

namespace Daytwo.Lab.Setup;

/// <summary>The secrets of a lab.</summary>
/// <param name="Host">The private ssh key by which its machines are known.</param>
/// <param name="UserPublic">The public key by which the machines know their user.</param>
/// <param name="Store">The secret key of its S3 server.</param>
public sealed record LabKeys(string Host, string UserPublic, string Store)
{
    public const string SshConfiguration = "ssh_config";

    private const string StoreKey = "store_key";

    private static readonly string[] Names = ["user_key", "host_key"];

    /// <summary>Makes those that are missing, and the ssh configuration that uses them.</summary>
    /// <param name="program">The command that connects into the lab.</param>
    public static async Task<LabKeys> Create(LabPlace place, string program, CancellationToken ct)
    {
        foreach (var name in Names.Where(name => !File.Exists(place.File(name + ".pub"))))
        {
            File.Delete(place.File(name));
            await Command.Run("ssh-keygen", ["-q", "-t", "ed25519", "-N", "", "-C", "daytwo lab " + place.Name, "-f", place.File(name)], ct);
        }

        var store = place.File(StoreKey);
        if (!File.Exists(store))
        {
            PrivateFile.Write(store, RandomNumberGenerator.GetHexString(40));
        }

        await File.WriteAllTextAsync(place.File("known_hosts"), "* " + await File.ReadAllTextAsync(place.File("host_key.pub"), ct), ct);
        await File.WriteAllTextAsync(
            place.File(SshConfiguration),
            $"""
            User root
            IdentityFile {place.File("user_key")}
            IdentitiesOnly yes
            UserKnownHostsFile {place.File("known_hosts")}
            GlobalKnownHostsFile /dev/null
            StrictHostKeyChecking yes
            LogLevel ERROR
            ProxyCommand "{program}" lab connect --name {place.Name} %h %p

            """,
            ct);
        return await Read(place, ct);
    }

    /// <summary>Those of a lab that exists.</summary>
    public static async Task<LabKeys> Read(LabPlace place, CancellationToken ct) => new(
        await File.ReadAllTextAsync(place.File("host_key"), ct),
        await File.ReadAllTextAsync(place.File("user_key.pub"), ct),
        await File.ReadAllTextAsync(place.File(StoreKey), ct));

    /// <summary>Without them.</summary>
    public override string ToString() => "the keys of a lab";
}
