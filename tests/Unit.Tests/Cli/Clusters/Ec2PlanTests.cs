using System.Net;
using System.Text.Json;
using Daytwo.Bootstrap.Provisioning;
using Daytwo.Bootstrap.Spec;
using Daytwo.Cli;
using Daytwo.Cli.Clusters;
using Daytwo.LocalCloud;
using Daytwo.LocalCloud.Faults;
using Daytwo.LocalCloud.Http;
using Daytwo.Unit.Tests.Cli.Support;
using Microsoft.Extensions.Logging.Abstractions;

namespace Daytwo.Unit.Tests.Cli.Clusters;

/// <summary>What 'daytwo cluster' says of machines on EC2, by an EC2 on this host.</summary>
[Collection(ChangedEnvironment.Collection)]
public sealed class Ec2PlanTests : IAsyncLifetime
{
    // Any key will do, but the SDK wants one.
    private readonly ChangedEnvironment _environment = new(("AWS_ACCESS_KEY_ID", "key"), ("AWS_SECRET_ACCESS_KEY", "secret"));
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("daytwo-ec2-");
    private readonly ScriptedFaults _faults = new();
    private readonly Ec2Model _model;
    private readonly Ec2Endpoint _endpoint;

    public Ec2PlanTests()
    {
        _model = new([new("subnet-0a1", "eu-central-1a", IPNetwork.Parse("10.240.0.0/24"))], TimeProvider.System, _faults);
        _endpoint = new Ec2Endpoint(new IPEndPoint(IPAddress.Loopback, 0), _model, TimeProvider.System, NullLoggerFactory.Instance);
    }

    private string SpecFile => Path.Combine(_folder.FullName, "cluster.yaml");

    public async ValueTask InitializeAsync()
    {
        await _endpoint.Start(default);
        await File.WriteAllTextAsync(
            SpecFile,
            SpecSample.Ec2Text.Replace("  keyPair:", $"  endpoint: {_endpoint.Address}\n  keyPair:", StringComparison.Ordinal));
    }

    public async ValueTask DisposeAsync()
    {
        await _endpoint.DisposeAsync();
        _environment.Dispose();
        _folder.Delete(recursive: true);
    }

    [Fact]
    public async Task Plan_shows_what_would_be_created_and_what_it_costs()
    {
        var ran = await DaytwoProgram.Run("cluster", "plan", "-f", SpecFile);

        Assert.StartsWith("daytwo: warning: NetworkPolicies have no effect: ", ran.Error, StringComparison.Ordinal);
        Assert.Equal(
            """
            MACHINE   TYPE        ADDRESS       ZONE            $/H
            lb        t3.small    10.240.0.5    eu-central-1a   0.0208
            c0        m7i.large   10.240.0.10   eu-central-1a   0.1008
            c1        m7i.large   10.240.0.11   eu-central-1a   0.1008
            c2        m7i.large   10.240.0.12   eu-central-1a   0.1008
            w0        m7i.large   10.240.0.20   eu-central-1a   0.1008
            w1        m7i.large   10.240.0.21   eu-central-1a   0.1008
            security group daytwo-prod
              allow everything from each other, 10.200.0.0/16
              allow port 22 from 10.0.0.0/8
              allow port 6443 from 10.0.0.0/8
            6 instances to create, for $0.5248 per hour. Prices are those of us-east-1 on 2026-01-19, without disks and traffic
            What is done on the machines can be planned once they exist

            """,
            ran.Output);
        Assert.Empty(_model.Instances);
    }

    [Fact]
    public async Task Plan_for_programs_has_the_fields_of_other_plans()
    {
        var ran = await DaytwoProgram.Run("cluster", "plan", "-f", SpecFile, "-o", "json");

        using var plan = JsonDocument.Parse(ran.Output);
        Assert.Equal(6, plan.RootElement.GetArrayLength());
        Assert.Equal(("lb", 0), (plan.RootElement[0].GetProperty("host").GetString(), plan.RootElement[0].GetProperty("changes").GetArrayLength()));
        var instance = plan.RootElement[0].GetProperty("instance");
        Assert.Equal(("t3.small", 0.0208m), (instance.GetProperty("type").GetString(), instance.GetProperty("pricePerHour").GetDecimal()));
        Assert.False(instance.TryGetProperty("id", out _));
    }

    [Fact]
    public async Task Destroy_says_what_would_end_and_ends_nothing_unless_asked()
    {
        Assert.Equal(
            new Ran(ExitCode.Success, "eu-central-1 has nothing of 'prod'\n", ""), await DaytwoProgram.Run("cluster", "destroy", "-f", SpecFile));
        var spec = SpecReader.Read(SpecSample.Ec2Text, "the sample");
        await new InstanceCreation(spec, _model, _model.Network, TimeProvider.System, (_, _) => { }).Run(default);

        var ran = await DaytwoProgram.Run("cluster", "destroy", "-f", SpecFile);

        Assert.Equal((ExitCode.Success, ""), (ran.Code, ran.Error));
        Assert.Contains($"w1        m7i.large   10.240.0.21   eu-central-1a   0.1008   {_model.Instances[5].Id}\n", ran.Output, StringComparison.Ordinal);
        Assert.Contains("6 instances, for $0.5248 per hour.", ran.Output, StringComparison.Ordinal);
        Assert.EndsWith("Add --yes to do it\n", ran.Output, StringComparison.Ordinal);
        Assert.All(_model.Instances, instance => Assert.True(instance.State < Daytwo.Cloud.InstanceState.Stopping));
    }

    [Fact]
    public async Task Right_to_terminate_is_asked_for_without_terminating()
    {
        var spec = SpecReader.Read(await File.ReadAllTextAsync(SpecFile), SpecFile);
        await new InstanceCreation(spec, _model, _model.Network, TimeProvider.System, (_, _) => { }).Run(default);
        using var ec2 = Ec2Machines.Of(DaytwoProgram.Surroundings(TextWriter.Null, TextWriter.Null), spec)!;
        _faults.Add("TerminateInstances", null, new Fault.Refused("UnauthorizedOperation", "read only", HttpStatusCode.Forbidden));

        await ec2.CheckEnd("w1", default);
        var refusal = await Assert.ThrowsAsync<Daytwo.Cloud.CloudException>(() => ec2.CheckEnd("w1", default));

        Assert.Contains($"terminate {_model.Instances[5].Id}", refusal.Message, StringComparison.Ordinal);
        Assert.All(_model.Instances, instance => Assert.True(instance.State < Daytwo.Cloud.InstanceState.Stopping));
    }

    [Fact]
    public async Task Sample_for_ec2_is_printed() =>
        Assert.Equal(new Ran(ExitCode.Success, SpecSchema.EditorComment + SpecSample.Ec2Text, ""), await DaytwoProgram.Run("cluster", "init", "--ec2"));
}
