using System.Text;
using Daytwo.LocalCluster;

namespace Daytwo.Unit.Tests.Cli.Objects;

/// <summary>A small snapshot with a namespace, as etcd saves it.</summary>
internal sealed class SavedFile : IDisposable
{
    private readonly ScratchFolder _folder = new();

    /// <param name="more">Further objects, by their keys below <c>/registry/</c>.</param>
    public SavedFile(params (string Key, string Value)[] more)
    {
        Path = System.IO.Path.Combine(_folder.Path, "snapshot.db");
        (byte[], byte[])[] records =
        [
            Put(2, "namespaces/default", """{"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "default"}}"""),
            Put(3, "namespaces/shop", """
                {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "shop"}, "spec": {"finalizers": ["kubernetes"]}}
                """),
            Put(4, "leases/kube-system/a", """{"apiVersion": "coordination.k8s.io/v1", "kind": "Lease", "metadata": {"name": "a"}, "spec": {"renewTime": "2026-01-01T10:00:00Z"}}"""),
            Put(5, "configmaps/shop/settings", Settings("green")),
            Put(6, "leases/kube-system/a", """{"apiVersion": "coordination.k8s.io/v1", "kind": "Lease", "metadata": {"name": "a"}, "spec": {"renewTime": "2026-01-01T10:00:10Z"}}""", 2),
            Put(7, "configmaps/shop/settings", Settings("red"), 2),
            Put(8, "secrets/shop/db", "k8s:enc:aescbc:v1:key1:0123456789"),
            Put(9, "events/shop/e", """{"apiVersion": "v1", "kind": "Event", "metadata": {"name": "e"}, "message": "\u001b[2Jgone"}"""),
            Put(10, "configmaps/shop/old", Settings("old")),
            Entries.Delete(11, "/registry/configmaps/shop/old"),
            .. more.Select((one, index) => Put(12 + index, one.Key, one.Value)),
        ];
        File.WriteAllBytes(Path, new BoltImage().Bucket("key", records).Bucket("meta", Entries.Meta()).Build());
    }

    public string Path { get; }

    public void Dispose() => _folder.Dispose();

    private static string Settings(string colour) =>
        $$"""{"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "settings", "labels": {"app": "web"} }, "data": {"colour": "{{colour}}"} }""";

    private static (byte[], byte[]) Put(long revision, string key, string value, long version = 1) =>
        Entries.Put(revision, "/registry/" + key, Encoding.UTF8.GetBytes(value), version);
}
