using System.Collections.Concurrent;
using Daytwo.Agent.Procedures.Protocol;
using Daytwo.Agent.Procedures.Renewal;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Description;
using Daytwo.AgentApi.Facts;
using Daytwo.AgentApi.Keys;
using Daytwo.AgentApi.Protocol;
using Daytwo.AgentApi.State;
using Daytwo.Bootstrap.Building;
using Daytwo.Bootstrap.Spec;
using Daytwo.Pki.Issuing;
using Daytwo.Releases;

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
        [["etcd"], ["kube-apiserver"], [.. ComponentPrograms.Managers, .. ComponentPrograms.KubernetesWorker]];

    private readonly BusyMachines _busy = new(time, progress);
    private readonly List<string> _refused = [];
    private readonly ConcurrentDictionary<string, string> _failed = new(StringComparer.Ordinal);

    /// <summary>Certificates that could not be read or renewed, each with its reason.</summary>
    public IReadOnlyList<string> Refused => [.. _refused, .. _failed.Values];

    /// <summary>The workers that the last run skipped.</summary>
    public IReadOnlyList<OffWorker> Off { get; private set; } = [];

    /// <summary>Machines that are being rebuilt. Then only their certificates are renewed, and nothing is started. Null for all.</summary>
    internal IReadOnlyList<string>? Rebuilt { get; init; }

    /// <returns>How many certificates were renewed.</returns>
    /// <exception cref="BootstrapException">
    /// A machine other than a worker does not answer, one is not fit, or an authority has expired; nothing was changed.
    /// </exception>
    public async Task<int> Run(CancellationToken ct)
    {
        _refused.Clear();
        _failed.Clear();
        await using var machines = await ClusterMachines.ConnectCluster(spec, open, time, ct);
        Off = machines.Off;
        var found = await Task.WhenAll(machines.Answering(spec.Machines).Select(machine => Find(machines, machine.Name, ct)));
        var started = Rebuilt is null ? found : [];
        foreach (var (machine, program) in started.SelectMany(machine => machine.Found.Stopped.Select(program => (machine.Name, program))))
        {
            progress(machine, $"{program.Name} does not run{(program.Disabled ? $", and stays so: {program.Unit} is disabled" : "")}");
        }

        var expired = found.Where(machine => machine.Certificates.Count > 0 && Rebuilt?.Contains(machine.Name) != false).ToArray();
        if (expired.SelectMany(machine => Problems(machines, machine)).ToArray() is [_, ..] problems)
        {
            throw new BootstrapException(string.Join('\n', problems));
        }

        var described = found.ToDictionary(machine => machine.Name, machine => machine.Found, StringComparer.Ordinal);
        await CheckAuthorities(machines[spec.Controllers[0].Name], described[spec.Controllers[0].Name], ct);
        var restarting = started.Where(machine => Order.Any(programs => machine.UnitsOf(programs).Any()));
        await _busy.Lock(restarting.Select(machine => machines[machine.Name]), ct);
        _refused.AddRange(found.SelectMany(machine => machine.Found.Damaged.Select(damaged => $"{machine.Name}: {damaged}")));

        var issued = await SignAll(machines, expired, SigningChecks.Authorities(spec, described), ct);
        var renewed = 0;
        foreach (var (machine, certificate) in issued)
        {
            await Try(machine, async () =>
            {
                progress(machine, "renew " + certificate.Path);
                await machines[machine].Ask(Verbs.InstallCertificate, certificate, ct);
                renewed++;
            });
        }

        await RestartMembers(machines, started, ct);
        foreach (var programs in Order[1..])
        {
            await Task.WhenAll(started.Select(machine => Try(machine.Name, () => Restart(machines, machine, programs, ct))));
        }

        return renewed;
    }

    /// <summary>Whether a rescue renews a certificate.</summary>
    /// <param name="skew">How far the clock of its machine is ahead of <paramref name="now"/>.</param>
    internal static bool IsDue(FoundCertificate certificate, DateTimeOffset now, TimeSpan skew = default)
    {
        // It was issued while a clock was ahead. Both clocks must say so, because one of them may be behind now.
        var isFromFuture = certificate.NotBefore > now && certificate.NotBefore > now + skew;
        return (certificate.Key is not null || certificate.IsKubeletLogin) && (certificate.NotAfter <= now + Soon || isFromFuture);
    }

    /// <summary>A new credential for an administrator, whose own has probably expired, too.</summary>
    public async Task<Administrator> CreateAdministrator(CancellationToken ct)
    {
        // The CA's key may be on only one of them.
        var faults = new List<string>();
        foreach (var controller in spec.Controllers)
        {
            await using var session = await open(controller, ct);
            try
            {
                return await CreateAdministrator(session, ct);
            }
            catch (HostException e) when (!e.Busy)
            {
                faults.Add(e.Message);
            }
        }

        throw new HostException(string.Join('\n', faults));
    }

    private async Task<Administrator> CreateAdministrator(HostSession controller, CancellationToken ct)
    {
        var identity = (await Change(controller, Verbs.Identity, Nothing.Value, ct)).Identity
            ?? throw new BootstrapException($"{controller.Host} is not a control plane machine of a cluster");
        return await Administrator.Create(controller, identity.Authorities[Authority.Cluster], ct);
    }

    /// <summary>Comes before the first certificate is replaced. With its request a machine shows that it can replace the files.</summary>
    private async Task<List<(string Machine, IssuedCertificate Certificate)>> SignAll(
        ClusterMachines machines, RescuedMachine[] expired, FoundAuthorityKey[] authorities, CancellationToken ct)
    {
        var issued = new List<(string Machine, IssuedCertificate Certificate)>();
        try
        {
            foreach (var machine in expired)
            {
                await Try(machine.Name, async () =>
                {
                    var signed = await Sign(machines, machine.Name, await Request(machines[machine.Name], machine, authorities, ct), ct);
                    issued.AddRange(signed.Select(one => (machine.Name, new IssuedCertificate(one.Key, one.Value) { Rescue = true })));
                });
            }
        }
        catch (HostException e)
        {
            throw new BootstrapException($"{e.Message}\nNo certificate was replaced. Run this command again when that is repaired", e);
        }

        return issued;
    }

    /// <summary>A worker that fails, as with a full disk, is named and left as it is. It must not keep the control plane down.</summary>
    private async Task Try(string machine, Func<Task> step)
    {
        if (_failed.ContainsKey(machine))
        {
            return;
        }

        try
        {
            await step();
        }
        catch (HostException e) when (OffWorker.MayBeOff(spec, spec.Machine(machine)))
        {
            _failed[machine] = $"{e.Message}; run this command again when {machine} is repaired";
        }
    }

    /// <summary>Why new certificates would not help a machine, or harm it.</summary>
    private IEnumerable<string> Problems(ClusterMachines machines, RescuedMachine machine)
    {
        var signer = spec.Controllers[0].Name;
        if (machine.Profile is { } own && machines.Facts[signer].Profile is { } signers && own.Cluster != signers.Cluster)
        {
            yield return $"{machine.Name} is {own.Name} of the cluster '{own.Cluster}', and {signer} belongs to '{signers.Cluster}'; "
                + "check the names and addresses of the machines";
        }

        var behind = machines.Skews[signer] - machines.Skews[machine.Name];
        if (behind > CertificateAuthority.Backdating)
        {
            yield return $"{machine.Name}: its clock is {behind.TotalSeconds:0} s behind that of {signer}, so new certificates would "
                + "not be valid there yet; let chrony or systemd-timesyncd keep the time on all machines";
        }
    }

    /// <summary>The keys are made on the machine; one connection carries one order at a time.</summary>
    private async Task<IReadOnlyList<SigningRequest>> Request(
        HostSession session, RescuedMachine machine, FoundAuthorityKey[] authorities, CancellationToken ct)
    {
        var requests = new List<SigningRequest>();
        foreach (var certificate in machine.Certificates)
        {
            var request = await Change(session, Verbs.RequestRenewal, certificate.Path, ct);
            if (MachineRequests.Objection(spec, machine.Name, request) is { } objection)
            {
                _refused.Add($"{machine.Name}: {request.Path} was not renewed: {objection}");
            }
            else if (NextCertificate.SignerOf(machine.Found, certificate, authorities) is null)
            {
                _refused.Add($"{machine.Name}: {NextCertificate.ForeignIssuer(certificate)}");
            }
            else
            {
                requests.Add(request);
            }
        }

        return requests;
    }

    /// <summary>
    /// Waits for the machine's lock, which its agent takes whenever it tries to renew its own certificate. The session then keeps it.
    /// </summary>
    private Task<TAnswer> Change<TOrder, TAnswer>(HostSession machine, Verb<TOrder, TAnswer> verb, TOrder order, CancellationToken ct) =>
        _busy.WhenFree(machine.Host, () => machine.Ask(verb, order, ct), ct);

    private async Task<RescuedMachine> Find(ClusterMachines machines, string name, CancellationToken ct)
    {
        var found = await machines[name].Ask(Verbs.Describe, Nothing.Value, ct);
        var due = found.Certificates.Where(one => IsDue(one, time.GetUtcNow(), machines.Skews[name]));
        return new RescuedMachine(name, found, machines.Facts[name].Profile, [.. due]);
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

    private async Task CheckAuthorities(HostSession controller, HostDescription found, CancellationToken ct)
    {
        _ = (await Change(controller, Verbs.Identity, Nothing.Value, ct)).Identity
            ?? throw new BootstrapException($"{controller.Host} has no CA key; name a control plane machine that has it first");
        if (SigningChecks.ExpiredAuthorities(found, time.GetUtcNow()).FirstOrDefault() is { } expired)
        {
            throw new BootstrapException(expired);
        }
    }

    /// <summary>
    /// Members without a quorum restart all at once, since none works alone. Working ones take turns: asked at the same moment, each would
    /// find that etcd can do without it. So do members that find their quorum with the new files, and then refuse to stop.
    /// </summary>
    private async Task RestartMembers(ClusterMachines machines, RescuedMachine[] rescued, CancellationToken ct)
    {
        RescuedMachine[] all = [.. rescued.Where(machine => machine.UnitsOf(Order[0]).Any())];
        var hasQuorum = await Task.WhenAll(all.Select(HasQuorum));
        var haveRestarted = await Task.WhenAll(all.Select(async (machine, index) => !hasQuorum[index] && await TryAtOnce(machine)));
        foreach (var machine in all.Where((_, index) => !haveRestarted[index]))
        {
            await Try(machine.Name, () => Restart(machines, machine, Order[0], ct));
        }

        async Task<bool> HasQuorum(RescuedMachine machine)
        {
            try
            {
                await machines[machine.Name].Ask(Verbs.ListStartedMembers, Nothing.Value, ct);
                return true;
            }
            catch (HostException)
            {
                // If it only cannot be asked, its machine refuses the restart.
                return false;
            }
        }

        async Task<bool> TryAtOnce(RescuedMachine machine)
        {
            try
            {
                await Restart(machines, machine, Order[0], ct);
                return true;
            }
            catch (HostException)
            {
                // The second try reports it.
                return false;
            }
        }
    }

    private async Task Restart(ClusterMachines machines, RescuedMachine machine, string[] programs, CancellationToken ct)
    {
        foreach (var unit in machine.UnitsOf(programs))
        {
            progress(machine.Name, "restart " + unit);
            await Change(machines[machine.Name], Verbs.RestartRescued, unit, ct);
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
