namespace Daytwo.Unit.Tests.Structure;

/// <summary>The projects and source files of the checkout.</summary>
internal static class Source
{
    /// <summary>The folders of the projects under <c>src</c>, by name.</summary>
    public static IReadOnlyDictionary<string, string> Projects { get; } = Directory
        .EnumerateFiles(Folder("src"), "*.csproj", SearchOption.AllDirectories)
        .ToDictionary(file => Path.GetFileNameWithoutExtension(file), file => Path.GetDirectoryName(file)!);

    public static string Folder(string name) => Repository.Path(name);

    public static IEnumerable<string> FilesIn(string folder) =>
        Directory
            .EnumerateFiles(Folder(folder), "*.cs", SearchOption.AllDirectories)
            .Where(f => !f.Contains("/obj/", StringComparison.Ordinal) && !f.Contains("/bin/", StringComparison.Ordinal));
}
