using Daytwo.Agent.Tasks;
using Daytwo.AgentApi.Programs;

namespace Daytwo.Unit.Tests.Agent.Tasks;

public sealed class SettingsStepTests
{
    /// <summary>The texts are those of v1.35.4 and v1.36.3.</summary>
    [Theory]
    [InlineData("", "")]
    [InlineData("unknown flag: --a; failed to parse kubelet flag: unknown flag: --b-c", "Flag/kubelet/a Flag/kubelet/b-c")]
    [InlineData(
        "[cannot set feature gate KubeletPSI to false, feature is locked to true, unrecognized feature gate: Foo]",
        "FeatureGate/kubelet/KubeletPSI FeatureGate/kubelet/Foo")]
    [InlineData("error: [kubelet is configured to not run on a host using cgroup v1. cgroup v1 support is unsupported]", "Cgroups/v1")]
    [InlineData("it does not answer within 30 s", "Settings/kubelet")]
    public void Each_refused_setting_is_a_finding(string objection, string names) =>
        Assert.Equal(names, string.Join(' ', SettingsStep.Findings(new ReleasedProgram("kubelet", "v1.36.3"), objection).Select(one => one.Name)));
}
