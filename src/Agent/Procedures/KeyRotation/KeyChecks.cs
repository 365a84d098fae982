using Daytwo.Agent.Machines;
using Daytwo.Agent.Machines.Components;
using Daytwo.Agent.Machines.Keys;
using Daytwo.Agent.Machines.Services;
using Daytwo.Agent.Machines.Units;
using Daytwo.Agent.Procedures.Members;
using Daytwo.Agent.Procedures.Services;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Checking;
using Daytwo.AgentApi.KeyRotation;
using Daytwo.AgentApi.State;

namespace Daytwo.Agent.Procedures.KeyRotation;

/// <summary>Finds what would stop the rotation of a shared key half way on this machine. Changes nothing.</summary>
internal sealed class KeyChecks(Machine machine)
{
    /// <returns>Cause and remedy of each; nothing on a machine without an apiserver.</returns>
    public async Task<IReadOnlyList<string>> Obstacles(SharedKey key, CancellationToken ct)
    {
        var obstacles = new ObstacleList();
        await obstacles.Try(async () =>
        {
            if (ApiServerSetup.Of(machine.Files, await machine.ReadProcesses(ct)) is { } setup)
            {
                await CheckReaders(setup, key, obstacles, new ServiceHealth(machine).Fault, ct);
                await CheckSetup(setup, key, obstacles, TimeSpan.Zero, ct);
            }
        });
        return obstacles.Sentences;
    }

    /// <summary>Every machine passes this when it gets the new key, which is before any of them restarts something.</summary>
    /// <exception cref="HostException">There are obstacles.</exception>
    public async Task BeforeRotation(ApiServerSetup setup, SharedKey key, CancellationToken ct)
    {
        JobSupport.Require(Jobs.Of(key), machine.Files);
        await BeforeRestart(setup, key, ct);
        var obstacles = new ObstacleList();
        await CheckSetup(setup, key, obstacles, ApiServerEtcd.TaskPatience, ct);
        obstacles.Refuse();
    }

    /// <exception cref="HostException">A program that reads the key does not work, or would not start again.</exception>
    public async Task BeforeRestart(ApiServerSetup setup, SharedKey key, CancellationToken ct)
    {
        var obstacles = new ObstacleList();
        await CheckReaders(setup, key, obstacles, new ServiceHealth(machine).Await, ct);
        obstacles.Refuse();
    }

    private async Task CheckReaders(ApiServerSetup setup, SharedKey key, ObstacleList obstacles, UnitFault faultOf, CancellationToken ct)
    {
        foreach (var reader in setup.Services.Where(service => setup.Readers(key).Contains(service.Unit)))
        {
            obstacles.AddFault(reader.Unit, await faultOf(reader.Unit, ct));
            // The unit may have been edited since the program started, and a wrapper hides its flags.
            obstacles.Add(await new RestartChecks(machine).OfStarts([reader.Unit], ct));
            obstacles.Add(StartFiles.Obstacles(reader.Name, reader.Flags, machine.Files));
        }
    }

    private async Task CheckSetup(ApiServerSetup setup, SharedKey key, ObstacleList obstacles, TimeSpan patience, CancellationToken ct)
    {
        var canAsk = machine.HasNetwork && obstacles.Sentences.Count == 0;
        await obstacles.Try(() => CheckFiles(setup, key));
        await obstacles.Try(async () =>
        {
            using var api = LogIn(setup);
            if (canAsk)
            {
                await api.Get("/api", ct);
            }
        });
        if (canAsk && key == SharedKey.Encryption)
        {
            await obstacles.Try(() => new ApiServerEtcd(machine, setup.Server.Flags) { Patience = patience }.Working(ct));
        }
    }

    private LocalApi LogIn(ApiServerSetup setup)
    {
        try
        {
            return new LocalApi(machine, setup);
        }
        catch (HostException e)
        {
            throw new HostException(
                $"a rotation needs the key of the cluster's CA on every control plane machine ({e.Message}): copy it here", e);
        }
    }

    private void CheckFiles(ApiServerSetup setup, SharedKey key)
    {
        var present = setup.FilesOf(key);
        // Both throw where the rotation would: without a key that Daytwo can replace, and for a unit that cannot get the flag.
        _ = present.Active;
        if (key == SharedKey.Encryption && !setup.Server.Flags.ContainsKey(ApiServerSetup.EncryptionFlag))
        {
            _ = new UnitFiles(machine.Files).WithFlag(setup.Server.Unit, ApiServerSetup.EncryptionFlag, setup.EncryptionFile);
        }

        // No flag needs to name the key of a CA, and this may be its only copy.
        var authorities = new AuthorityFiles(machine.Files);
        var authorityKeys = Enum.GetValues<Authority>().Select(authorities.KeyOf).OfType<string>().Select(machine.Files.Resolve);
        if (present is ServiceAccountFiles tokens && tokens.Changed.Intersect(authorityKeys).FirstOrDefault() is { } shared)
        {
            throw new HostException($"{shared} is also the key of a CA: {ServiceAccountFiles.CopyRemedy}");
        }
    }
}
