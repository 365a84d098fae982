using System.Text;
using System.Text.Json.Nodes;
using Daytwo.Agent.Procedures.KeyRotation;
using Daytwo.AgentApi;
using Daytwo.Kubernetes.Discovery;
using Daytwo.Kubernetes.Objects;
using Daytwo.Kubernetes.Results;
using Daytwo.Kubernetes.Transport;
using Daytwo.Waiting;

namespace Daytwo.Agent.Rehearsing;

/// <summary>Follows an apiserver in the sandbox through its start, and asks it everything that two releases are compared by.</summary>
internal sealed class ReleaseSurvey(CopiedServer server, CopiedEtcd etcd, StoredKey[] stored, ReleaseView view, TimeProvider time)
{
    private const string Definitions = "apiextensions.k8s.io/customresourcedefinitions";

    private static readonly TimeSpan StartLimit = TimeSpan.FromMinutes(5);

    /// <summary>Its hooks give up after a minute, so an object that they wait for must be found well before.</summary>
    private static readonly TimeSpan UsualStart = TimeSpan.FromSeconds(5);

    /// <summary>Some of its controllers write only after it is ready.</summary>
    private static readonly TimeSpan Settling = TimeSpan.FromSeconds(2);

    private static readonly string[] WithExpressions =
    [
        Definitions, "validatingadmissionpolicies", "mutatingadmissionpolicies", "validatingwebhookconfigurations",
        "mutatingwebhookconfigurations",
    ];

    private readonly ILookup<string, StoredKey> _folders = stored.ToLookup(one => one.Folder, StringComparer.Ordinal);
    private readonly ObjectReading _reading = new(server, etcd, view);

    public async Task Run(CancellationToken ct)
    {
        try
        {
            view.Fault = await AwaitStart(ct);
            if (view.Fault is null)
            {
                await Task.WhenAll(ReadAll(ct), Task.Delay(Settling, time, ct));
            }
        }
        catch (Exception e) when (e is IOException or ApiErrorException)
        {
            await Task.Delay(Settling, time, ct);
            view.Fault = await server.End(ct) ?? throw new HostException($"{view.Release} runs on the copy, and fails to answer: {e.Message}", e);
        }
    }

    private async Task<string?> AwaitStart(CancellationToken ct)
    {
        string? fault = null;
        long? answered = null;
        await new Poll(time, TimeSpan.FromMilliseconds(500), StartLimit).Until(IsOver, ct);
        return fault;

        async Task<bool> IsOver()
        {
            if (await server.FailedChecks(ct) is not { } failed)
            {
                var end = await server.End(ct);
                fault = end ?? "it does not answer";
                return end is not null;
            }

            if (failed is [])
            {
                fault = null;
                return true;
            }

            fault = $"it does not get ready, because of {string.Join(", ", failed)}";
            if (time.GetElapsedTime(answered ??= time.GetTimestamp()) > UsualStart)
            {
                await RemoveObstacles(ct);
            }

            return false;
        }
    }

    /// <summary>A hook that has met an unreadable object may try again only after the apiserver has given up.</summary>
    private async Task RemoveObstacles(CancellationToken ct)
    {
        var before = view.Unreadable.Count;
        await ReadBuiltIn(ct);
        if (view.Unreadable.Count > before)
        {
            await server.Start(ct);
        }
    }

    private async Task ReadAll(CancellationToken ct)
    {
        await ReadBuiltIn(ct);
        foreach (var folder in WithExpressions.Where(view.Served.ContainsKey))
        {
            foreach (var one in _folders[folder].Except(view.Unreadable))
            {
                var (code, found) = await server.Send(new ApiRequest(HttpMethod.Get, one.PathAs(view.Served[folder])), ct);
                if (code == 404)
                {
                    // The apiserver has finished a deletion.
                    continue;
                }

                if (code != 200 || found is null)
                {
                    throw new HostException($"{view.Release} lists {one.Key}, and then answers {code} for it");
                }

                await Compile(view.Served[folder], found, ct);
                if (folder == Definitions)
                {
                    await ReadCustom(one.Name, found["spec"]!, ct);
                }
            }
        }

        await new PodWriting(server, view).Run(ct);
    }

    private async Task ReadBuiltIn(CancellationToken ct)
    {
        var custom = _folders[Definitions].Select(definition => definition.Name).ToHashSet(StringComparer.Ordinal);
        DiscoveredResource[] served = [.. (await server.Discover(ct)).Where(one => !custom.Contains($"{one.Type.Plural}.{one.Type.Group}"))];
        view.BuiltIn = [.. served.Select(one => one.Type)];
        foreach (var type in served.Where(one => one.Verbs.Contains("list")).Select(one => one.Type))
        {
            await Read(StoredObjects.FolderOf(type.Group, type.Plural), type, ct);
        }
    }

    /// <summary>Discovery lags behind the definitions.</summary>
    private async Task ReadCustom(string name, JsonNode spec, CancellationToken ct)
    {
        var (group, plural) = ($"{spec["group"]}", $"{spec["names"]!["plural"]}");
        if ($"{spec["conversion"]?["strategy"]}" == "Webhook")
        {
            view.Converted.Add(name);
        }
        else if (spec["versions"]!.AsArray().FirstOrDefault(version => (bool?)version!["served"] == true) is { } served)
        {
            var type = new ResourceType(group, $"{served["name"]}", plural, $"{spec["names"]!["kind"]}", $"{spec["scope"]}" == "Namespaced");
            await Read($"{group}/{plural}", type, ct);
        }
    }

    private async Task Read(string folder, ResourceType type, CancellationToken ct)
    {
        if (view.Served.TryAdd(folder, type) && _folders.Contains(folder))
        {
            await _reading.Read(type, [.. _folders[folder]], ct);
        }
    }

    /// <summary>An update would not check unchanged expressions. A creation checks all, before it finds that the object exists.</summary>
    private async Task Compile(ResourceType type, JsonNode found, CancellationToken ct)
    {
        var metadata = found["metadata"]!.AsObject();
        metadata.Remove("resourceVersion");
        metadata.Remove("managedFields");
        var body = Encoding.UTF8.GetBytes(found.ToJsonString());
        if (type.Kind == "CustomResourceDefinition" && body.AsSpan().IndexOf("x-kubernetes-validations"u8) < 0)
        {
            return;
        }

        var request = new ApiRequest(HttpMethod.Post, type.Path() + "?dryRun=All") { Body = body, ContentType = "application/json" };
        var (code, answer) = await server.Send(request, ct);
        if (code is 201 or 409)
        {
            return;
        }

        var name = $"{type.Kind}/{metadata["name"]}";
        view.NotAccepted.Add(name);
        foreach (var cause in answer?["details"]?["causes"]?.AsArray() ?? [])
        {
            if (cause!["field"] is { } field)
            {
                view.Refused.TryAdd((name, $"{field}"), PolicyRefusal.WithoutMessage($"{cause["message"]}"));
            }
        }
    }
}
