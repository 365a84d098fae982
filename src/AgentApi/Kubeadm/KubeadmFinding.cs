namespace Daytwo.AgentApi.Kubeadm;

/// <summary>Something that would stop or spoil an upgrade by kubeadm.</summary>
/// <param name="Name">As <c>spec.acknowledge</c> of a NodeUpgrade takes it.</param>
/// <param name="Message">Cause and remedy.</param>
public sealed record KubeadmFinding(string Name, string Message);
