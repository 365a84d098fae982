using Daytwo.Kubernetes.Configuration;
using Daytwo.Streams;

namespace Daytwo.Unit.Tests.Kubernetes.Configuration;

/// <summary>A link to itself makes the file system fail, also for root, whom permissions do not stop.</summary>
public sealed class UnreadableFileTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("daytwo-unreadable-").FullName;

    public UnreadableFileTests()
    {
        File.CreateSymbolicLink($"{_folder}/loop", "loop");
        File.CreateSymbolicLink($"{_folder}/to-nothing", "nothing");
        File.CreateSymbolicLink($"{_folder}/to-file", "staging");
        File.CreateSymbolicLink($"{_folder}/to-folder", ".");
        File.WriteAllText($"{_folder}/staging", """
            current-context: c
            clusters: [{name: k, cluster: {server: "https://staging"}}]
            users: [{name: u, user: {token: t}}]
            contexts: [{name: c, context: {cluster: k, user: u}}]
            """);
    }

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    public void File_in_KUBECONFIG_that_cannot_be_looked_at_does_not_select_the_cluster_of_the_next()
    {
        var surroundings = new Surroundings(name => name == "KUBECONFIG" ? $"{_folder}/loop/prod:{_folder}/staging" : null, _folder);

        Assert.StartsWith($"cannot read the kubeconfig {_folder}/loop/prod: ", Refusal(surroundings), StringComparison.Ordinal);
    }

    [Fact]
    public void Home_that_cannot_be_entered_is_not_called_empty() =>
        Assert.StartsWith("cannot read the kubeconfig", Refusal(new Surroundings(_ => null, $"{_folder}/loop")), StringComparison.Ordinal);

    [Fact]
    public void Lookup_throws_where_it_cannot_look()
    {
        Assert.Throws<IOException>(() => FileLookup.HasFile($"{_folder}/loop/a"));
        Assert.Throws<IOException>(() => FileLookup.HasFolder($"{_folder}/loop/a"));
        Assert.Throws<IOException>(() => FileLookup.HasFolder($"{_folder}/loop"));
    }

    [Fact]
    public void Lookup_agrees_with_the_framework_where_it_can_look()
    {
        string[] names = ["", "staging", "staging/a", "nothing", "nothing/a", "to-nothing", "to-file", "to-folder", "a\0b", new('a', 5000)];

        Assert.All(names.Select(name => $"{_folder}/{name}").Append(""), path =>
            Assert.Equal((File.Exists(path), Directory.Exists(path)), (FileLookup.HasFile(path), FileLookup.HasFolder(path))));
    }

    private static string Refusal(Surroundings surroundings) => Assert.Throws<ConfigurationException>(
        () => ConnectionLoader.Load(new ConnectionRequest(), surroundings, TimeProvider.System)).Message;
}
