using Daytwo.Agent.Machines;
using Daytwo.Agent.Machines.Keys;
using Daytwo.Agent.Procedures.Description;
using Daytwo.Agent.Procedures.Services;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Description;
using Daytwo.AgentApi.Facts;
using Daytwo.AgentApi.Keys;

namespace Daytwo.Agent.Procedures.Renewal;

/// <summary>What would stop a renewal on this machine, each as cause and remedy. Changes nothing, and needs no agent.</summary>
internal sealed class RenewalChecks(Machine machine)
{
    /// <summary>For a CertRotation, which waits for services and lets each control plane machine sign its own certificates.</summary>
    public async Task<IReadOnlyList<string>> OfRenewal(CancellationToken ct)
    {
        var found = await DescriptionReader.Files(machine, ct);
        var renewed = found.Certificates.Where(certificate => certificate.Key is not null && certificate.Path != KeyPaths.Agent).ToArray();
        var signing = renewed
            .Where(certificate => NextCertificate.IsSignedHere(found, certificate))
            .Select(certificate => ObjectionToSigning(found, certificate));
        var services = await OfServices(renewed.SelectMany(certificate => MustWork(found, certificate)), ct);
        var starts = await new RestartChecks(machine).OfStarts(renewed.SelectMany(certificate => MayRestart(found, certificate)), ct);
        return [.. OfAllFiles(found).Concat(signing.OfType<string>()).Concat(services).Concat(starts).Distinct()];
    }

    /// <summary>For a rescue, which expects nothing to work, and has certificates signed wherever the key is.</summary>
    public async Task<IReadOnlyList<string>> OfRescue(CancellationToken ct) => [.. OfAllFiles(await DescriptionReader.Files(machine, ct))];

    public IEnumerable<string> OfFiles(HostDescription found, IEnumerable<FoundCertificate> certificates)
    {
        return certificates.SelectMany(Of);

        string[] Of(FoundCertificate certificate)
        {
            if ((certificate.Key ?? certificate.RotatedKey) is { } key)
            {
                return Refusal(() => CheckPlace(new CertificatePlace(machine.Files, certificate.Path, key)));
            }

            return NeedsKey(found, certificate)
                ? [$"the key of {certificate.Path} is unknown: name it with its whole path, and let {certificate.Programs[0]} read it"]
                : [];
        }
    }

    /// <exception cref="HostException">Another pair cannot be put there.</exception>
    public void CheckPlace(CertificatePlace place)
    {
        foreach (var path in place.With(place.Certificate, "").Keys)
        {
            WritableFile.Check(path, machine.Files);
        }
    }

    /// <summary>The units that must work before a certificate is renewed. None if it is not valid now: that may break them.</summary>
    public IEnumerable<string> MustWork(HostDescription found, FoundCertificate certificate)
    {
        var now = machine.Time.GetUtcNow();
        return now < certificate.NotBefore || now >= certificate.NotAfter ? [] : CertificateChange.Units(found, certificate.Path);
    }

    /// <summary>Programs read what a kubeconfig embeds only when they start, and some kubelets all of their certificates.</summary>
    public static IEnumerable<string> MayRestart(HostDescription found, FoundCertificate certificate)
    {
        var isEmbedded = found.Kubeconfigs.Any(kubeconfig => kubeconfig.Embedded && kubeconfig.Certificate == certificate.Path);
        return isEmbedded || certificate.Programs is ["kubelet"] ? CertificateChange.Units(found, certificate.Path) : [];
    }

    public Task<IReadOnlyList<string>> OfServices(IEnumerable<string> units, CancellationToken ct) =>
        Faults(units, unit => new ServiceHealth(machine).Fault(unit, ct));

    /// <summary>Gives services the time that they get after a change: the step before may have restarted them.</summary>
    /// <exception cref="HostException">One does not work.</exception>
    public async Task RequireHealthy(IEnumerable<string> units, CancellationToken ct)
    {
        if (await Faults(units, unit => new ServiceHealth(machine).Await(unit, ct)) is [_, ..] faults)
        {
            throw new HostException($"{string.Join("; ", faults)}. Nothing was changed");
        }
    }

    /// <summary>The message with which a step refuses; none when it does not.</summary>
    public static string[] Refusal(Action step)
    {
        try
        {
            step();
            return [];
        }
        catch (HostException e)
        {
            return [e.Message];
        }
    }

    private static async Task<IReadOnlyList<string>> Faults(IEnumerable<string> units, Func<string, Task<string?>> ask)
    {
        var faults = new List<string>();
        foreach (var unit in units.Distinct())
        {
            if (await ask(unit) is { } fault)
            {
                faults.Add($"{unit} does not work now ({fault}): repair it first; see '{ComponentCommands.Of(unit).Log}'");
            }
        }

        return faults;
    }

    private IEnumerable<string> OfAllFiles(HostDescription found) =>
    [
        .. found.Damaged.Select(damaged => $"{damaged.TrimEnd('.')}: repair that file"),
        .. RelativePaths(found),
        .. found.Certificates.Where(IsInMemory).Select(certificate =>
            $"{certificate.Path} is put there anew at each start or boot, which would undo a renewal: let {certificate.Programs[0]} read "
            + "the original and its key, and restart it"),
        .. OfFiles(found, found.Certificates),
    ];

    /// <summary>What these lead to is not in the description, and would expire without a word.</summary>
    public static IEnumerable<string> RelativePaths(HostDescription found) =>
        from program in found.Programs.Concat(found.Stopped)
        from flag in program.Flags
        where flag.Value is [not '/', ..] && program.Name != "containerd"
        where DescriptionReader.HasKeyFlag(flag.Key) || AuthorityFlags.IsTrustFlag(flag.Key)
            || flag.Key is "config" or "kubeconfig" or "config.clientConnection.kubeconfig"
        select $"{program.Name} names {flag.Value} by a relative path ({flag.Key}), so Daytwo does not see its certificates: "
            + $"write the whole path, and restart {program.Unit}";

    private static bool IsInMemory(FoundCertificate certificate) =>
        certificate.Key is not null && certificate.Path.Split('/') is ["", "run", ..] or ["", "var", "run", ..] or ["", "dev", "shm", ..];

    private static bool NeedsKey(HostDescription found, FoundCertificate certificate) =>
        found.Kubeconfigs.Any(kubeconfig => kubeconfig.Certificate == certificate.Path)
        || AuthorityFlags.Files(found).Any(file => file.Path == certificate.Path && DescriptionReader.HasKeyFlag(file.Flag));

    private string? ObjectionToSigning(HostDescription found, FoundCertificate certificate) =>
        NextCertificate.SignerOf(found, certificate, found.AuthorityKeys) switch
        {
            null when NextCertificate.IsForOtherNames(found, certificate) => null,
            null => NextCertificate.ForeignIssuer(certificate),
            { Key: null } signer => AuthorityFiles.MissingKey(signer),
            var signer => signer.Expiry(machine.Time.GetUtcNow()),
        };
}
