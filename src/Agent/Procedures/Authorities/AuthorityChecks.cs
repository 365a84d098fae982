using System.Security.Cryptography.X509Certificates;
using Daytwo.Agent.Machines;
using Daytwo.Agent.Machines.Components;
using Daytwo.Agent.Machines.Keys;
using Daytwo.Agent.Machines.Plugins;
using Daytwo.Agent.Machines.Processes;
using Daytwo.Agent.Machines.State;
using Daytwo.Agent.Procedures.Description;
using Daytwo.Agent.Procedures.Renewal;
using Daytwo.Agent.Procedures.Services;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Authorities;
using Daytwo.AgentApi.Checking;
using Daytwo.AgentApi.Description;
using Daytwo.AgentApi.State;
using Daytwo.Pki.Pem;

namespace Daytwo.Agent.Procedures.Authorities;

/// <summary>What would stop the replacement of a CA on this machine. Changes nothing, and needs no agent.</summary>
internal sealed class AuthorityChecks(Machine machine)
{
    private readonly RenewalChecks _renewal = new(machine);

    /// <returns>Cause and remedy of each obstacle in any phase; none where the machine does not use the CA.</returns>
    public async Task<IReadOnlyList<string>> Obstacles(Authority authority, CancellationToken ct)
    {
        var found = await DescriptionReader.Files(machine, ct);
        if (!AuthorityFlags.Trusting(found, authority).Any())
        {
            return [];
        }

        var (obstacles, units) = Plan(authority, found);
        return [.. obstacles, .. await _renewal.OfServices(units, ct), .. await new RestartChecks(machine).OfStarts(units, ct)];
    }

    /// <summary>Comes before the machine trusts other CAs than now.</summary>
    /// <exception cref="HostException">That would fail.</exception>
    public async Task BeforeChange(Authority authority, CancellationToken ct)
    {
        JobSupport.Require(Jobs.Of(authority), machine.Files);
        var (obstacles, units) = Plan(authority, await DescriptionReader.Files(machine, ct));
        if (obstacles.Count > 0)
        {
            throw new HostException(string.Join("; ", obstacles));
        }

        // An interrupted step may have left services stopped, which its repetition starts.
        if (!units.Intersect(new RestartJournal(machine.Files).Read()).Any())
        {
            await _renewal.RequireHealthy(units, ct);
            await new RestartChecks(machine).RequireStarts(units, ct);
        }
    }

    /// <summary>Until programs restart, they accept a successor only because the present CA has signed it.</summary>
    /// <returns>Why they would not; null when they would.</returns>
    public static string? ObjectionToVouching(string authority, DateTimeOffset now)
    {
        using var certificate = PemDocument.FirstCertificate(authority);
        var name = $"the CA {certificate.Subject}";
        if (certificate.Subject != certificate.Issuer)
        {
            return $"{name} was issued by {certificate.Issuer}, which has to issue its successor, too: replace it by hand";
        }

        if (certificate.NotAfter.ToUniversalTime() <= now)
        {
            return $"{name} has expired, so it cannot sign its successor: sign it again with the same key and subject";
        }

        var limits = certificate.Extensions.OfType<X509BasicConstraintsExtension>().FirstOrDefault();
        return limits is { HasPathLengthConstraint: true, PathLengthConstraint: 0 }
            ? $"{name} has pathlen:0, so it cannot sign its successor: sign it again with the same key and without that limit"
            : null;
    }

    /// <summary>What is wrong with files and keys, and which services depend on the CA.</summary>
    private (List<string> Obstacles, List<string> Units) Plan(Authority authority, HostDescription found)
    {
        var readers = AuthorityReaders.Of(authority).Append("kube-apiserver");
        var units = found.Programs.Concat(found.Stopped)
            .Where(program => readers.Contains(program.Name) && !program.Disabled)
            .Select(program => program.Unit)
            .ToList();
        if (ProfileFile.Read(machine.Files) is { Adopted: false })
        {
            return ([], units);
        }

        List<string> obstacles = [.. RenewalChecks.Refusal(() => units.AddRange(new AuthoritySeparation(machine).Plan(authority, found)))];
        foreach (var path in AuthorityFlags.Trusting(found, authority).Distinct().Where(machine.Files.Exists))
        {
            obstacles.AddRange(RenewalChecks.Refusal(() => CheckTrustFile(path, found)));
        }

        obstacles.AddRange(authority == Authority.Cluster ? OfPodNetwork(found) : []);
        obstacles.AddRange(RenewalChecks.RelativePaths(found));
        var issued = AuthorityFlags.Issued(found, authority);
        obstacles.AddRange(_renewal.OfFiles(found, found.Certificates.Where(certificate => issued.Contains(certificate.Path))));
        obstacles.AddRange(ObjectionToSigning(authority, found) is { } objection ? [objection] : []);
        return (obstacles, units);
    }

    /// <summary>etcd keeps the old CA, while the cluster's files lose it.</summary>
    private IEnumerable<string> OfPodNetwork(HostDescription found)
    {
        var changing = AuthorityFlags.Trusting(found, Authority.Cluster).Where(machine.Files.Exists).Select(machine.Files.Resolve);
        return
            from path in found.PodNetwork is { } network ? PodNetworks.EtcdAuthoritiesOf(network, machine.Files) : []
            where machine.Files.Exists(path) && changing.Contains(machine.Files.Resolve(path))
            select $"the pod network trusts etcd by {path}, so no pod would start once that file has another CA: copy it, and name the "
                + $"copy as etcd_ca_cert_file in {PodNetworks.Folder}{found.PodNetwork} and in the ConfigMap from which that is written";
    }

    /// <summary>Each control plane machine signs its own certificates, and gets the new key only if it has the old one.</summary>
    private string? ObjectionToSigning(Authority authority, HostDescription found)
    {
        var isControlPlane = found.IsSetUpFor("kube-apiserver") || found.IsSetUpFor("etcd");
        if (!isControlPlane || new AuthorityFiles(machine.Files).Find(authority) is not { } own)
        {
            return null;
        }

        if (!found.IsSetUpFor("kube-apiserver"))
        {
            return "the key of a new CA reaches only machines with kube-apiserver, and etcd runs alone here: replace its CA by hand; "
                + "see docs/reference/adopting.md";
        }

        return own.Key is null ? AuthorityFiles.MissingKey(own) : ObjectionToVouching(own.Pem, machine.Time.GetUtcNow());
    }

    private void CheckTrustFile(string path, HostDescription found)
    {
        WritableFile.Check(path, machine.Files);
        var text = machine.Files.Read(path)!;
        if (found.Kubeconfigs.Any(kubeconfig => kubeconfig.Path == path)
            && ProgramLogin.Read(path, text).Authority?.Embedded is { } data
            && !TrustFile.CanChange(text, data))
        {
            throw new HostException($"certificate-authority-data of {path} cannot be changed: write its value on the line of its name");
        }
    }
}
