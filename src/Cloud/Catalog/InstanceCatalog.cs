namespace Daytwo.Cloud.Catalog;

/// <summary>
/// The instance types of EC2 and what they cost, from a table that comes with Daytwo: no request, no rights, the same answer everywhere.
/// </summary>
public static class InstanceCatalog
{
    /// <summary>
    /// What spot instances cost compared to those on demand. AWS advertises savings of up to 90 percent; prices differ by time and zone.
    /// </summary>
    private const decimal SpotShare = 0.4m;

    private static readonly Lazy<InstanceTable> Table = new(Read);

    /// <summary>Of when the prices are.</summary>
    public static DateOnly Date => Table.Value.Date;

    /// <summary>The types by their names.</summary>
    public static IReadOnlyDictionary<string, InstanceType> Types => Table.Value.Types;

    /// <summary>
    /// Dollars per hour on demand, with Linux. The table has the prices of <c>us-east-1</c>. For other regions they are an estimate: good
    /// enough to compare types, and mostly lower than the bill.
    /// </summary>
    /// <returns>Null when the price is unknown.</returns>
    public static decimal? Price(string type, string region) => Table.Value.Prices.TryGetValue(type, out var price) ? price : null;

    /// <summary>
    /// Dollars per hour as a spot instance: an estimate, a fixed share of <see cref="Price"/>. It says that spot instances are cheaper,
    /// not which type is the cheapest now.
    /// </summary>
    /// <returns>Null when the price on demand is unknown.</returns>
    public static decimal? EstimateSpotPrice(string type, string region) => Price(type, region) * SpotShare;

    private static InstanceTable Read()
    {
        using var text = new StreamReader(typeof(InstanceCatalog).Assembly.GetManifestResourceStream("Daytwo.Cloud.instance-types.txt")!);
        return InstanceTable.Read(text);
    }
}
