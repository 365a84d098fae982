using Daytwo.Cli.Hosts;
using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Objects;
using Daytwo.Unit.Tests.Cli.Support;

namespace Daytwo.Unit.Tests.Cli.Hosts;

public sealed class NamedMachineTests
{
    [Fact]
    public async Task Interrupted_command_says_that_the_machine_goes_on()
    {
        using var interrupt = new CancellationTokenSource();
        using var error = new StringWriter();
        var requests = 0;
        var client = new KubernetesClient(new CannedApi(_ =>
        {
            if (++requests == 3)
            {
                interrupt.Cancel();
            }

            return (200, """{"metadata": {"name": "c0"}, "status": {"state": "Running"}}""");
        }));
        var around = DaytwoProgram.Surroundings(TextWriter.Null, error);
        var host = new Host { Metadata = new ObjectMeta { Name = "c0" } };

        await Assert.ThrowsAnyAsync<OperationCanceledException>(
            () => NamedMachine.Finish(client, host, new HostTaskSpec(), TimeSpan.FromHours(1), around, interrupt.Token));

        Assert.Contains("c0 keeps its task", error.ToString(), StringComparison.Ordinal);
    }
}
