using Daytwo.Cloud;
using Daytwo.Cloud.Aws;
using Daytwo.Cloud.Ec2;
using Daytwo.LocalCloud.Faults;
using Daytwo.LocalCloud.Model;

namespace Daytwo.LocalCloud;

/// <summary>
/// An EC2 in memory: tokens that start one instance only, instances that are not found at first, limits, interruptions, and answers that
/// are lost. Fails the way <see cref="Ec2Cloud"/> does. The same requests at the same times, with the same faults, give the same results.
/// </summary>
internal sealed class Ec2Model : ICloud
{
    private readonly Lock _gate = new();
    private readonly IFaults _faults;
    private readonly Account _account;

    /// <param name="faults">What goes wrong; null for nothing.</param>
    public Ec2Model(IReadOnlyList<LocalSubnet> subnets, TimeProvider time, IFaults? faults = null)
    {
        _faults = faults ?? new ScriptedFaults();
        _account = new Account(subnets, _faults, time);
        var network = new ModelNetwork(this);
        (Network, Routes) = (network, network);
    }

    /// <summary>What its instances need around them: one VPC, all images and the instance types of the catalog.</summary>
    public ICloudNetwork Network { get; }

    public ICloudRoutes Routes { get; }

    /// <summary>All security groups that were created here.</summary>
    public IReadOnlyList<SecurityGroup> Groups => Do(account => account.Groups.All());

    /// <summary>All instances there are, whether requests find them or not, and those that ended within the last hour.</summary>
    public IReadOnlyList<Instance> Instances => Do(account => account.All());

    /// <summary>From now on, there are at most so many instances of the offering at once.</summary>
    public void Limit(Offering offering, int count) => Do(account => account.Limits[offering] = count);

    /// <summary>From now on, the quota of the standard families allows so many virtual processors that are paid for in this way.</summary>
    public void Limit(Capacity capacity, int count) => Do(account => account.Quotas[("Standard", capacity)] = count);

    /// <summary>From now on, a route table takes so many routes.</summary>
    public void LimitRoutes(int count) => Do(account => account.Routes.Limit = count);

    /// <summary>From now on, an image is for another architecture than amd64, or deregistered when it is null.</summary>
    public void SetImage(string id, string? architecture) => Do(account => account.Images[id] = architecture);

    /// <summary>The account has never had a spot instance, and its credentials may not prepare it for one.</summary>
    public void ForbidSpot() => Do(account => account.HasSpotRole = false);

    /// <summary>The account gets the role that spot instances need.</summary>
    public void AllowSpot() => Do(account => account.HasSpotRole = true);

    /// <summary>From now on a zone fails; null ends it.</summary>
    public void FailZone(string? zone) => Do(account => account.FailedZone = zone);

    /// <summary>Announces to a spot instance that it ends in two minutes.</summary>
    public void Interrupt(string id) => Do(account => account.Interrupt(id));

    /// <summary>Adds to what the instance wrote to its console.</summary>
    public void WriteConsole(string id, string text) => Do(account => account.WriteConsole(id, text));

    /// <summary>Whether the instance may pass on packets of others.</summary>
    public bool Forwards(string id) => Do(account => account.Forwards(id));

    /// <summary>How often the instance was asked to reboot while it ran.</summary>
    public int Reboots(string id) => Do(account => account.Reboots(id));

    public async Task<LaunchResult> Launch(InstanceLaunch launch, CancellationToken ct)
    {
        try
        {
            return new LaunchResult.Launched(await Answer(Ec2Requests.Launch(launch), account => account.Run(launch), ct));
        }
        catch (CloudException refusal) when (refusal.Code == LaunchRefusals.OtherValues)
        {
            if (LaunchRefusals.Started(await Answer(Ec2Requests.List, account => account.OfToken(launch.Token), ct)) is { } started)
            {
                return started;
            }

            throw;
        }
        catch (CloudException e) when (LaunchRefusals.Result(e) is { } result)
        {
            return result;
        }
    }

    public Task<IReadOnlyList<Instance>> List(string tag, string value, CancellationToken ct) =>
        Answer(Ec2Requests.List, account => account.List(tag, value), ct);

    public async Task<Instance?> Find(string id, CancellationToken ct)
    {
        try
        {
            return (await Answer(Ec2Requests.Find(id), account => account.Describe([id]), ct))[0];
        }
        catch (CloudException e) when (e.Code == "InvalidInstanceID.NotFound")
        {
            return null;
        }
    }

    public Task AllowForwarding(string id, CancellationToken ct) =>
        Answer(Ec2Requests.Forwarding(id), account => account.AllowForwarding(id), ct);

    public Task Terminate(string id, CancellationToken ct) => Answer(Ec2Requests.Terminate(id), account => account.Terminate(id), ct);

    public Task TerminateAtOnce(string id, CancellationToken ct) => Terminate(id, ct);

    public Task Reboot(string id, CancellationToken ct) => Answer(Ec2Requests.Reboot(id), account => account.Reboot(id), ct);

    public Task<IReadOnlyDictionary<string, decimal>?> Prices(CancellationToken ct) =>
        Task.FromResult<IReadOnlyDictionary<string, decimal>?>(null);

    public Task<IReadOnlyDictionary<(string Type, string Zone), decimal>?> SpotPrices(CancellationToken ct) =>
        Task.FromResult<IReadOnlyDictionary<(string Type, string Zone), decimal>?>(null);

    public Task<string?> ConsoleOutput(string id, CancellationToken ct) =>
        Answer(Ec2Requests.Console(id), account => account.Console(id), ct);

    public Task<IReadOnlyList<Subnet>> Subnets(IReadOnlyList<string> ids, CancellationToken ct) =>
        Answer(Ec2Requests.Subnets(ids), account => account.Subnets(ids), ct);

    internal void Ask(string action, Action<Account> request) => Ask(
        action,
        account =>
        {
            request(account);
            return true;
        });

    /// <summary>One request, to which a fault may happen.</summary>
    /// <param name="action">As EC2 names it: <c>RunInstances</c>.</param>
    /// <exception cref="Refusal">EC2 answers with an error.</exception>
    /// <exception cref="NoAnswer">EC2 does not answer.</exception>
    internal T Ask<T>(string action, Func<Account, T> request)
    {
        lock (_gate)
        {
            var fault = _faults.Next(action);
            if (fault is Fault.Refused refused)
            {
                throw new Refusal(refused.Code, refused.Message, refused.Status);
            }

            if (fault is Fault.Lost { TakesEffect: false })
            {
                throw new NoAnswer();
            }

            var answer = request(_account);
            return fault is null ? answer : throw new NoAnswer();
        }
    }

    /// <summary>The same, with errors as <see cref="Ec2Cloud"/> has them.</summary>
    internal Task<T> Answer<T>(AwsRequest request, Func<Account, T> ask, CancellationToken ct)
    {
        if (ct.IsCancellationRequested)
        {
            return Task.FromCanceled<T>(ct);
        }

        try
        {
            return Task.FromResult(Ask(request.Action, ask));
        }
        catch (Refusal e)
        {
            return Task.FromException<T>(AwsRefusals.Describe(request, e.Code, e.Message, e.Status));
        }
        catch (NoAnswer e)
        {
            return Task.FromException<T>(AwsFailures.Describe(new TimeoutException(e.Message), request));
        }
    }

    /// <summary>Ends an instance that could not start.</summary>
    internal void Fail(string id, string why) => Do(account => account.Fail(id, why));

    /// <summary>From now on, what happens to instances is kept for a reader.</summary>
    internal void Listen() => Do(account => account.Events ??= new EventQueue());

    internal string UserData(string id) => Do(account => account.UserData(id));

    private void Do(Action<Account> change)
    {
        lock (_gate)
        {
            change(_account);
        }
    }

    private T Do<T>(Func<Account, T> change)
    {
        lock (_gate)
        {
            return change(_account);
        }
    }
}
