using System.CommandLine;
using System.Globalization;
using System.Net;
using Daytwo.Cli.CommandLine;
using Daytwo.Lab;
using Daytwo.Lab.Networks;
using Daytwo.Lab.Setup;

namespace Daytwo.Cli.Lab;

/// <summary>
/// What <c>ssh</c> and <c>kubectl</c> on this host reach the machines of a lab through. Users do not call these commands.
/// </summary>
internal static class LabRelay
{
    private const int Api = 6443;

    /// <summary><c>lab connect HOST PORT</c>: joins standard input and output to a port of a machine.</summary>
    public static Command Connect(Surroundings around, Option<string> name)
    {
        var host = new Argument<string>("HOST") { Description = "A machine, by name or address" };
        var port = new Argument<int>("PORT") { Description = "The port there" };
        return new Command("connect", "Join standard input and output to a port of a machine") { host, port }.Hide().WithExamples("daytwo lab connect c0 22").Runs(async (parsed, ct) =>
        {
            var place = new LabPlace(parsed.GetValue(name)!);
            var spec = LabSpec.Read(place);
            var wanted = parsed.GetValue(host)!;
            // Workers of a NodePool are known by their addresses.
            var address = IPAddress.TryParse(wanted, out var known) ? known
                : spec.Machines.FirstOrDefault(machine => machine.Name == wanted) is { } machine ? IPAddress.Parse(machine.Address)
                : throw new CliException($"no machine is named '{wanted}'; the lab has {string.Join(", ", spec.Machines.Select(m => m.Name))}", ExitCode.NotFound);
            var target = new IPEndPoint(address, parsed.GetValue(port));
            await using var output = Console.OpenStandardOutput();
            try
            {
                await Relay.Join(around.Input, output, place.Network, target, ct);
            }
            catch (Exception) when (ct.IsCancellationRequested)
            {
                // ssh ends its proxy with SIGHUP after each session.
            }

            return ExitCode.Success;
        });
    }

    /// <summary><c>lab relay FILE</c>: passes connections to the port in the file on to the balancer of the lab whose file it is.</summary>
    public static Command Serve()
    {
        var file = new Argument<string>("FILE") { Description = "Holds the port on this host" };
        return new Command("relay", "Pass connections on to the API of a lab") { file }.Hide().WithExamples("daytwo lab relay /var/lib/daytwo-lab/main/api-port").Runs(async (parsed, ct) =>
        {
            var path = parsed.GetValue(file)!;
            var place = new LabPlace(Path.GetFileName(Path.GetDirectoryName(path))!);
            var port = int.Parse(await File.ReadAllTextAsync(path, ct), CultureInfo.InvariantCulture);
            await Relay.Serve(port, place.Network, new IPEndPoint(IPAddress.Parse(LabSpec.BalancerAddress), Api), ct);
            return ExitCode.Success;
        });
    }

    private static Command Hide(this Command command)
    {
        command.Hidden = true;
        return command;
    }
}
