using System.Net;
using Amazon.EC2;
using Amazon.EC2.Model;
using Daytwo.Cloud.Aws;

namespace Daytwo.Cloud.Ec2;

/// <summary>The route tables of Amazon VPC.</summary>
internal sealed class Ec2Routes(AwsClient<AmazonEC2Client> ec2) : ICloudRoutes
{
    public Task<IReadOnlyList<CloudRoute>> InTables(IReadOnlyList<string> tables, CancellationToken ct) =>
        Describe(new DescribeRouteTablesRequest { RouteTableIds = [.. tables] }, ct);

    public async Task<IReadOnlyList<CloudRoute>> ToInstance(string instanceId, CancellationToken ct)
    {
        var routes = await Describe(new DescribeRouteTablesRequest { Filters = [Filters.Of("route.instance-id", [instanceId])] }, ct);
        return [.. routes.Where(route => route.InstanceId == instanceId)];
    }

    public async Task<IReadOnlyDictionary<string, string>> InstancesAt(
        string networkId, IReadOnlyCollection<string> addresses, CancellationToken ct) =>
        (await new Ec2Network(ec2).Occupants("vpc-id", networkId, addresses, ct))
            .Where(occupant => occupant.Value.StartsWith("i-", StringComparison.Ordinal))
            .ToDictionary();

    public Task Add(CloudRoute route, CancellationToken ct)
    {
        var order = new CreateRouteRequest
        {
            RouteTableId = route.Table,
            DestinationCidrBlock = route.Range.ToString(),
            InstanceId = route.InstanceId,
        };
        return ec2.Send(Ec2Requests.AddRoute(route), client => client.CreateRouteAsync(order, ct), ct);
    }

    public async Task Remove(CloudRoute route, CancellationToken ct)
    {
        var order = new DeleteRouteRequest { RouteTableId = route.Table, DestinationCidrBlock = route.Range.ToString() };
        try
        {
            await ec2.Send(Ec2Requests.RemoveRoute(route), client => client.DeleteRouteAsync(order, ct), ct);
        }
        catch (CloudException e) when (e.Code == "InvalidRoute.NotFound")
        {
            // It is gone.
        }
    }

    private async Task<IReadOnlyList<CloudRoute>> Describe(DescribeRouteTablesRequest query, CancellationToken ct)
    {
        var response = await ec2.Send(Ec2Requests.Routes, client => client.DescribeRouteTablesAsync(query, ct), ct);
        return
        [
            .. from table in response.RouteTables ?? []
               from route in table.Routes ?? []
               where route.DestinationCidrBlock is not null
               select new CloudRoute(table.RouteTableId, IPNetwork.Parse(route.DestinationCidrBlock), route.InstanceId)
               {
                   IsBlackhole = route.State == RouteState.Blackhole,
               },
        ];
    }
}
