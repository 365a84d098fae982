namespace Daytwo.Simulation.Services;

/// <summary>apt or dpkg, in a unit of its own.</summary>
internal sealed class PackageJob(Launch launch) : Daemon(launch)
{
    public override async Task Start()
    {
        await Computer.Packages.Change(Launch.Words, () => Process.Sleep(World.Chance.Next(2, 10)));
        Exit("");
    }
}
