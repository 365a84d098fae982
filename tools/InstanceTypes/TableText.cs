using System.Globalization;
using System.Text;
using System.Text.RegularExpressions;

namespace Daytwo.InstanceTypes;

/// <summary>The table of <c>src/Cloud/Catalog</c>, made from Go sources that others generate from AWS's data.</summary>
internal static partial class TableText
{
    private const string Header =
        """
        # EC2's instance types: name, processors, MiB of memory, architecture, GPUs, dollars per hour on demand in us-east-1 (- if unknown).
        # Written by tools/InstanceTypes from public data, both under the Apache License 2.0:
        # prices: https://github.com/aws/karpenter-provider-aws pkg/providers/pricing/zz_generated.pricing_aws.go
        # types: https://github.com/kubernetes/autoscaler cluster-autoscaler/cloudprovider/aws/ec2_instance_types.go

        """;

    /// <param name="prices">The text of <c>zz_generated.pricing_aws.go</c>.</param>
    /// <param name="types">The text of <c>ec2_instance_types.go</c>.</param>
    /// <exception cref="FormatException">They are something else.</exception>
    public static string Of(string prices, string types)
    {
        var (date, all) = (Date().Match(prices), Type().Matches(types));
        if (!date.Success || all.Count == 0)
        {
            throw new FormatException(
                date.Success
                    ? "The second file has no instance types. Give ec2_instance_types.go."
                    : "The first file does not say 'generated at … for us-east-1'. Give zz_generated.pricing_aws.go.");
        }

        var ofType = Price().Matches(prices).ToDictionary(
            m => m.Groups["type"].Value,
            m => decimal.Parse(m.Groups["price"].Value, CultureInfo.InvariantCulture).ToString("0.######", CultureInfo.InvariantCulture));
        var text = new StringBuilder(Header).Append("# date: ").Append(date.Groups["date"].Value).Append('\n');
        foreach (var type in all.Select(m => m.Groups).OrderBy(g => g["type"].Value, StringComparer.Ordinal))
        {
            var price = ofType.GetValueOrDefault(type["type"].Value, "-");
            text.Append(
                CultureInfo.InvariantCulture,
                $"{type["type"]} {type["cpus"]} {type["memory"]} {type["architecture"]} {type["gpus"]} {price}\n");
        }

        return text.ToString();
    }

    [GeneratedRegex(@"generated at (?<date>\d{4}-\d\d-\d\d)T\S+ for us-east-1")]
    private static partial Regex Date();

    [GeneratedRegex(@"""(?<type>[\w-]+\.[\w-]+)"": (?<price>\d+\.\d+)")]
    private static partial Regex Price();

    /// <summary>Types have a size, such as <c>m7i.large</c>; entries without one describe whole hosts.</summary>
    [GeneratedRegex(
        """
        InstanceType:\s+"(?<type>[\w-]+\.[\w-]+)",\s+VCPU:\s+(?<cpus>\d+),\s+MemoryMb:\s+(?<memory>\d+),\s+GPU:\s+(?<gpus>\d+),\s+Architecture:\s+"(?<architecture>\w+)"
        """)]
    private static partial Regex Type();
}
