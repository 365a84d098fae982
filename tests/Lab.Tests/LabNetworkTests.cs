using Daytwo.Agent.Machines.Commands;
using Daytwo.Lab.Networks;

namespace Daytwo.Lab.Tests;

public sealed class LabNetworkTests
{
    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Machine_takes_the_place_of_one_whose_namespace_lingers()
    {
        TestLab.Require();
        var place = new LabPlace("linger");
        var network = new LabNetwork(place);
        var worker = new LabMachine("w0", "10.240.0.20", new Dictionary<string, string>());
        try
        {
            await network.Create([worker, worker with { Name = "c0", Address = "10.240.0.10" }], running: [], Ct);
            // An open file keeps the namespace alive, as the sockets of a machine do that was cut off.
            using var lingering = File.OpenHandle("/run/netns/" + place.NetworkOf(worker.Name));

            await network.Remove(worker.Name, Ct);
            await network.Create([worker], running: ["c0"], Ct);

            var addresses = await Command.Run("ip", ["-n", place.NetworkOf(worker.Name), "address", "show", "eth0"], Ct);
            Assert.Contains(worker.Address, addresses, StringComparison.Ordinal);
        }
        finally
        {
            await network.Remove(CancellationToken.None);
        }
    }
}
