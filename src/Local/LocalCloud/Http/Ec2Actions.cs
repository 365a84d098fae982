using System.Globalization;
using System.Text;
using System.Xml.Linq;
using Daytwo.Cloud;
using Daytwo.Cloud.Catalog;
using Daytwo.LocalCloud.Model;
using Microsoft.AspNetCore.Http.Features;

namespace Daytwo.LocalCloud.Http;

/// <summary>The actions of EC2's Query API that Daytwo uses.</summary>
internal sealed class Ec2Actions(Ec2Model model) : IService
{
    /// <summary>The most that EC2 returns at once.</summary>
    private const int PageSize = 1000;

    private readonly NetworkActions _network = new(model);

    public string ContentType => "text/xml;charset=UTF-8";

    public async Task<string> Answer(IHttpRequestFeature request, string id, CancellationToken ct)
    {
        var form = await QueryForm.Read(request.Body, ct);
        var action = form["Action"] ?? "";
        RequestModel.Check(action, form.Parameters);
        return Ec2Xml.Answer(action, id, Do(action, form)).ToString(SaveOptions.DisableFormatting);
    }

    public string Error(Refusal refusal, string id) => Ec2Xml.Error(id, refusal).ToString(SaveOptions.DisableFormatting);

    /// <returns>What the answer contains; nulls are left out.</returns>
    private XElement?[] Do(string action, QueryForm form) => action switch
    {
        "RunInstances" when form["DryRun"] == "true" => Nothing(() => model.Ask(action, account => account.CheckLaunch(Launch(form)))),
        "RunInstances" => Reservation(model.Ask(action, account => account.Run(Launch(form)))),
        "DescribeInstances" => Describe(form),
        "TerminateInstances" when form["DryRun"] == "true" =>
            Nothing(() => model.Ask(action, account => account.CheckTerminate(form.Values("InstanceId")))),
        "TerminateInstances" =>
        [
            new("instancesSet", model.Ask(action, account => form.Values("InstanceId").Select(account.Terminate).ToList()).Select(Ended)),
        ],
        "RebootInstances" => Nothing(() => model.Ask(action, account => form.Values("InstanceId").Select(account.Reboot).ToList())),
        "ModifyInstanceAttribute" => Modify(form),
        "GetConsoleOutput" => Console(form),
        "DescribeSubnets" =>
        [
            new("subnetSet", model.Ask(action, account => account.Subnets(form.Values("SubnetId"))).Select(Subnet)),
        ],
        "DescribeSpotPriceHistory" => [new("spotPriceHistorySet", model.Ask(action, SpotPrices))],
        _ => _network.Do(action, form) ?? throw new Refusal("InvalidAction", $"The action {action} is not valid for this web service."),
    };

    private static InstanceLaunch Launch(QueryForm form) => new()
    {
        Token = form["ClientToken"] ?? "",
        Type = form["InstanceType"] ?? "",
        SubnetId = form["SubnetId"] ?? "",
        PrivateAddress = form["PrivateIpAddress"],
        KeyPair = form["KeyName"],
        ImageId = form["ImageId"] ?? "",
        Capacity = form["InstanceMarketOptions.MarketType"] == "spot" ? Capacity.Spot : Capacity.OnDemand,
        UserData = form["UserData"] is { } data ? Encoding.UTF8.GetString(Convert.FromBase64String(data)) : "",
        SecurityGroupIds = form.Values("SecurityGroupId"),
        InstanceProfile = form["IamInstanceProfile.Name"],
        RootVolume = form["BlockDeviceMapping.1.Ebs.VolumeSize"] is { } size
            ? new RootVolume(int.Parse(size, CultureInfo.InvariantCulture), form["BlockDeviceMapping.1.Ebs.VolumeType"] ?? "gp2")
            : null,
        Tags = InstanceTags(form),
    };

    /// <summary>As in accounts whose default is to show tags in the metadata service, where each key is a part of a path.</summary>
    private static Dictionary<string, string> InstanceTags(QueryForm form)
    {
        var tags = form.Tags("instance");
        return form["MetadataOptions.InstanceMetadataTags"] != "disabled" && tags.Keys.FirstOrDefault(key => key.Contains('/', StringComparison.Ordinal)) is { } path
            ? throw new Refusal("InvalidParameterValue", $"'{path}' is not a valid tag key.")
            : tags;
    }

    private static XElement[] Reservation(Instance instance) =>
    [
        new("reservationId", "r" + instance.Id[1..]),
        new("groupSet"),
        new("instancesSet", Ec2Xml.Of(instance)),
    ];

    private static XElement Ended(Instance instance) => Item(new("instanceId", instance.Id), Ec2Xml.State("currentState", instance.State));

    private static XElement Subnet(Subnet subnet) => Item(
        new("subnetId", subnet.Id),
        new("availabilityZone", subnet.Zone),
        new("availableIpAddressCount", subnet.FreeAddresses),
        new("vpcId", subnet.NetworkId),
        new("cidrBlock", subnet.Range));

    private static List<XElement> SpotPrices(Account account) =>
    [
        .. from type in InstanceCatalog.Types.Keys
           from zone in account.Zones
           let price = InstanceCatalog.EstimateSpotPrice(type, "us-east-1")
           where price is not null
           select Item(new("instanceType", type), new("availabilityZone", zone), new("spotPrice", price)),
    ];

    private static XElement?[] Nothing(Action request)
    {
        request();
        return [];
    }

    private static XElement Item(params XElement[] content) => new("item", content);

    /// <summary>Those with certain ids, of a token, or with a tag of a certain value: the only filters that are known here.</summary>
    private XElement?[] Describe(QueryForm form)
    {
        const string action = "DescribeInstances";
        if (form.Values("InstanceId") is { Count: > 0 } ids)
        {
            return [new("reservationSet", model.Ask(action, account => account.Describe(ids)).Select(instance => Item(Reservation(instance))))];
        }

        if (form.Filter("client-token") is [var token])
        {
            return [new("reservationSet", model.Ask(action, account => account.OfToken(token)).Select(instance => Item(Reservation(instance))))];
        }

        var (name, value) = (form["Filter.1.Name"], form.Literals("Filter.1.Value") is [var first, ..] ? first : "");
        if (name?.StartsWith("tag:", StringComparison.Ordinal) != true || form["Filter.2.Name"] is not null)
        {
            throw new Refusal("InvalidParameterValue", $"The filter '{name}' is invalid");
        }

        var size = int.TryParse(form["MaxResults"], CultureInfo.InvariantCulture, out var asked) ? Math.Min(asked, PageSize) : PageSize;
        var rest = model.Ask(action, account => account.List(name["tag:".Length..], value, form["NextToken"]));
        var page = rest.Take(size).ToList();
        return
        [
            new("reservationSet", page.Select(instance => Item(Reservation(instance)))),
            rest.Count > page.Count ? new("nextToken", page[^1].Id) : null,
        ];
    }

    private XElement?[] Modify(QueryForm form)
    {
        if (form["SourceDestCheck.Value"] != "false")
        {
            throw new Refusal("InvalidParameterCombination", "No attributes specified.");
        }

        model.Ask("ModifyInstanceAttribute", account => account.AllowForwarding(form["InstanceId"] ?? ""));
        return [new("return", true)];
    }

    private XElement?[] Console(QueryForm form)
    {
        var id = form["InstanceId"] ?? "";
        var text = model.Ask("GetConsoleOutput", account => account.Console(id));
        return
        [
            new("instanceId", id),
            text is null ? null : new("output", Convert.ToBase64String(Encoding.UTF8.GetBytes(text))),
        ];
    }
}
