using System.Text.Json;
using Daytwo.Agent.Machines;
using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Machines.State;
using Daytwo.Agent.Machines.Units;
using Daytwo.Agent.Procedures.Services;
using Daytwo.AgentApi;
using Daytwo.AgentApi.KeyRotation;
using Daytwo.AgentApi.Keys;
using Daytwo.AgentApi.Protocol;

namespace Daytwo.Agent.Procedures.KeyRotation;

/// <summary>Replaces a shared key on a control plane machine: prepare it, trust both, use the new one, drop the old one.</summary>
/// <remarks>
/// Guarantees: every step can be repeated after a crash. A key is used only when it is trusted, and an encryption key is dropped only when
/// etcd has nothing that needs it. If the apiserver does not work after a step, it gets its old files back.
/// </remarks>
internal sealed class KeyChange(Machine machine)
{
    private readonly MachineFiles _files = machine.Files;
    private readonly RestartJournal _restarts = new(machine.Files);
    private readonly KeyChecks _checks = new(machine);

    /// <summary>The keys of the rotation that is under way; null when none is.</summary>
    public KeySuccession? Prepared(SharedKey key) =>
        _files.Read(KeyPaths.SuccessionOf(key)) is { } text ? JsonSerializer.Deserialize(text, HostsJson.Default.KeySuccession) : null;

    /// <summary>Creates the new key, unless there is one.</summary>
    /// <returns>Both keys, sealed for each receiver.</returns>
    public async Task<Dictionary<string, string>> Prepare(KeyPreparation order, CancellationToken ct)
    {
        var setup = await ApiServerSetup.Read(machine, ct);
        await _checks.BeforeRotation(setup, order.Key, ct);
        var present = setup.FilesOf(order.Key);
        var keys = Prepared(order.Key) ?? Keep(new KeySuccession(order.Key, present.Active, present.Generate(machine.Time.GetUtcNow())));
        return order.Receivers.ToDictionary(receiver => receiver.Key, receiver => ParcelSeal.Seal(keys, receiver.Value, machine));
    }

    public async Task Receive(SealedKeys parcel, CancellationToken ct)
    {
        var keys = ParcelSeal.Open(parcel, machine);
        var setup = await ApiServerSetup.Read(machine, ct);
        await _checks.BeforeRotation(setup, keys.Key, ct);
        var present = setup.FilesOf(keys.Key);
        // A parcel of an earlier rotation must not bring back a key that was dropped.
        Keep(present.Trusted.Contains(keys.Previous.Id)
            ? keys
            : throw new HostException($"the new key replaces {keys.Previous}, but this machine uses {present.Active}"));
    }

    public async Task Trust(KeyChoice order, CancellationToken ct)
    {
        var setup = await ApiServerSetup.Read(machine, ct);
        var present = setup.FilesOf(order.Key);
        await Apply(setup, order.Key, present.Active.Id == order.Id ? [] : present.Trust(Find(order)), ct);
    }

    public async Task Use(KeyChoice order, CancellationToken ct)
    {
        var setup = await ApiServerSetup.Read(machine, ct);
        var present = setup.FilesOf(order.Key);
        if (!present.Trusted.Contains(order.Id))
        {
            throw new HostException($"this machine does not trust the key {order.Id} yet");
        }

        await Apply(setup, order.Key, present.Use(Find(order)), ct);
    }

    public async Task Drop(KeyChoice order, CancellationToken ct)
    {
        var setup = await ApiServerSetup.Read(machine, ct);
        var present = setup.FilesOf(order.Key);
        if (present.Active.Id == order.Id)
        {
            throw new HostException($"this machine still uses the key {order.Id}");
        }

        if (order.Key == SharedKey.Encryption)
        {
            await new StoredObjects(machine, setup).Release(order.Revision, ct);
        }

        await Apply(setup, order.Key, present.Drop(order.Id, machine.Time.GetUtcNow()), ct);
        _files.Delete(KeyPaths.SuccessionOf(order.Key));
    }

    private async Task Apply(ApiServerSetup setup, SharedKey key, Dictionary<string, string> texts, CancellationToken ct)
    {
        if (key == SharedKey.Encryption && !setup.Server.Flags.ContainsKey(ApiServerSetup.EncryptionFlag)
            && (texts.Count > 0 || _files.Exists(setup.EncryptionFile))
            && new UnitFiles(_files).WithFlag(setup.Server.Unit, ApiServerSetup.EncryptionFlag, setup.EncryptionFile) is var (unit, text))
        {
            texts[unit] = text;
        }

        // The ring first, so that no key is ever lost; the unit last, so that it never names a file that is missing.
        var changes = texts
            .Select(file => (Path: file.Key, Before: _files.Read(file.Key), After: file.Value))
            .Where(file => file.Before != file.After)
            .OrderBy(file => file.Path == KeyPaths.RingOf(setup.EncryptionFile) ? 0 : file.Path == setup.EncryptionFile ? 1 : 2)
            .ToArray();
        // A step that was interrupted may have left the programs stopped.
        if (changes.Length > 0 && !_restarts.Read().Overlaps(setup.Readers(key)))
        {
            await _checks.BeforeRestart(setup, key, ct);
        }

        try
        {
            await Install(setup, key, [.. changes.Select(file => (file.Path, (string?)file.After))], ct);
        }
        catch (HostException e) when (changes.Length > 0)
        {
            await Install(setup, key, [.. changes.Select(file => (file.Path, file.Before)).Reverse()], ct);
            throw new HostException($"{e.Message}. It has its old keys back", e);
        }
    }

    /// <param name="files">A file without text is deleted.</param>
    private async Task Install(ApiServerSetup setup, SharedKey key, (string Path, string? Text)[] files, CancellationToken ct)
    {
        foreach (var unit in files.Length > 0 ? setup.Readers(key) : [])
        {
            _restarts.Need(unit);
        }

        foreach (var (path, text) in files)
        {
            if (text is null)
            {
                _files.Delete(path);
            }
            else
            {
                _files.ReplaceOrCreate(path, text, setup.SecretFile, setup.Server.Owner.OrdinaryUser);
            }
        }

        await new ServiceHealth(machine).RestartPending(setup.Readers(key), _ => { }, ct);
    }

    private KeyMaterial Find(KeyChoice order) => Prepared(order.Key) switch
    {
        { Next: var next } when next.Id == order.Id => next,
        { Previous: var previous } when previous.Id == order.Id => previous,
        _ => throw new HostException($"this machine does not have the key {order.Id}"),
    };

    private KeySuccession Keep(KeySuccession keys)
    {
        _files.Write(
            KeyPaths.SuccessionOf(keys.Key), JsonSerializer.Serialize(keys, HostsJson.Default.KeySuccession), MachineFiles.Private);
        return keys;
    }
}
