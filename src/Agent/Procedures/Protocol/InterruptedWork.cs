using Daytwo.Agent.Machines;
using Daytwo.Agent.Procedures.Renewal;
using Daytwo.Agent.Procedures.State;
using Daytwo.Agent.Procedures.Swapping;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Keys;
using Daytwo.AgentApi.Swapping;

namespace Daytwo.Agent.Procedures.Protocol;

/// <summary>What a crash or a power cut has left half done on a machine. <see cref="HostAgent"/> finishes it before a change.</summary>
internal sealed class InterruptedWork(Machine machine)
{
    /// <param name="order">The order that waits for it.</param>
    /// <exception cref="HostException">A service works neither with what it had nor with what it got.</exception>
    public async Task FinishBefore(object? order, Action<string> progress, CancellationToken ct)
    {
        if (order is IssuedCertificate { Rescue: true })
        {
            // Nothing works with expired certificates, so whatever was judged now would be rolled back.
            return;
        }

        if (await SettingsChange.FinishInterrupted(machine, progress, ct) is { } fault)
        {
            progress($"continue although {fault}");
        }

        // A repeated swap finishes the first try itself, because that is its answer.
        if (order is not SwapOrder swap || !ProgramChange.IsOpen(machine.Files, swap))
        {
            await FinishSwap(mayFail: order is IssuedCertificate, progress, ct);
        }

        await CertificateChange.FinishInterrupted(machine, progress, ct);
    }

    /// <param name="mayFail">Certificates expire also while a service is broken, and the broken one may not use them at all.</param>
    private async Task FinishSwap(bool mayFail, Action<string> progress, CancellationToken ct)
    {
        try
        {
            await ProgramChange.FinishInterrupted(machine, progress, ct);
        }
        catch (HostException e) when (mayFail)
        {
            progress($"continue although an interrupted swap cannot be finished: {e.Message}");
        }
    }
}
