using Daytwo.Kubernetes.Credentials.Exec;

namespace Daytwo.Unit.Tests.Kubernetes.Credentials;

public sealed class SearchPathTests : IDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("daytwo-path-");

    [Fact]
    public void First_program_that_can_be_started_is_found()
    {
        Write("a/ssh", executable: false);
        var expected = Write("b/ssh", executable: true);
        Write("c/ssh", executable: true);

        Assert.Equal(expected, SearchPath.Find("ssh", $"{_folder}/missing:{_folder}/a:{_folder}/b:{_folder}/c"));
    }

    /// <summary>Someone may have put a program of that name into the folder where an administrator works.</summary>
    [Theory]
    [InlineData("")]
    [InlineData(".")]
    [InlineData(":bin:./bin")]
    public void Current_folder_does_not_count(string path)
    {
        var own = Path.GetFileName(Environment.ProcessPath!);

        Assert.Null(SearchPath.Find(own, path));
    }

    [Fact]
    public void Path_stays_as_it_is() => Assert.Equal("./plugin", SearchPath.Find("./plugin", ""));

    public void Dispose() => _folder.Delete(recursive: true);

    private string Write(string name, bool executable)
    {
        var path = Path.Combine(_folder.FullName, name);
        Directory.CreateDirectory(Path.GetDirectoryName(path)!);
        File.WriteAllText(path, "");
        File.SetUnixFileMode(path, executable ? UnixFileMode.UserRead | UnixFileMode.UserExecute : UnixFileMode.UserRead);
        return path;
    }
}
