using Amazon.EC2.Model;

namespace Daytwo.Cloud.Ec2;

/// <summary>The rules of security groups as EC2 describes them.</summary>
internal static class FirewallRules
{
    private const string Everything = "-1";
    private const string Tcp = "tcp";

    public static IpPermission Write(string group, FirewallRule rule)
    {
        var permission = new IpPermission { IpProtocol = rule.Port is null ? Everything : Tcp };
        if (rule.Port is { } port)
        {
            (permission.FromPort, permission.ToPort) = (port, port);
        }

        if (rule.Source is { } source)
        {
            permission.Ipv4Ranges = [new IpRange { CidrIp = source, Description = rule.Purpose }];
        }
        else
        {
            permission.UserIdGroupPairs = [new UserIdGroupPair { GroupId = group, Description = rule.Purpose }];
        }

        return permission;
    }

    /// <summary>EC2 joins what differs in its source only.</summary>
    public static IEnumerable<FirewallRule> Read(string group, IpPermission permission)
    {
        var isOnePort = permission.IpProtocol == Tcp && permission.FromPort == permission.ToPort;
        if (permission.IpProtocol != Everything && !isOnePort)
        {
            return [];
        }

        var port = isOnePort ? permission.FromPort : null;
        return
        [
            .. (permission.Ipv4Ranges ?? []).Select(range => new FirewallRule(port, range.CidrIp, range.Description ?? "")),
            .. (permission.UserIdGroupPairs ?? []).Where(pair => pair.GroupId == group)
                .Select(pair => new FirewallRule(port, null, pair.Description ?? "")),
        ];
    }
}
