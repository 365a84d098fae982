using Amazon.EC2.Model;

namespace Daytwo.Cloud.Ec2;

/// <summary>Filters that take values as they are: EC2 itself has <c>*</c> and <c>?</c> stand for any characters.</summary>
internal static class Filters
{
    public static Filter Tag(string tag, string value) => Of($"tag:{tag}", [value]);

    public static Filter Of(string name, IEnumerable<string> values) => new(name, [.. values.Select(Literal)]);

    private static string Literal(string value) =>
        value.Replace(@"\", @"\\", StringComparison.Ordinal)
            .Replace("*", @"\*", StringComparison.Ordinal)
            .Replace("?", @"\?", StringComparison.Ordinal);
}
