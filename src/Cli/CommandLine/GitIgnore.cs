namespace Daytwo.Cli.CommandLine;

/// <summary>Keeps files with secrets out of Git. They often lie beside the spec, where <c>git add .</c> would take them.</summary>
internal static class GitIgnore
{
    public const string FileName = ".gitignore";

    /// <summary>Lists a file in the .gitignore beside it, if that folder is in a repository or has a spec. Call it first.</summary>
    /// <exception cref="CliException">The list cannot be written.</exception>
    public static void Add(string file)
    {
        var folder = new FileInfo(file).Directory;
        if (folder is not { Exists: true } || !(IsInRepository(folder) || File.Exists(Path.Combine(folder.FullName, "cluster.yaml"))))
        {
            return;
        }

        var list = Path.Combine(folder.FullName, FileName);
        var line = "/" + string.Concat(Path.GetFileName(file).Select(Escape));
        try
        {
            var text = File.Exists(list) ? File.ReadAllText(list) : "";
            if (!text.Split('\n', '\r').Contains(line))
            {
                File.AppendAllText(list, (text is "" or [.., '\n'] ? "" : "\n") + line + "\n");
            }
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            throw new CliException(
                $"cannot keep {file} out of Git: {e.Message.TrimEnd('.')}. Add the line {line} to {list}, or name a file in another folder",
                ExitCode.Usage,
                e);
        }
    }

    private static string Escape(char letter) => letter is '\\' or '*' or '?' or '[' or ' ' ? $"\\{letter}" : $"{letter}";

    /// <summary>In a worktree or a submodule, .git is a file.</summary>
    private static bool IsInRepository(DirectoryInfo? folder) =>
        folder is not null && (Path.Exists(Path.Combine(folder.FullName, ".git")) || IsInRepository(folder.Parent));
}
