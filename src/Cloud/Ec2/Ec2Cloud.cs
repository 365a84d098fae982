using System.Collections.Concurrent;
using System.Globalization;
using System.Net;
using System.Text;
using Amazon.EC2;
using Amazon.EC2.Model;
using Daytwo.Cloud.Aws;
using Daytwo.Cloud.Prices;

namespace Daytwo.Cloud.Ec2;

/// <summary>Amazon EC2.</summary>
/// <remarks>Each request is sent once. Callers know when to repeat one: <see cref="CloudException.IsTransient"/>.</remarks>
public sealed class Ec2Cloud : ICloud, IDisposable
{
    private const int MaxUserData = 16 * 1024;

    /// <summary>The most that EC2 returns at once.</summary>
    private const int PageSize = 1000;

    private readonly AwsClient<AmazonEC2Client> _ec2;
    private readonly ConcurrentDictionary<string, string> _rootDevices = new();
    private readonly AwsSettings _settings;
    private readonly PriceService _prices;

    /// <exception cref="CloudException">The certificates to trust cannot be read.</exception>
    public Ec2Cloud(AwsSettings settings)
    {
        var config = new AmazonEC2Config();
        _ec2 = new AwsClient<AmazonEC2Client>(settings, config, credentials => new AmazonEC2Client(credentials, config));
        Network = new Ec2Network(_ec2);
        Routes = new Ec2Routes(_ec2);
        _settings = settings;
        _prices = new PriceService(settings, TimeProvider.System);
    }

    /// <summary>What instances need around them.</summary>
    public ICloudNetwork Network { get; }

    public ICloudRoutes Routes { get; }

    public async Task<LaunchResult> Launch(InstanceLaunch launch, CancellationToken ct)
    {
        var request = Ec2Requests.Launch(launch);
        if (Encoding.UTF8.GetByteCount(launch.UserData) is > MaxUserData and var length)
        {
            throw AwsRefusals.Describe(
                request,
                "InvalidParameterValue",
                $"the user data has {length} bytes, and {MaxUserData} are allowed: let it download what it needs",
                HttpStatusCode.BadRequest);
        }

        try
        {
            var device = launch.RootVolume is null ? null : await RootDevice(launch.ImageId, ct);
            var response = await _ec2.Send(request, client => client.RunInstancesAsync(RunInstances.Of(launch, device), ct), ct);
            return new LaunchResult.Launched(Instances.Read(response.Reservation.Instances[0]));
        }
        catch (CloudException refusal) when (refusal.Code == LaunchRefusals.OtherValues)
        {
            var query = new DescribeInstancesRequest { Filters = [Filters.Of("client-token", [launch.Token])] };
            var found = await _ec2.Send(Ec2Requests.List, client => client.DescribeInstancesAsync(query, ct), ct);
            if (LaunchRefusals.Started(Read(found)) is { } started)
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

    public async Task<IReadOnlyList<Instance>> List(string tag, string value, CancellationToken ct)
    {
        var found = new List<Instance>();
        var page = new DescribeInstancesRequest { MaxResults = PageSize, Filters = [Filters.Tag(tag, value)] };
        do
        {
            var response = await _ec2.Send(Ec2Requests.List, client => client.DescribeInstancesAsync(page, ct), ct);
            found.AddRange(Read(response));
            page.NextToken = response.NextToken;
        }
        while (!string.IsNullOrEmpty(page.NextToken));

        return found;
    }

    public async Task<Instance?> Find(string id, CancellationToken ct)
    {
        try
        {
            var query = new DescribeInstancesRequest { InstanceIds = [id] };
            var response = await _ec2.Send(Ec2Requests.Find(id), client => client.DescribeInstancesAsync(query, ct), ct);
            return Read(response) is [var found, ..] ? found : null;
        }
        catch (CloudException e) when (e.Code == "InvalidInstanceID.NotFound")
        {
            return null;
        }
    }

    public Task AllowForwarding(string id, CancellationToken ct)
    {
        var change = new ModifyInstanceAttributeRequest { InstanceId = id, SourceDestCheck = false };
        return _ec2.Send(Ec2Requests.Forwarding(id), client => client.ModifyInstanceAttributeAsync(change, ct), ct);
    }

    public Task Terminate(string id, CancellationToken ct)
    {
        var end = new TerminateInstancesRequest { InstanceIds = [id] };
        return _ec2.Send(Ec2Requests.Terminate(id), client => client.TerminateInstancesAsync(end, ct), ct);
    }

    public Task TerminateAtOnce(string id, CancellationToken ct)
    {
        var end = new TerminateInstancesRequest { InstanceIds = [id], SkipOsShutdown = true };
        return _ec2.Send(Ec2Requests.Terminate(id), client => client.TerminateInstancesAsync(end, ct), ct);
    }

    public Task Reboot(string id, CancellationToken ct)
    {
        var reboot = new RebootInstancesRequest { InstanceIds = [id] };
        return _ec2.Send(Ec2Requests.Reboot(id), client => client.RebootInstancesAsync(reboot, ct), ct);
    }

    /// <summary>Asks whether <see cref="Terminate"/> would be allowed, and changes nothing.</summary>
    /// <exception cref="CloudException">It would not.</exception>
    public async Task CheckTerminate(string id, CancellationToken ct)
    {
        var question = new TerminateInstancesRequest { InstanceIds = [id], DryRun = true };
        try
        {
            await _ec2.Send(Ec2Requests.Terminate(id), client => client.TerminateInstancesAsync(question, ct), ct);
        }
        catch (CloudException e) when (e.Code == "DryRunOperation")
        {
            // The answer of EC2 is this error when it would have done it.
        }
    }

    public async Task<string?> ConsoleOutput(string id, CancellationToken ct)
    {
        Task<GetConsoleOutputResponse> Get(bool latest) => _ec2.Send(
            Ec2Requests.Console(id),
            client => client.GetConsoleOutputAsync(new GetConsoleOutputRequest { InstanceId = id, Latest = latest }, ct),
            ct);

        GetConsoleOutputResponse response;
        try
        {
            response = await Get(latest: true);
        }
        catch (CloudException e) when (e.Code == "UnsupportedOperation")
        {
            // Instances from before the Nitro system have only what EC2 kept after the last start or stop.
            response = await Get(latest: false);
        }

        return string.IsNullOrEmpty(response.Output) ? null : Encoding.UTF8.GetString(Convert.FromBase64String(response.Output));
    }

    public async Task<IReadOnlyList<Subnet>> Subnets(IReadOnlyList<string> ids, CancellationToken ct)
    {
        if (ids.Count == 0)
        {
            // EC2 would describe all there are.
            return [];
        }

        var query = new DescribeSubnetsRequest { SubnetIds = [.. ids] };
        var response = await _ec2.Send(Ec2Requests.Subnets(ids), client => client.DescribeSubnetsAsync(query, ct), ct);
        return
        [
            .. response.Subnets.Select(s => new Subnet(s.SubnetId, s.AvailabilityZone, s.AvailableIpAddressCount ?? 0)
            {
                NetworkId = s.VpcId,
                Range = IPNetwork.TryParse(s.CidrBlock, out var range) ? range : null,
            }),
        ];
    }

    /// <returns>Null without a region in the settings.</returns>
    public async Task<IReadOnlyDictionary<string, decimal>?> Prices(CancellationToken ct) =>
        _settings.Region is { } region ? await _prices.Read(region, ct) : null;

    public async Task<IReadOnlyDictionary<(string Type, string Zone), decimal>?> SpotPrices(CancellationToken ct)
    {
        var prices = new Dictionary<(string Type, string Zone), decimal>();
        // A history that begins now has the present price of each type in each zone.
        var page = new DescribeSpotPriceHistoryRequest
        {
            StartTime = TimeProvider.System.GetUtcNow().UtcDateTime,
            ProductDescriptions = ["Linux/UNIX"],
            MaxResults = PageSize,
        };
        do
        {
            var response = await _ec2.Send(Ec2Requests.SpotPrices, client => client.DescribeSpotPriceHistoryAsync(page, ct), ct);
            foreach (var price in response.SpotPriceHistory ?? [])
            {
                prices[(price.InstanceType.Value, price.AvailabilityZone)] = decimal.Parse(price.Price, CultureInfo.InvariantCulture);
            }

            page.NextToken = response.NextToken;
        }
        while (!string.IsNullOrEmpty(page.NextToken));

        return prices;
    }

    public void Dispose()
    {
        _ec2.Dispose();
        _prices.Dispose();
    }

    private static IReadOnlyList<Instance> Read(DescribeInstancesResponse response) =>
        [.. (response.Reservations ?? []).SelectMany(r => r.Instances ?? []).Select(Instances.Read)];

    /// <summary>What the image calls its first disk. An image never changes.</summary>
    private async Task<string> RootDevice(string image, CancellationToken ct)
    {
        if (_rootDevices.TryGetValue(image, out var known))
        {
            return known;
        }

        var query = new DescribeImagesRequest { ImageIds = [image] };
        var response = await _ec2.Send(Ec2Requests.Image(image), client => client.DescribeImagesAsync(query, ct), ct);
        return response.Images is [{ RootDeviceName: { } device }, ..]
            ? _rootDevices[image] = device
            : throw AwsRefusals.Describe(
                Ec2Requests.Image(image),
                "InvalidAMIID.NotFound",
                "it was deregistered, or this account may not use it",
                HttpStatusCode.BadRequest);
    }
}
