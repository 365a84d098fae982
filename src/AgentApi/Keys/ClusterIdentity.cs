using Daytwo.AgentApi.State;

namespace Daytwo.AgentApi.Keys;

/// <summary>Which cluster a controller belongs to.</summary>
/// <param name="Digest">The same on controllers with the same keys.</param>
/// <param name="Authorities">Their certificates, PEM. Etcd has none where it speaks plain HTTP.</param>
public sealed record ClusterIdentity(string Digest, IReadOnlyDictionary<Authority, string> Authorities);
