using System.Text.Json.Nodes;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Json;
using Daytwo.Kubernetes.Objects;
using Daytwo.Kubernetes.Requests;
using Daytwo.Kubernetes.Results;
using Daytwo.Kubernetes.Transport;
using Daytwo.Rules;
using Daytwo.Rules.Webhooks;

namespace Daytwo.Cli.Proof.Sandbox;

/// <summary>
/// Objects made for one run: each is labelled, remembered with its UID, and removed with exactly that UID, newest first. What others made
/// is never touched.
/// </summary>
internal sealed class MadeObjects(KubernetesClient client, string run)
{
    /// <summary>The label on everything made; its value is the run.</summary>
    public const string RunLabel = ComparedCopy.Label;

    private static readonly TimeSpan RemovalLimit = TimeSpan.FromSeconds(60);

    private readonly Lock _gate = new();
    private readonly Stack<(ResourceType Type, string? Namespace, string Name, string Uid)> _made = [];

    /// <summary>Creates an object.</summary>
    /// <exception cref="ProofException">The API refuses it; the message says why.</exception>
    public async Task<DynamicObject> Create(ResourceType type, string? ns, JsonObject json, CancellationToken ct)
    {
        var body = json.DeepClone().AsObject();
        body.Within("metadata").Within("labels")[RunLabel] = run;
        // These outlast the run: removing the last policy with parameters would break the parameters of every later one.
        if (StandingPolicies.AreNeededBy(body) && await StandingPolicies.Create(client, ct) is { } error)
        {
            throw new ProofException($"the API refuses the policies that keep parameters current: {error.Message}");
        }

        ct.ThrowIfCancellationRequested();
        // The API may store an object although its request was cancelled. Only the answer has the UID with which it is removed.
        var answer = await client.Create(DynamicObject.Resource(type), ns, body, KubernetesJson.Default.JsonObject, CancellationToken.None);
        if (!answer.Succeeded(out var made))
        {
            throw new ProofException($"the API refuses {type.Kind} {body.Text("metadata", "name")}: {answer.Error.Message}");
        }

        lock (_gate)
        {
            _made.Push((type, ns, made.Metadata.Name, made.Metadata.Uid));
        }

        return made;
    }

    /// <summary>Removes everything, also when the run was interrupted.</summary>
    /// <returns>What could not be removed, and why.</returns>
    public Task<IReadOnlyList<string>> RemoveAll(TimeProvider time) => Remove(0, time);

    /// <summary>Removes all but the first objects, so that the next step does not find them.</summary>
    /// <exception cref="ProofException">Something cannot be removed; the message names all of it.</exception>
    public async Task RemoveAllAfter(int keep, TimeProvider time)
    {
        if (await Remove(keep, time) is { Count: > 0 } left)
        {
            throw new ProofException($"what was made cannot be removed; it has the label {RunLabel}: {string.Join("; ", left)}");
        }
    }

    public int Count
    {
        get
        {
            lock (_gate)
            {
                return _made.Count;
            }
        }
    }

    private async Task<IReadOnlyList<string>> Remove(int keep, TimeProvider time)
    {
        using var limit = new CancellationTokenSource(RemovalLimit, time);
        var left = new List<string>();
        while (Next(keep) is { } item)
        {
            try
            {
                var answer = await client.Delete(
                    item.Type, item.Namespace, item.Name, new Precondition(item.Uid, null), Propagation(item.Type), limit.Token);
                if (answer.Error is { Kind: not (ApiErrorKind.NotFound or ApiErrorKind.Conflict) } error)
                {
                    left.Add($"{item.Type.Kind} {item.Name}: {error.Message}");
                }
            }
            catch (Exception e) when (e is ApiUnreachableException or OperationCanceledException)
            {
                left.Add($"{item.Type.Kind} {item.Name}: {e.Message}");
            }
        }

        return left;
    }

    private static PropagationPolicy Propagation(ResourceType type) =>
        type.Kind == "Job" ? PropagationPolicy.Background : PropagationPolicy.Unset;

    private (ResourceType Type, string? Namespace, string Name, string Uid)? Next(int keep)
    {
        lock (_gate)
        {
            return _made.Count > keep ? _made.Pop() : null;
        }
    }
}
