using Daytwo.Cloud.Aws;

namespace Daytwo.Cloud.Ec2;

/// <summary>The requests to EC2.</summary>
public static class Ec2Requests
{
    public static AwsRequest List { get; } = Of("DescribeInstances", "list instances");

    public static AwsRequest Find(string id) => Of("DescribeInstances", $"describe {id}");

    public static AwsRequest Launch(InstanceLaunch launch) => Of("RunInstances", $"start {launch.Type} in {launch.SubnetId}") with
    {
        Rights = launch.InstanceProfile is { } profile
            ? $"ec2:RunInstances, ec2:CreateTags, and iam:PassRole for the role of {profile}"
            : "ec2:RunInstances and ec2:CreateTags",
    };

    public static AwsRequest Image(string id) => Of("DescribeImages", $"describe {id}");

    public static AwsRequest Forwarding(string id) => Of("ModifyInstanceAttribute", $"let {id} forward packets");

    public static AwsRequest Terminate(string id) => Of("TerminateInstances", $"terminate {id}");

    public static AwsRequest Reboot(string id) => Of("RebootInstances", $"reboot {id}");

    public static AwsRequest Console(string id) => Of("GetConsoleOutput", $"return the console output of {id}");

    public static AwsRequest Subnets(IReadOnlyList<string> ids) => Of("DescribeSubnets", $"describe {string.Join(", ", ids)}");

    public static AwsRequest SpotPrices { get; } = Of("DescribeSpotPriceHistory", "list its spot prices");

    public static AwsRequest CheckLaunch(InstanceLaunch launch) => Launch(launch) with { What = $"agree to start {launch.Type} in {launch.SubnetId}" };

    public static AwsRequest Addresses(string subnet) => Of("DescribeNetworkInterfaces", $"say which addresses of {subnet} are taken");

    public static AwsRequest Types(string zone) => Of("DescribeInstanceTypeOfferings", $"list the instance types in {zone}");

    public static AwsRequest Groups { get; } = Of("DescribeSecurityGroups", "list security groups");

    public static AwsRequest CreateGroup(string name) => Of("CreateSecurityGroup", $"create the security group {name}") with
    {
        Rights = "ec2:CreateSecurityGroup and ec2:CreateTags",
    };

    public static AwsRequest Allow(string group) => Of("AuthorizeSecurityGroupIngress", $"add rules to {group}");

    public static AwsRequest Forbid(string group) => Of("RevokeSecurityGroupIngress", $"remove rules from {group}");

    public static AwsRequest Tag(string id) => Of("CreateTags", $"tag {id}");

    public static AwsRequest DeleteGroup(string id) => Of("DeleteSecurityGroup", $"delete {id}");

    public static AwsRequest Routes { get; } = Of("DescribeRouteTables", "describe route tables");

    public static AwsRequest AddRoute(CloudRoute route) => Of("CreateRoute", $"add a route for {route.Range} to {route.Table}");

    public static AwsRequest RemoveRoute(CloudRoute route) => Of("DeleteRoute", $"remove the route for {route.Range} from {route.Table}");

    private static AwsRequest Of(string action, string what) => new("EC2", action, what);
}
