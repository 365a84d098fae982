using Daytwo.LocalCluster.Programs;
using Daytwo.TestPrograms;

var needed = NeededPrograms.All.Where(program => args.Contains(program.Tier) || (args.Contains("soak") && program.IsOfCluster)).ToArray();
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
        await supply.Fetch(needed, string.IsNullOrEmpty(mirror) ? null : new Uri(mirror), Console.Error, CancellationToken.None);
        return 0;
    case "link":
        Console.WriteLine(supply.Link());
        return 0;
    default:
        Console.Error.WriteLine("usage: TestPrograms show|missing|fetch|link TIER...");
        return 2;
}
