using Daytwo.Downloads;

namespace Daytwo.TestPrograms;

internal static class TestProgramsTool
{
    public static async Task<int> Run(string[] args)
    {
        var needed = NeededPrograms.All.Where(program => args.Contains(program.Tier)).ToArray();
        var supply = new ProgramSupply(ProgramCatalog.FromEnvironment(), ProgramCatalog.DefaultCache(), Environment.GetEnvironmentVariable("PATH"));
        switch (args.FirstOrDefault())
        {
            case "show":
                Array.ForEach(needed, program => Console.WriteLine(supply.Describe(program)));
                return 0;
            case "missing":
                Array.ForEach([.. needed.Where(supply.Lacks)], program => Console.WriteLine(program));
                return 0;
            case "fetch":
                var mirror = Environment.GetEnvironmentVariable("DAYTWO_MIRROR");
                if (!Uri.TryCreate(mirror, UriKind.Absolute, out var address) && !string.IsNullOrEmpty(mirror))
                {
                    Console.Error.WriteLine("DAYTWO_MIRROR is not an address such as https://mirror.example.com");
                    return 2;
                }

                await supply.Fetch(needed, address, Console.Error, CancellationToken.None);
                return 0;
            case "link":
                Console.WriteLine(supply.Link());
                return 0;
            default:
                Console.Error.WriteLine("usage: TestPrograms show|missing|fetch|link TIER...");
                return 2;
        }
    }
}
