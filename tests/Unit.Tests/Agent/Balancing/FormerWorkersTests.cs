using System.Net.Sockets;
using System.Text;
using Daytwo.Agent.Balancing;

namespace Daytwo.Unit.Tests.Agent.Balancing;

/// <summary>With answers as HAProxy 2.6 gives them. The apiserver of c0 is down, that of c1 stops as planned, and c2's works.</summary>
public sealed class FormerWorkersTests : IDisposable
{
    private const string Observers = "5 working 1 c0 10.240.0.10 2 0 1 1\n7 closed 1 c0 10.240.0.10 0 0 1 1\n";

    private readonly RecordedLog _log = new();
    private readonly List<string> _orders = [];

    private string _former = "# old workers\n360             worker          1\n290             worker          2\n";
    private string _observers = Observers;

    public void Dispose() => _log.Dispose();

    [Fact]
    public async Task Every_former_worker_cuts_what_the_current_one_has_cut_and_that_is_logged_once()
    {
        var workers = Workers();

        await workers.Look(TestContext.Current.CancellationToken);
        Assert.Equal(["@!360 shutdown session 0x7f01", "@!290 shutdown session 0x7f01"], _orders);

        await workers.Look(TestContext.Current.CancellationToken);
        Assert.Contains("The apiserver of c0 does not work", Assert.Single(_log.Lines), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Current_worker_gets_no_orders()
    {
        _former = "";

        await Workers().Look(TestContext.Current.CancellationToken);

        Assert.Empty(_orders);
    }

    /// <summary>There an apiserver is also down while it finishes its last requests.</summary>
    [Fact]
    public async Task Another_configuration_is_left_alone()
    {
        _observers = "";

        await Workers().Look(TestContext.Current.CancellationToken);

        Assert.Empty(_orders);
    }

    [Fact]
    public async Task HAProxy_that_does_not_run_is_no_error()
    {
        using var machine = new TestMachine("lb");

        await new FormerWorkers(machine.Machine, _log).Look(TestContext.Current.CancellationToken);

        Assert.Empty(_log.Lines);
    }

    [Fact]
    public async Task Commands_and_answers_pass_through_the_socket_of_the_master()
    {
        var ct = TestContext.Current.CancellationToken;
        using var machine = new TestMachine("lb");
        Directory.CreateDirectory(machine.Files.Locate("/run"));
        using var master = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
        master.Bind(new UnixDomainSocketEndPoint(machine.Files.Locate("/run/haproxy-master.sock")));
        master.Listen();

        var looking = new FormerWorkers(machine.Machine, _log).Look(ct);
        while (await Task.WhenAny(looking, master.AcceptAsync(ct).AsTask()) is Task<Socket> accepted)
        {
            using var client = await accepted;
            using var command = new StreamReader(new NetworkStream(client));
            await client.SendAsync(Encoding.ASCII.GetBytes(Answer((await command.ReadToEndAsync(ct)).TrimEnd())), ct);
        }

        Assert.Equal(2, _orders.Count);
    }

    private FormerWorkers Workers() => new((command, _) => Task.FromResult(Answer(command)), TimeProvider.System, _log);

    private string Answer(string command)
    {
        switch (command)
        {
            case "show proc":
                return $"#<PID>   <type>   <reloads>\n358   master   2\n# workers\n384   worker   0\n{_former}# programs\n\n";
            case "@1 show servers state":
                return $"""
                    1
                    # be_id be_name srv_id srv_name srv_addr srv_op_state srv_admin_state srv_uweight srv_iweight
                    2 apiservers 1 c0 10.240.0.10 0 0 1 1
                    2 apiservers 2 c1 10.240.0.11 3 0 1 1
                    2 apiservers 3 c2 10.240.0.12 2 0 1 1
                    4 ready 2 c1 10.240.0.11 0 0 1 1
                    {_observers}
                    """;
            case "@!360 show sess" or "@!290 show sess":
                return """
                    0x7f01: proto=tcpv4 src=10.240.0.20:40122 fe=kubernetes be=apiservers srv=c0 ts=00 epoch=0 age=42m
                    0x7f02: proto=tcpv4 src=10.240.0.21:51234 fe=kubernetes be=apiservers srv=c1 ts=00 epoch=0 age=42m
                    0x7f03: proto=sockpair ts=00 epoch=0x1 age=0s
                    """;
            default:
                _orders.Add(command);
                return "\n";
        }
    }
}
