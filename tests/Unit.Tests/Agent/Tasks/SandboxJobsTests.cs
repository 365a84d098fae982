using System.Text.Json;
using Daytwo.Agent.Procedures.Sandboxing;
using Daytwo.Agent.Tasks;
using Daytwo.AgentApi;

namespace Daytwo.Unit.Tests.Agent.Tasks;

public sealed class SandboxJobsTests
{
    /// <summary>The order is empty, so a job that does start ends at once.</summary>
    [Theory]
    [InlineData(Sandbox.DownloadJob, true), InlineData(Sandbox.DrillJob, true), InlineData(Sandbox.RehearsalJob, true)]
    [InlineData("other", false)]
    public async Task Only_known_jobs_run_and_never_as_root(string job, bool isKnown)
    {
        using var answer = new MemoryStream();

        var refusal = await Record.ExceptionAsync(() => SandboxJobs.Do(job, Stream.Null, answer, TextWriter.Null, TimeProvider.System));

        var runs = isKnown && !Environment.IsPrivilegedProcess;
        var failure = answer.Length > 0 ? JsonSerializer.Deserialize(answer.ToArray(), SandboxJson.Default.SandboxAnswer)!.Failure : null;
        Assert.Equal((runs ? null : typeof(HostException), runs), (refusal?.GetType(), failure is not null));
    }
}
