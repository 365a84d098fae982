namespace Daytwo.AgentApi.Containers;

/// <summary>An image that containerd may have.</summary>
/// <param name="Reference">Its name and tag.</param>
/// <param name="Digest">Of its manifest, such as <c>sha256:9f86…</c>: another build has the same name.</param>
public sealed record StoredImage(string Reference, string Digest);
