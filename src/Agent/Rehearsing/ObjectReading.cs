using System.Text.Json.Nodes;
using Daytwo.Kubernetes.Objects;
using Daytwo.Kubernetes.Transport;

namespace Daytwo.Agent.Rehearsing;

/// <summary>Lets an apiserver read every stored object. It is also ready without that, and a list can lack what etcd has.</summary>
internal sealed class ObjectReading(CopiedServer server, CopiedEtcd etcd, ReleaseView view)
{
    /// <summary>The apiserver decodes the whole object, and sends little.</summary>
    private const string Metadata = "application/json;g=meta.k8s.io;v=v1;as=PartialObjectMetadata";

    private const int PageBytes = 16 << 20;
    private const int MostPerPage = 500;

    public async Task Read(ResourceType type, StoredKey[] folder, CancellationToken ct)
    {
        var listed = await List(type, Math.Clamp(PageBytes / (folder.Max(stored => stored.Bytes) + 1), 1, MostPerPage), ct);
        view.Objects += folder.Count(stored => listed.Contains(stored.Name));
        foreach (var stored in folder.Where(stored => !listed.Contains(stored.Name)))
        {
            await ReadOne(type, stored, ct);
        }
    }

    /// <returns>The names up to the first page that fails.</returns>
    private async Task<HashSet<string>> List(ResourceType type, int limit, CancellationToken ct)
    {
        var (names, next) = (new HashSet<string>(StringComparer.Ordinal), "");
        do
        {
            var path = $"{type.Path()}?limit={limit}&continue={Uri.EscapeDataString(next)}";
            var (_, page) = await server.Send(new ApiRequest(HttpMethod.Get, path) { Accept = Metadata + "List" }, ct);
            foreach (var item in page?["items"]?.AsArray() ?? [])
            {
                names.Add(Note(type, item!["metadata"]!));
            }

            next = $"{page?["metadata"]?["continue"]}";
        }
        while (next.Length > 0);
        return names;
    }

    /// <summary>One that is gone was an event that has expired, or the apiserver has deleted it at its start.</summary>
    private async Task ReadOne(ResourceType type, StoredKey stored, CancellationToken ct)
    {
        var (code, found) = await server.Send(new ApiRequest(HttpMethod.Get, stored.PathAs(type)) { Accept = Metadata }, ct);
        if (code == 200)
        {
            Note(type, found!["metadata"]!);
            view.Objects++;
        }
        else if (code != 404 || found?["details"]?["name"] is null)
        {
            await etcd.Delete(stored, ct);
            view.Unreadable.Add(stored);
        }
    }

    private string Note(ResourceType type, JsonNode metadata)
    {
        var (ns, name, labels) = ((string?)metadata["namespace"], $"{metadata["name"]}", metadata["labels"]);
        if (type is { Group: "", Plural: "secrets" or "configmaps" } && $"{labels?["owner"]} {labels?["status"]}" == "helm deployed")
        {
            view.HelmRecords.Add(type.Path(ns, name));
        }

        return ns is null ? name : $"{ns}/{name}";
    }
}
