namespace Daytwo.Unit.Tests.Structure;

/// <summary>The checkout these tests were built from.</summary>
internal static class Source
{
    public static string Root { get; } = Find();

    /// <summary>The folders of the projects under <c>src</c>, by name.</summary>
    public static IReadOnlyDictionary<string, string> Projects { get; } = Directory
        .EnumerateFiles(Folder("src"), "*.csproj", SearchOption.AllDirectories)
        .ToDictionary(file => Path.GetFileNameWithoutExtension(file), file => Path.GetDirectoryName(file)!);

    public static string Folder(string name) => Path.Combine(Root, name);

    public static IEnumerable<string> FilesIn(string folder) =>
        Directory
            .EnumerateFiles(Folder(folder), "*.cs", SearchOption.AllDirectories)
            .Where(f => !f.Contains("/obj/", StringComparison.Ordinal) && !f.Contains("/bin/", StringComparison.Ordinal));

    private static string Find()
    {
        var folder = new DirectoryInfo(AppContext.BaseDirectory);
        while (folder is not null && !File.Exists(Path.Combine(folder.FullName, "Operator.sln")))
        {
            folder = folder.Parent;
        }

        return folder?.FullName ?? throw new DirectoryNotFoundException("Operator.sln is in no parent folder of the tests");
    }
}
