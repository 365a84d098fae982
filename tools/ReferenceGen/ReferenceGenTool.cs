namespace Daytwo.ReferenceGen;

internal static class ReferenceGenTool
{
    public static int Run(string[] args)
    {
        if (args is not [var root] || !Directory.Exists(Path.Combine(root, "config", "crd")))
        {
            Console.Error.WriteLine("usage: ReferenceGen DIRECTORY   (the root of the repository)");
            return 2;
        }

        foreach (var (file, text) in ReferenceFiles.All(root))
        {
            var path = Path.Combine(root, file);
            Directory.CreateDirectory(Path.GetDirectoryName(path)!);
            File.WriteAllText(path, text);
            Console.WriteLine(file);
        }

        return 0;
    }
}
