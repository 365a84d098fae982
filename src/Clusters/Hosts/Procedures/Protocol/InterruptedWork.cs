using Daytwo.Hosts.Keys;
using Daytwo.Hosts.Renewal;
using Daytwo.Hosts.State;
using Daytwo.Hosts.Swapping;

namespace Daytwo.Hosts.Protocol;

/// <summary>What a crash or a power cut has left half done on a machine. <see cref="HostAgent"/> finishes it before a change.</summary>
internal sealed class InterruptedWork(ProgramSwapper swapper, CertificateRenewer renewer, ConfigurationChange configuration)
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

        if (await configuration.RollBack(progress, ct) is { } fault)
        {
            progress($"continue although {fault}");
        }

        // A repeated swap finishes the first try itself, because that is its answer.
        if (order is not SwapOrder swap || !swapper.WasInterrupted(swap))
        {
            await FinishSwap(mayFail: order is IssuedCertificate, progress, ct);
        }

        await renewer.Finish(progress, ct);
    }

    /// <param name="mayFail">Certificates expire also while a service is broken, and the broken one may not use them at all.</param>
    private async Task FinishSwap(bool mayFail, Action<string> progress, CancellationToken ct)
    {
        try
        {
            await swapper.Finish(progress, ct);
        }
        catch (HostException e) when (mayFail)
        {
            progress($"continue although an interrupted swap cannot be finished: {e.Message}");
        }
    }
}
