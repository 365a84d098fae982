using Daytwo.Agent.Procedures.Sandboxing;

namespace Daytwo.Agent.Rehearsing;

internal static class ProgramEnd
{
    /// <returns>Why a program of the rehearsal has exited, from its log; null while it runs.</returns>
    public static async Task<string?> Of(SandboxProgram program, CancellationToken ct) => await program.Cause(ct) is { } cause
        ? $"it exited ({PolicyRefusal.WithoutMessage(cause)}); 'journalctl --unit=daytwo-rehearsal' there shows more"
        : null;
}
