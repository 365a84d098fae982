namespace Daytwo.MonitoringGen;

internal static class MonitoringGenTool
{
    public static int Run(string[] args)
    {
        // MonitoringGen DIRECTORY: writes the alerts and the dashboard into the directory.
        if (args is not [var directory])
        {
            Console.Error.WriteLine("usage: MonitoringGen DIRECTORY   (the repository's config/monitoring)");
            return 2;
        }

        foreach (var (file, text) in MonitoringFiles.All())
        {
            File.WriteAllText(Path.Combine(directory, file), text);
            Console.WriteLine(Path.Combine(directory, file));
        }

        return 0;
    }
}
