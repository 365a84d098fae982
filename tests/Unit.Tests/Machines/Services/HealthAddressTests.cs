using Daytwo.Agent.Machines.Processes;
using Daytwo.Agent.Machines.Services;

namespace Daytwo.Unit.Tests.Machines.Services;

public sealed class HealthAddressTests
{
    [Theory]
    [InlineData("kube-apiserver", "", "", "https://127.0.0.1:6443/readyz")]
    [InlineData("kube-apiserver", "--secure-port=8443 --bind-address=10.0.0.10", "", "https://10.0.0.10:8443/readyz")]
    [InlineData("kube-scheduler", "--bind-address=0.0.0.0", "", "https://127.0.0.1:10259/healthz")]
    [InlineData("kube-controller-manager", "--bind-address=::", "", "https://127.0.0.1:10257/healthz")]
    [InlineData("kubelet", "--config=/k", "healthzPort: 10300", "http://127.0.0.1:10300/healthz")]
    [InlineData("kubelet", "--config=/k", "healthzPort: 0", null)]
    [InlineData("kube-proxy", "--config=/k", "healthzBindAddress: 10.0.0.20:10300", "http://10.0.0.20:10300/livez")]
    [InlineData("kube-proxy", "--healthz-bind-address=0.0.0.0:10256", "", "http://127.0.0.1:10256/livez")]
    [InlineData("kube-proxy", "--config=/k", "healthzBindAddress: ''", "http://127.0.0.1:10256/livez")]
    [InlineData("containerd", "", "", null)]
    public void Program_is_asked_where_it_listens(string program, string flags, string configuration, string? expected) =>
        Assert.Equal(expected, HealthAddress.Of(program, ProgramFlags.Parse(flags.Split(' ')), _ => configuration)?.AbsoluteUri);
}
