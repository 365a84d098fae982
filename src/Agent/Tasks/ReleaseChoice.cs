using Daytwo.Agent.Procedures.Protocol;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Programs;
using Daytwo.AgentApi.Protocol;

namespace Daytwo.Agent.Tasks;

/// <summary>The release that a task installs: the same file as on the machines before this one.</summary>
/// <remarks>
/// Program and checksum come from the same place, so the checksum alone does not show that the place sends everybody the same.
/// </remarks>
/// <param name="Program">With the SHA-256 that its file must have.</param>
/// <param name="Digests">
/// What the machines that come next must get. Null for an operator that does not ask for it: then the API may not know the field either.
/// </param>
internal sealed record ReleaseChoice(ReleasedProgram Program, IReadOnlyDictionary<string, string>? Digests)
{
    /// <param name="others">The SHA-256 of files on other machines, by address; null when the operator does not compare them.</param>
    /// <exception cref="HostException">This machine would get another file.</exception>
    public static async Task<ReleaseChoice> Make(
        HostSession session, ReleasedProgram wanted, IReadOnlyDictionary<string, string>? others, CancellationToken ct)
    {
        var file = await session.Ask(Verbs.FindRelease, wanted, ct);
        if (others?.GetValueOrDefault(file.Address) is { } before && before != file.Sha256)
        {
            throw new HostException(
                $"{file.Address} should have the SHA-256 {file.Sha256} here, but had {before} on another machine. One of them is not what its "
                + "publisher released: compare both with the checksum there");
        }

        var digests = others is null ? null : new Dictionary<string, string> { [file.Address] = file.Sha256 };
        return new ReleaseChoice(wanted with { Sha256 = file.Sha256 }, digests);
    }
}
