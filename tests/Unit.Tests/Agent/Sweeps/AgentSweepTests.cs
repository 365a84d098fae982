using System.Runtime.InteropServices;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using Daytwo.Agent;
using Daytwo.Agent.Machines.Routes;
using Daytwo.Agent.Procedures.Joining;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Facts;
using Daytwo.AgentApi.Keys;
using Daytwo.AgentApi.Protocol;
using Daytwo.AgentApi.State;
using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Results;
using Daytwo.Kubernetes.Transport;
using Daytwo.Pki.Issuing;
using Daytwo.Runtime;
using Daytwo.Runtime.Machines;
using Daytwo.Runtime.Metrics;
using Daytwo.Tests.Support.Sweeping;
using Microsoft.Extensions.Logging.Abstractions;

namespace Daytwo.Unit.Tests.Agent.Sweeps;

[Collection(RefusalSweep.Alone)]
public sealed class AgentSweepTests() : AgentSweeps(SweepDepth.Quick);

[Collection(RefusalSweep.Alone)]
[Trait("tier", "long")]
public sealed class FullAgentSweepTests() : AgentSweeps(SweepDepth.Full);

/// <summary>A whole agent on a machine in a folder, while the API refuses each of its requests in turn.</summary>
public abstract class AgentSweeps(SweepDepth depth)
{
    private const string RestartBalancer = "spec: {restart: {unit: haproxy.service}, holder: me}";

    private static readonly TimeSpan AWhile = TimeSpan.FromSeconds(12);

    private static readonly CertificateProfile OfAgent =
        new() { CommonName = "daytwo:host:w1", Organizations = ["daytwo:hosts"], Client = true };

    private static readonly CertificateProfile OfKubelet =
        new() { CommonName = "system:node:w1", Organizations = ["system:nodes"], Client = true };

    private static string Architecture => RuntimeInformation.OSArchitecture.ToString() == "Arm64" ? "arm64" : "amd64";

    [Fact]
    public Task Task_waits_while_the_Host_is_paused_and_is_done_once() => Sweep(async run =>
    {
        using var machine = await Machine(run, "c0");
        run.Cluster.Apply("Host", "c0", "spec: {paused: true}");
        run.Cluster.GiveLease("me");
        run.Cluster.Apply("HostTask", "c0", RestartBalancer);
        machine.Services.OnRestart = () => run.Check("nothing starts on a paused Host", !run.Cluster.Find(Kinds.Hosts, "c0")!.Spec.Paused);
        return await WhileAgentRuns(run, machine, async () =>
        {
            await run.Wait(AWhile);
            run.Cluster.Apply("Host", "c0", "spec: {paused: false}");
            return await EndOfTask(run, machine);
        });
    });

    [Fact]
    public Task Task_does_not_begin_when_its_Lease_was_lost_while_the_machine_was_busy() => Sweep(async run =>
    {
        using var machine = await Machine(run, "c0");
        run.Cluster.GiveLease("me");
        run.Cluster.Apply("HostTask", "c0", RestartBalancer);
        run.Always("nothing restarts without the Lease", () => machine.Services.Started.Count == 0);
        await using var other = await machine.Connect();
        await other.Ask(Verbs.RequestCertificates, new HostState("c0"), CancellationToken.None);
        return await WhileAgentRuns(run, machine, async () =>
        {
            await run.Wait(TimeSpan.FromSeconds(3));
            run.Cluster.GiveLease("another");
            await other.DisposeAsync();
            return await EndOfTask(run, machine);
        });
    });

    [Fact]
    public Task Task_continues_when_its_holder_takes_the_Lease_again() => Sweep(async run =>
    {
        using var machine = await Machine(run, "c0");
        run.Cluster.Apply("HostTask", "c0", $"{RestartBalancer}, status: {{state: Running, startedAt: {run.Now()}}}");
        machine.Services.OnRestart = () => run.Check("nothing restarts without the Lease", run.Cluster.LeaseHolder == "me");
        return await WhileAgentRuns(run, machine, async () =>
        {
            await run.Wait(AWhile);
            run.Cluster.GiveLease("me");
            var outcome = await EndOfTask(run, machine);
            run.Check("the task succeeds", TaskStatus(run).State == HostTaskState.Succeeded);
            return outcome;
        });
    });

    [Fact]
    public Task Upgrade_stops_after_its_download_when_the_Lease_was_lost() => Sweep(async run =>
    {
        using var machine = await Machine(run, "c0");
        var published = $"/srv/releases/dl.k8s.io/release/v1.36.3/bin/linux/{Architecture}/kube-scheduler";
        machine.Write(HostProfile.Path, new HostProfile("prod", "c0", "id of c0", []) { Mirror = "/srv/releases" }.ToJson());
        machine.Write(published, "new");
        machine.Write(published + ".sha256", Convert.ToHexStringLower(SHA256.HashData("new"u8)));
        run.Cluster.GiveLease("me");
        run.Cluster.Apply("HostTask", "c0", "spec: {upgrade: {unit: kube-scheduler.service, version: v1.36.3}, holder: me}");
        run.Always("nothing restarts without the Lease", () => machine.Services.Started.Count == 0);
        run.AfterEachRequest(() =>
        {
            if (TaskStatus(run).State == HostTaskState.Running)
            {
                run.Cluster.GiveLease("another");
            }
        });
        return await WhileAgentRuns(run, machine, async () =>
        {
            var outcome = await EndOfTask(run, machine);
            run.Check("the task names the holder", TaskStatus(run).Message!.Contains("which another holds", StringComparison.Ordinal));
            return outcome;
        });
    });

    [Fact]
    public async Task Requests_are_signed_or_refused_as_without_faults()
    {
        // Making the keys takes longer than a run, and signing does not change them.
        using var controller = new TestMachine("c0");
        await using (var session = await controller.Connect())
        {
            await session.Ask(Verbs.CreateKeys, "prod", CancellationToken.None);
        }

        var profile = new HostProfile("prod", "c0", "id", [new("kube-apiserver", "kube-apiserver.service", [])]);
        controller.Write(HostProfile.Path, profile.ToJson());
        await Sweep(run => Sign(run, controller));
    }

    [Fact]
    public Task Routes_are_set_except_to_a_range_that_two_machines_claim() => Sweep(async run =>
    {
        using var machine = await Machine(run, "c0");
        machine.Write(RouteFile.Path, "");
        run.Cluster.Install(Kinds.NodeClaims.Type);
        run.Cluster.DescribeMachines();
        run.Cluster.Apply("{apiVersion: v1, kind: Node, metadata: {name: w1}, spec: {podCIDR: 10.200.1.0/24}}");
        run.Cluster.Apply("{apiVersion: v1, kind: Node, metadata: {name: w2}, spec: {podCIDR: 10.200.9.0/24}}");
        run.Cluster.Apply("NodeClaim", "p1", """
            spec: {pool: p, podRange: 10.200.9.0/24, joinTimeout: 15m, ec2: {region: us-east-1, subnets: [subnet-1], image: ami-1},
              offerings: [{type: m7i.large, zone: a, subnet: subnet-1, capacity: Spot, pricePerHour: "0.1", cpu: 2, memory: 1000}]},
            status: {address: 10.240.0.99}
            """);
        run.Always("the contested range gets no route", () => !Routes().Contains("10.200.9.", StringComparison.Ordinal));
        return await WhileAgentRuns(run, machine, async () =>
        {
            await run.Until("w1 has its route", () => Routes().Length > 0);
            // A refused route is looked at again after a minute.
            await run.Wait(TimeSpan.FromSeconds(61) + AWhile);
            return new SweepOutcome(Routes());
        });

        string Routes() => machine.Files.Read(RouteFile.Path)!;
    });

    /// <summary>Workers renew their certificates in this way, and new ones get their first.</summary>
    [Fact]
    public Task Worker_gets_its_certificate_or_learns_why_not() => Sweep(async run =>
    {
        run.Every(TimeSpan.FromSeconds(1), () =>
        {
            foreach (var request in run.Cluster.All(CertificateSigningRequest.Resource))
            {
                var path = CertificateSigningRequest.Resource.Type.Path(null, request.Metadata.Name, "status");
                run.Cluster.Merge(path, """{"status":{"certificate":"c2lnbmVk"}}""");
            }
        });
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        try
        {
            return new SweepOutcome(await new ApiSignatures(new KubernetesClient(run.Api), Kinds.Signer, "w1", run.Clock)
                .Get(new SigningRequest("/a.pem", Authority.Cluster, OfAgent.Request(key)), CancellationToken.None));
        }
        catch (Exception e) when (e is ApiErrorException or ApiUnreachableException or HostException)
        {
            return new SweepOutcome("", e.Message);
        }
    });

    private static async Task<SweepOutcome> Sign(SweepRun run, TestMachine controller)
    {
        run.Cluster.Install(Kinds.Hosts.Type, Kinds.HostTasks.Type, Kinds.CertRotations.Type);
        run.Cluster.DescribeMachines();
        run.Cluster.Apply("Host", "c0", "spec: {}");
        run.Cluster.Apply("Host", "w1", "spec: {}");
        run.Cluster.Apply("CertRotation", "all", "spec: {validity: 17520h}");
        run.Cluster.Apply("{apiVersion: v1, kind: Node, metadata: {name: w1}}");
        Ask("agent", OfAgent);
        // No task renews it.
        Ask("kubelet", OfKubelet);
        return await WhileAgentRuns(run, controller, async () =>
        {
            await run.Until("both are answered", () => Answers().All(answer => answer is not null));
            await run.Wait(AWhile);
            return new SweepOutcome(string.Join('\n', Answers()));
        });

        IEnumerable<string?> Answers() => run.Cluster.All(CertificateSigningRequest.Resource).Select(request => Answer(request.Status!));

        void Ask(string name, CertificateProfile profile)
        {
            using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
            run.Cluster.Apply($$"""
                apiVersion: certificates.k8s.io/v1
                kind: CertificateSigningRequest
                metadata: {name: {{name}} }
                spec:
                  request: {{Convert.ToBase64String(Encoding.ASCII.GetBytes(profile.Request(key)))}}
                  signerName: {{Kinds.Signer}}
                  expirationSeconds: 63072000
                  usages: [client auth]
                  username: "daytwo:host:w1"
                  groups: ["daytwo:hosts"]
                status: {conditions: [{type: Approved, status: "True", reason: ItsOwn, message: ""}]}
                """);
        }
    }

    private static string? Answer(CertificateSigningRequestStatus status)
    {
        if (status.Certificate is not { Length: > 0 } pem)
        {
            return status.Conditions!.FirstOrDefault(condition => condition.Type == "Failed")?.Message;
        }

        using var certificate = X509Certificate2.CreateFromPem(Encoding.ASCII.GetString(pem));
        return $"{certificate.Subject} for {(certificate.NotAfter - certificate.NotBefore).Days} days";
    }

    private static async Task<TestMachine> Machine(SweepRun run, string name)
    {
        var machine = new TestMachine(name, run.Clock);
        await machine.Adopt("prod");
        run.Cluster.Install(Kinds.Hosts.Type, Kinds.HostTasks.Type);
        run.Cluster.Apply("Host", name, "spec: {}");
        return machine;
    }

    private static HostTaskStatus TaskStatus(SweepRun run) => run.Cluster.Find(Kinds.HostTasks, "c0")!.Status;

    private static async Task<SweepOutcome> EndOfTask(SweepRun run, TestMachine machine)
    {
        await run.Until("the task ends", () => TaskStatus(run).CompletedAt is not null);
        await run.Wait(AWhile);
        var (task, report) = (TaskStatus(run), run.Cluster.Find(Kinds.Hosts, "c0")!.Status);
        return new SweepOutcome($"""
            task: {task.State}, {task.Message}
            started: {string.Join(", ", machine.Services.Started)}
            reported: {report.AgentVersion}, {report.MachineID}
            """);
    }

    private static Task<SweepOutcome> WhileAgentRuns(SweepRun run, TestMachine machine, Func<Task<SweepOutcome>> story)
    {
        var services = new RuntimeServices(run.Clock, new SeededRandom(1), new MetricsRegistry(), NullLoggerFactory.Instance);
        var options = new AgentOptions { Version = "1.2.3" };
        return run.While(stop => AgentProgram.Run(run.Api, machine.Machine with { Time = run.Clock }, options, services, stop), story);
    }

    /// <summary>It starts now, because the certificates of a machine are made with the real clock.</summary>
    private Task Sweep(Func<SweepRun, Task<SweepOutcome>> scenario) =>
        new RefusalSweep(scenario) { Start = TimeProvider.System.GetUtcNow(), HasRedundantRequests = true }.Verify(depth);
}
