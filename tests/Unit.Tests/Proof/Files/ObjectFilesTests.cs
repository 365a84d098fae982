using System.Text;
using Daytwo.Cli.Proof;
using Daytwo.Cli.Proof.Files;

namespace Daytwo.Unit.Tests.Proof.Files;

public sealed class ObjectFilesTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("daytwo-").FullName;

    [Theory]
    [InlineData(
        "{kind: List, apiVersion: v1, items: [{kind: Pod, apiVersion: v1, metadata: {name: a}}, {kind: Pod, apiVersion: v1, metadata: {name: b}}]}")]
    [InlineData("{kind: PodList, apiVersion: v1, items: [{metadata: {name: a}}, {metadata: {name: b}}]}")]
    [InlineData(
        "{\"kind\": \"Pod\", \"apiVersion\": \"v1\", \"metadata\": {\"name\": \"a\"}}\n{\"kind\": \"Pod\", \"apiVersion\": \"v1\", \"metadata\": {\"name\": \"b\"}}")]
    public void Objects_are_taken_out_of_lists_and_rows(string text)
    {
        using var input = new MemoryStream(Encoding.UTF8.GetBytes(text));
        Assert.Equal(
            ["v1 Pod a", "v1 Pod b"],
            ObjectFiles.Read(["-"], input).Select(item => $"{item.Json["apiVersion"]} {item.Json["kind"]} {item.Json["metadata"]!["name"]}"));
    }

    [Theory]
    [InlineData("")]
    [InlineData("# nothing\n---\n")]
    [InlineData("{kind: List, apiVersion: v1, items: []}")]
    public void Input_without_objects_has_none(string text)
    {
        var file = Path.Combine(_folder, "empty.yaml");
        File.WriteAllText(file, text);
        using var input = new MemoryStream(Encoding.UTF8.GetBytes(text));
        Assert.Empty(ObjectFiles.Read([file, _folder, "/dev/stdin"], input));
    }

    [Theory]
    [InlineData("image: nginx", "standard input is not a Kubernetes object: apiVersion and kind are missing")]
    [InlineData("[{apiVersion: v1, kind: Pod}]", "standard input is not a Kubernetes object: it is a list")]
    [InlineData("<html>404</html>", "standard input is not a Kubernetes object: it is plain text")]
    [InlineData(
        "{apiVersion: v1, kind: Pod}\n---\nkind: Pod", "standard input, document 2 is not a Kubernetes object: apiVersion is missing")]
    [InlineData("{apiVersion: v1, kind: List, items: [~]}", "standard input, items[0] is not a Kubernetes object: it is empty")]
    public void Document_that_is_not_an_object_is_refused_by_name(string text, string message)
    {
        using var input = new MemoryStream(Encoding.UTF8.GetBytes(text));
        Assert.StartsWith(
            message, Assert.Throws<ProofException>(() =>
            ObjectFiles.Read(["-"], input).ToList()).Message, StringComparison.Ordinal);
    }

    /// <summary>As a mounted ConfigMap has them.</summary>
    [Fact]
    public void File_behind_a_link_is_read_once()
    {
        var data = Directory.CreateDirectory(Path.Combine(_folder, "..2026")).FullName;
        File.WriteAllText(Path.Combine(data, "a.yaml"), "{apiVersion: v1, kind: Pod}");
        Directory.CreateSymbolicLink(Path.Combine(_folder, "..data"), data);
        File.CreateSymbolicLink(Path.Combine(_folder, "a.yaml"), Path.Combine(_folder, "..data", "a.yaml"));
        Assert.Equal(Path.Combine(_folder, "a.yaml"), Assert.Single(ObjectFiles.Read([_folder])).File);
    }

    public void Dispose() => Directory.Delete(_folder, recursive: true);
}
