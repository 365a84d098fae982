using System.Globalization;

namespace Daytwo.Cloud.Placement.Reasons;

/// <summary>Amounts as people write them: <c>1.5 cpu</c>, <c>64Gi memory</c>.</summary>
internal static class AmountText
{
    private static readonly (string Unit, double Bytes)[] Units = [("Ti", 1L << 40), ("Gi", 1L << 30), ("Mi", 1L << 20), ("Ki", 1L << 10)];

    public static string Of(string resource, double amount) => $"{Number(resource, amount)} {resource}";

    public static string Number(string resource, double amount)
    {
        var inBytes = resource is "memory" or "ephemeral-storage" || resource.StartsWith("hugepages-", StringComparison.Ordinal);
        var (unit, bytes) = inBytes ? Units.FirstOrDefault(unit => unit.Bytes <= amount, ("", 1)) : ("", 1);
        return (amount / bytes).ToString("0.##", CultureInfo.InvariantCulture) + unit;
    }
}
