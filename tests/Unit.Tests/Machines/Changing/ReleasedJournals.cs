namespace Daytwo.Unit.Tests.Machines.Changing;

/// <summary>The files in testdata are as the agent of ecf459d7 wrote them, on the machines of the tests that use them.</summary>
internal static class ReleasedJournals
{
    public static string Read(string name) =>
        File.ReadAllText(Path.Combine(AppContext.BaseDirectory, "Machines", "Changing", "testdata", "ecf459d7", name));

    public static void Leave(TestMachine machine, string name) => machine.Write("/var/lib/daytwo/" + name, Read(name));
}
