namespace Daytwo.InstanceTypes;

internal static class InstanceTypesTool
{
    public static int Run(string[] args)
    {
        // InstanceTypes PRICES TYPES TABLE: writes the table of instance types from the two files that README.md names.
        if (args is not [var prices, var types, var table])
        {
            Console.Error.WriteLine("usage: InstanceTypes PRICES TYPES TABLE   (the repository's src/Cloud/Catalog/instance-types.txt)");
            return 2;
        }

        try
        {
            File.WriteAllText(table, TableText.Of(File.ReadAllText(prices), File.ReadAllText(types)));
            return 0;
        }
        catch (Exception e) when (e is FormatException or IOException or UnauthorizedAccessException)
        {
            Console.Error.WriteLine(e.Message);
            return 1;
        }
    }
}
