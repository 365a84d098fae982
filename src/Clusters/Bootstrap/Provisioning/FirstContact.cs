using System.Globalization;
using Daytwo.Agent.Procedures.Protocol;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Protocol;
using Daytwo.Bootstrap.Building;
using Daytwo.Bootstrap.Spec;
using Daytwo.Waiting;

namespace Daytwo.Bootstrap.Provisioning;

/// <summary>Waits until machines that were just started answer ssh and have what their first boot installs.</summary>
/// <param name="open">Connects to a machine that nobody has met before.</param>
/// <param name="progress">Gets the machine and what happens there; called from several threads.</param>
public sealed class FirstContact(
    ClusterSpec spec, Func<MachineSpec, CancellationToken, Task<HostSession>> open, TimeProvider time, Action<string, string> progress)
{
    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(10);
    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(3);

    /// <exception cref="BootstrapException">Some do not answer; the message names all of them.</exception>
    public async Task Run(IEnumerable<string> machines, CancellationToken ct)
    {
        var faults = await Task.WhenAll(
            spec.Machines.Where(machine => machines.Contains(machine.Name)).Select(machine => Wait(machine, ct)));
        if (faults.Any(fault => fault is not null))
        {
            throw new BootstrapException(string.Join('\n', faults.OfType<string>()));
        }
    }

    /// <returns>Why it does not answer; null when it does.</returns>
    private async Task<string?> Wait(MachineSpec machine, CancellationToken ct)
    {
        var (waitsFor, fault) = ("", (string?)null);
        await new Poll(time, PollInterval, Limit).Until(IsReady, ct);
        // Missing packages are no fault here: building the cluster names them.
        return fault is null ? null : string.Create(
            CultureInfo.InvariantCulture,
            $"{fault}; it was started {Limit.TotalMinutes} minutes ago: check ec2.keyPair, ssh.user and ec2.sshFrom, and its console in EC2");

        async Task<bool> IsReady()
        {
            fault = null;
            try
            {
                await using var session = await open(machine, ct);
                if (Preflight.HasPackages(spec, machine, await session.Ask(Verbs.Facts, Nothing.Value, ct)))
                {
                    return true;
                }
            }
            catch (HostException e)
            {
                fault = e.Message;
            }

            var missing = fault is null ? "wait for packages of its distribution" : "wait until it answers ssh";
            if (missing != waitsFor)
            {
                progress(machine.Name, waitsFor = missing);
            }

            return false;
        }
    }
}
