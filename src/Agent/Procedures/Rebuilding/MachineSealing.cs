using System.Security.Cryptography;
using System.Text.Json;
using Daytwo.Agent.Machines;
using Daytwo.Agent.Machines.Components;
using Daytwo.Agent.Machines.Files;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Keys;
using Daytwo.AgentApi.Protocol;
using Daytwo.AgentApi.Rebuilding;

namespace Daytwo.Agent.Procedures.Rebuilding;

/// <summary>Keeps a sealed copy of an adopted machine's files, and seals a new one whenever they have changed.</summary>
/// <remarks>Guarantee: the recovery key and further paths are set over ssh only, so no object in the API decides about a copy.</remarks>
public sealed class MachineSealing(Machine machine)
{
    public const string KeyPath = MachineFiles.Own + "sealing.pem";
    public const string ChoicePath = MachineFiles.Own + "sealing.json";

    /// <summary>Each sealing gives other bytes. If the copy were not kept, the operator would store one after each report.</summary>
    private const string CopyPath = MachineFiles.Own + "sealed-files.json";

    /// <summary>What the first copy after the last setup left out, a line for each.</summary>
    private const string AcceptedPath = MachineFiles.Own + "left-out-at-setup";

    private readonly MachineFiles _files = machine.Files;

    public byte[] SigningKey()
    {
        if (!_files.Exists(KeyPath))
        {
            return NewSigningKey();
        }

        using var key = Key();
        return key.ExportSubjectPublicKeyInfo();
    }

    public byte[] NewSigningKey()
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        _files.Write(KeyPath, key.ExportPkcs8PrivateKeyPem() + "\n", MachineFiles.Private);
        return key.ExportSubjectPublicKeyInfo();
    }

    /// <summary>The further paths that were set for the same kit stay.</summary>
    public void Set(SealingChoice choice)
    {
        var all = Choice()?.RecoveryKey == choice.RecoveryKey ? choice with { FurtherPaths = With(choice.FurtherPaths) } : choice;
        _files.Write(ChoicePath, JsonSerializer.Serialize(all, HostsJson.Default.SealingChoice), MachineFiles.Private);
        _files.Delete(AcceptedPath);
    }

    public async Task<SealingState> Describe(SealingQuestion question, CancellationToken ct)
    {
        var all = question.IsForNewKit ? question.FurtherPaths : With(question.FurtherPaths);
        var saved = await new MachineSurvey(machine).Read(all, ct);
        var ofProxies = ApiProxies.PathsBeside(saved, machine.Components, _files);
        if (ofProxies.Except(all).Any())
        {
            saved = await new MachineSurvey(machine).Read([.. all.Union(ofProxies)], ct);
        }

        return new SealingState(
            Choice() is { } choice ? RecoveryKey.Fingerprint(choice.RecoveryKey) : null,
            [.. saved.Files.Where(file => file.Kind != SavedKind.Folder).Select(file => file.Path).Order(StringComparer.Ordinal)],
            [.. saved.Programs.Select(program => $"{program.Place.Path} {program.Version}".TrimEnd())],
            saved.LeftOut,
            [.. all.Where(path => !FileCollection.IsForeign(path) && Path.Exists(_files.Locate(path)))])
        {
            ProxyPaths = ofProxies,
            Excess = SealedFiles.Excess(saved),
        };
    }

    /// <summary>The copy of the files as they are now. In the middle of a change it is the one from before.</summary>
    public async Task<KeptFiles> Current(CancellationToken ct)
    {
        if (Choice() is not { } choice)
        {
            return new KeptFiles(null, "");
        }

        if (MachineRebuild.IsUnfinished(_files) && !MachineLock.IsHeld(_files))
        {
            throw new HostException("its rebuild is not finished: repeat 'daytwo cluster replace' or 'daytwo restore apply', with --kit");
        }

        var kept = _files.Read(CopyPath) is { } text ? JsonSerializer.Deserialize(text, HostsJson.Default.KeptFiles) : null;
        if (IsChanging())
        {
            return kept ?? throw new HostException("the machine is being changed; its files are sealed after that") { Busy = true };
        }

        var saved = await new MachineSurvey(machine).Read(choice.FurtherPaths, ct);
        // The choice is among the files, so another kit gets another copy.
        var source = Convert.ToHexStringLower(SHA256.HashData(JsonSerializer.SerializeToUtf8Bytes(saved, HostsJson.Default.SavedMachine)));
        var before = kept?.Text is null ? null : SealedFiles.Parse(kept.Text);
        var hasRun = (kept?.Source == source && before!.HasRun) || await HasRun(ct);
        var (leftOut, newlyLeftOut) = (Sentence(saved.LeftOut), Sentence([.. saved.LeftOut.Except(Accepted(saved))]));
        if (kept is not null && ((kept.Source == source && before!.HasRun == hasRun) || IsChanging()))
        {
            // An earlier release did not note what it left out.
            return kept.Source == source ? kept with { LeftOut = leftOut, NewlyLeftOut = newlyLeftOut } : kept;
        }

        if (SealedFiles.Excess(saved) is { } excess)
        {
            throw new HostException(excess);
        }

        // The later copy wins, so a clock that was set back must not make this one the earlier.
        var now = machine.Time.GetUtcNow();
        using var key = Key();
        var copy = SealedFiles.Seal(saved, choice, key, before?.SealedAt >= now ? before.SealedAt.AddSeconds(1) : now, hasRun).ToJson();
        kept = new KeptFiles(copy, source, choice.Kit, leftOut) { NewlyLeftOut = newlyLeftOut };
        _files.Write(CopyPath, JsonSerializer.Serialize(kept, HostsJson.Default.KeptFiles), MachineFiles.Private);
        return kept;
    }

    private static string? Sentence(string[] parts) => parts.Length == 0 ? null : string.Join("; ", parts);

    private string[] Accepted(SavedMachine saved)
    {
        if (_files.Read(AcceptedPath) is { } lines)
        {
            return lines.Split('\n');
        }

        _files.Write(AcceptedPath, string.Join('\n', saved.LeftOut), MachineFiles.Private);
        return saved.LeftOut;
    }

    private bool IsChanging() => MachineLock.IsHeld(_files) || MachineRebuild.IsUnfinished(_files);

    /// <summary>Whether every service works, and has started with its files as they are.</summary>
    private async Task<bool> HasRun(CancellationToken ct)
    {
        var running = await machine.ReadProcesses(ct);
        if (running.Stopped.Any(service => !running.Disabled.Contains(service.Unit)))
        {
            return false;
        }

        foreach (var service in running.Services)
        {
            var isEdited = ControlPlaneEdits.ServiceOf(service.Name, _files) is { } judged
                && UntriedSettings.First(judged, machine.Components, _files) is not null;
            if (isEdited || await machine.Components[service.Unit].Diagnose(ct) is not null)
            {
                return false;
            }
        }

        return true;
    }

    private string[] With(string[] furtherPaths) => [.. (Choice()?.FurtherPaths ?? []).Union(furtherPaths).Order(StringComparer.Ordinal)];

    private SealingChoice? Choice() =>
        _files.Read(ChoicePath) is { } text ? JsonSerializer.Deserialize(text, HostsJson.Default.SealingChoice) : null;

    private ECDsa Key()
    {
        var key = ECDsa.Create();
        key.ImportFromPem(_files.Read(KeyPath) ?? throw new HostException($"{KeyPath} is missing: run 'daytwo backup setup' again"));
        return key;
    }
}
