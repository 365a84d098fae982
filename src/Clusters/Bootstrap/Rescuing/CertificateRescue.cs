using System.Security.Cryptography.X509Certificates;
using Daytwo.Bootstrap.Building;
using Daytwo.Bootstrap.Spec;
using Daytwo.Hosts;
using Daytwo.Hosts.Description;
using Daytwo.Hosts.Facts;
using Daytwo.Hosts.Keys;
using Daytwo.Hosts.Protocol;
using Daytwo.Hosts.State;
using Daytwo.Waiting;

namespace Daytwo.Bootstrap.Rescuing;

/// <summary>Brings back a cluster whose certificates have expired: over ssh, since its API refuses everybody.</summary>
/// <remarks>
/// Guarantee: interrupted anywhere, the next call goes on. Certificates that are still valid stay, and so do their programs, unless those
/// have ended: many do when others refuse them.
/// </remarks>
/// <param name="open">Connects to a machine.</param>
/// <param name="progress">Gets the machine and what happens there; called from several threads.</param>
public sealed class CertificateRescue(
    ClusterSpec spec,
    Func<MachineSpec, CancellationToken, Task<HostSession>> open,
    TimeProvider time,
    Action<string, string> progress)
{
    /// <summary>What expires so soon is renewed, too.</summary>
    private static readonly TimeSpan Soon = TimeSpan.FromDays(1);

    /// <summary>In which programs need each other. etcd comes back only when most members do.</summary>
    private static readonly string[][] Order =
        [["etcd"], ["kube-apiserver"], ["kube-controller-manager", "kube-scheduler", "kubelet", "kube-proxy"]];

    private readonly Poll _whileBusy = new(time, TimeSpan.FromSeconds(1), TimeSpan.FromMinutes(3))
    {
        LongestInterval = TimeSpan.FromSeconds(10),
    };

    private readonly List<string> _refused = [];

    /// <summary>Certificates that a machine asked for and did not get, each with its reason.</summary>
    public IReadOnlyList<string> Refused => _refused;

    /// <returns>How many certificates were renewed.</returns>
    /// <exception cref="BootstrapException">A machine does not answer, or an authority has expired; nothing was changed.</exception>
    public async Task<int> Run(CancellationToken ct)
    {
        await using var machines = await ClusterMachines.Connect(spec.Machines, open, time, ct);
        var found = await Task.WhenAll(spec.Machines.Select(machine => Find(machines, machine.Name, ct)));
        foreach (var (machine, program) in found.SelectMany(machine => machine.Found.Stopped.Select(program => (machine.Name, program))))
        {
            progress(machine, $"{program.Name} does not run{(program.Disabled ? $", and stays so: {program.Unit} is disabled" : "")}");
        }

        var expired = found.Where(machine => machine.Certificates.Count > 0).ToArray();
        await CheckAuthorities(machines[spec.Controllers[0].Name], ct);
        foreach (var machine in expired)
        {
            // The keys are made there; one connection carries one order at a time.
            var requests = new List<SigningRequest>();
            foreach (var certificate in machine.Certificates)
            {
                requests.Add(await Change(machines[machine.Name], Verbs.RequestRenewal, certificate.Path, ct));
            }

            foreach (var request in requests.ToArray())
            {
                if (MachineRequests.Objection(spec, machine.Name, request) is { } objection)
                {
                    requests.Remove(request);
                    _refused.Add($"{machine.Name}: {request.Path} was not renewed: {objection}");
                }
            }

            foreach (var (path, certificate) in await Sign(machines, machine.Name, requests, ct))
            {
                progress(machine.Name, "renew " + path);
                await machines[machine.Name].Ask(Verbs.InstallCertificate, new IssuedCertificate(path, certificate) { Rescue = true }, ct);
            }
        }

        foreach (var programs in Order)
        {
            await Task.WhenAll(found.Select(machine => Restart(machines, machine, programs, ct)));
        }

        return expired.Sum(machine => machine.Certificates.Count) - _refused.Count;
    }

    /// <summary>A new credential for an administrator, whose own has probably expired, too.</summary>
    public async Task<Administrator> CreateAdministrator(CancellationToken ct)
    {
        await using var controller = await open(spec.Controllers[0], ct);
        var identity = (await Change(controller, Verbs.Identity, Nothing.Value, ct)).Identity
            ?? throw new BootstrapException($"{controller.Host} is not a control plane machine of a cluster");
        return await Administrator.Create(controller, identity.Authorities[Authority.Cluster], ct);
    }

    /// <summary>
    /// Waits for the machine's lock, which its agent takes whenever it tries to renew its own certificate. The session then keeps it.
    /// </summary>
    private async Task<TAnswer> Change<TOrder, TAnswer>(HostSession machine, Verb<TOrder, TAnswer> verb, TOrder order, CancellationToken ct)
    {
        try
        {
            return await machine.Ask(verb, order, ct);
        }
        catch (HostException e) when (e.Busy)
        {
            progress(machine.Host, "wait for another daytwo to finish");
            return await _whileBusy.Retry(() => machine.Ask(verb, order, ct), fault => fault is HostException { Busy: true }, ct);
        }
    }

    private async Task<RescuedMachine> Find(ClusterMachines machines, string name, CancellationToken ct)
    {
        var found = await machines[name].Ask(Verbs.Describe, Nothing.Value, ct);
        var limit = time.GetUtcNow() + Soon;
        return new RescuedMachine(
            name, found, machines.Facts[name].Profile, [.. found.Certificates.Where(
                certificate => (certificate.Key is not null && certificate.NotAfter <= limit) || certificate.IsStuck(time.GetUtcNow()))]);
    }

    /// <summary>Each authority signs where its key is. That of etcd may be on machines of its own.</summary>
    private async Task<IReadOnlyDictionary<string, string>> Sign(
        ClusterMachines machines, string machine, IReadOnlyList<SigningRequest> requests, CancellationToken ct)
    {
        var signed = new Dictionary<string, string>(StringComparer.Ordinal);
        foreach (var request in requests)
        {
            var signers = spec.Controllers.Concat(request.Signer == Authority.Etcd ? spec.Etcd ?? [] : []).Select(signer => signer.Name);
            var faults = new List<string>();
            foreach (var signer in signers)
            {
                try
                {
                    signed[request.Path] = (await machines[signer].Ask(Verbs.Sign, [request], ct))[request.Path];
                    break;
                }
                catch (HostException e)
                {
                    faults.Add(e.Message);
                }
            }

            if (!signed.ContainsKey(request.Path))
            {
                _refused.Add($"{machine}: {request.Path} was not renewed, because no CA can sign it: {string.Join("; ", faults)}");
            }
        }

        return signed;
    }

    private async Task CheckAuthorities(HostSession controller, CancellationToken ct)
    {
        var identity = (await Change(controller, Verbs.Identity, Nothing.Value, ct)).Identity
            ?? throw new BootstrapException($"{controller.Host} has no CA key; name a control plane machine that has it first");
        foreach (var (authority, pem) in identity.Authorities)
        {
            using var certificate = X509Certificate2.CreateFromPem(pem);
            if (certificate.NotAfter.ToUniversalTime() <= time.GetUtcNow())
            {
                throw new BootstrapException(
                    $"the {authority} CA '{certificate.Subject}' expired at {certificate.NotAfter.ToUniversalTime():u}; certificates that it signs would be refused");
            }
        }
    }

    private async Task Restart(ClusterMachines machines, RescuedMachine machine, string[] programs, CancellationToken ct)
    {
        foreach (var unit in machine.UnitsOf(programs))
        {
            progress(machine.Name, "restart " + unit);
            await Change(machines[machine.Name], Verbs.Restart, unit, ct);
        }
    }

    private sealed record RescuedMachine(
        string Name, HostDescription Found, HostProfile? Profile, IReadOnlyList<FoundCertificate> Certificates)
    {
        /// <summary>The units of programs that have a new certificate, also by a rescue before this, or that have ended.</summary>
        public IEnumerable<string> UnitsOf(string[] programs) => programs
            .Select(program => (
                Name: program,
                Unit: Found.Programs.Concat(Found.Stopped).FirstOrDefault(known => known.Name == program)?.Unit
                    ?? Profile?.Components.FirstOrDefault(component => component.Program == program)?.Unit
                    ?? ""))
            .Where(program => program.Unit.Length > 0 && (
                Certificates.Any(certificate => certificate.Programs.Contains(program.Name))
                || Found.PendingRestarts.Contains(program.Unit)
                || Found.Stopped.Any(stopped => stopped.Name == program.Name && !stopped.Disabled)))
            .Select(program => program.Unit);
    }
}
