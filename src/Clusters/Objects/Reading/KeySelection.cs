using System.Text;
using Daytwo.Kubernetes.Discovery;
using Daytwo.Kubernetes.Objects;
using Daytwo.Objects.Layout;

namespace Daytwo.Objects.Reading;

/// <summary>A selection once it is known which resources its words mean.</summary>
public sealed class KeySelection
{
    private readonly string? _namespace;
    private readonly bool _everything;
    private readonly (DiscoveredResource Resource, string? Name)[] _wanted;

    /// <param name="catalog">What it does not know is left out.</param>
    public KeySelection(ObjectSelection selection, ResourceCatalog catalog)
    {
        _namespace = selection.Namespace;
        _everything = selection.Wanted.Count == 0;
        _wanted =
        [
            .. from wanted in selection.Wanted
               let resource = catalog.FindByName(wanted.Resource)
               where resource is not null
               select (resource, wanted.Name),
        ];
    }

    public bool Has(ObjectKey key) => _everything
        ? _namespace is null || key.Namespace == _namespace
        : Array.Exists(_wanted, wanted => key.IsOf(wanted.Resource.Type)
            && (wanted.Name is null || wanted.Name == key.Name)
            && (_namespace is null || key.Namespace is null || key.Namespace == _namespace));

    /// <summary>Whether objects of a resource may be selected.</summary>
    public bool HasAnyOf(ResourceType type) =>
        _everything
        || Array.Exists(_wanted, wanted => (wanted.Resource.Type.Group, wanted.Resource.Type.Plural) == (type.Group, type.Plural));

    /// <summary>Texts of which the key of every selected object has one, whatever the root of the cluster's keys is.</summary>
    public IEnumerable<byte[]> KeyParts(StorageLayout layout) => _everything
        ? [Encoding.UTF8.GetBytes(_namespace is null ? "/" : $"/{_namespace}/")]
        : _wanted.Select(wanted => wanted.Resource.Type)
            .Select(type => $"/{layout.Folder(type.Group, type.Plural)}/{(_namespace is null || !type.Namespaced ? "" : _namespace + "/")}")
            .Distinct()
            .Select(Encoding.UTF8.GetBytes);
}
