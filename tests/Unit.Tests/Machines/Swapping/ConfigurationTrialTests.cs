using Daytwo.Agent.Machines.Components;

namespace Daytwo.Unit.Tests.Machines.Swapping;

public sealed class ConfigurationTrialTests
{
    [Theory]
    [InlineData(
        "E0104 run.go:72] \"command failed\" err=\"error: [invalid configuration: healthzPort (--healthz-port) -1 must be between 1 and 65535, inclusive, kubelet is configured to not run on a host using cgroup v1]\"",
        "error: [kubelet is configured to not run on a host using cgroup v1]")]
    [InlineData(
        "E1222 run.go:72] \"command failed\" err=\"failed to set feature gates from initial flags-based config: unrecognized feature gate: MemoryManager\"",
        "failed to set feature gates from initial flags-based config: unrecognized feature gate: MemoryManager")]
    [InlineData("Flag --healthz-port has been deprecated\npanic: unrecognized feature gate: Old\n\ngoroutine 1 [running]:", "unrecognized feature gate: Old")]
    [InlineData("E1222 run.go:72] \"command failed\" err=\"invalid configuration: healthzPort (--healthz-port) -1 must be between 1 and 65535\"", null)]
    [InlineData("Error: unknown flag: --healthz-port", null)]
    [InlineData(null, null)]
    public void Kubelet_may_object_to_everything_but_the_port(string? said, string? objection) =>
        Assert.Equal(objection, ConfigurationTrial.Objection(said, "--healthz-port"));

    [Theory]
    [InlineData("E1222 run.go:72] \"command failed\" err=\"failed complete: unrecognized feature gate: Old\"", "failed complete: unrecognized feature gate: Old")]
    [InlineData("E1222 run.go:72] \"command failed\" err=<\n\tyaml: unmarshal errors:\n\t  line 4: again\n >\n", "yaml: unmarshal errors: line 4: again")]
    [InlineData("E1222 run.go:72] \"command failed\" err=\"failed complete: open proxy.yaml: no such file or directory\"", null)]
    [InlineData("Error: unknown flag: --write-config-to", null)]
    [InlineData(null, null)]
    public void Proxy_may_object_to_everything_but_the_file(string? said, string? objection) =>
        Assert.Equal(objection, ConfigurationTrial.Objection(said, "--write-config-to"));
}
