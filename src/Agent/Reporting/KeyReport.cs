using Daytwo.AgentApi.KeyRotation;
using Daytwo.Crds.Hosts;
using Daytwo.Kubernetes.Objects;

namespace Daytwo.Agent.Reporting;

/// <summary>Describes a shared key for the Host object.</summary>
internal static class KeyReport
{
    /// <param name="before">The last report. A key does not get younger when its file is written again.</param>
    public static HostKey Of(KeyFacts facts, IReadOnlyList<HostKey>? before) => new()
    {
        Name = Enum.Parse<KeyName>(facts.Key.ToString()),
        Active = facts.Active,
        ActiveSince = facts.ActiveSince is { } written
            ? before?.FirstOrDefault(known => known.Active == facts.Active)?.ActiveSince ?? ApiTime.Of(written)
            : null,
        Trusted = facts.Trusted,
        Previous = facts.Previous,
        Next = facts.Next,
        RestartPending = facts.RestartPending ? true : null,
        Obstacle = facts.Obstacle,
        LeftAlone = facts.LeftAlone,
        Holders = facts.Holders is [_, ..] holders
            ? [.. holders.Select(holder => new HostTokenHolder { Name = holder.Name, Key = holder.KeyId.Length > 0 ? holder.KeyId : null })]
            : null,
        StaleTokens = facts.StaleTokens,
        Jwks = facts.Jwks,
    };
}
