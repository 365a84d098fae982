using System.Text;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Daytwo.Agent.Machines.Members;
using Daytwo.Agent.Machines.Processes;
using Daytwo.Agent.Procedures.Members;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Protocol;

namespace Daytwo.Agent.Procedures.Restoring;

/// <summary>Objects of Kubernetes as etcd has them.</summary>
internal static partial class ClusterData
{
    /// <summary>Enough to see by whom a value was encrypted, and nothing of the value.</summary>
    private const int Shown = 32;

    /// <summary>The names of the Nodes in the cluster's data.</summary>
    public static async Task<string[]> StoredNodes(this LocalMember member, CancellationToken ct)
    {
        var folder = Prefix(member) + "/minions/";
        return await member.Scan(folder, ct).Select(pair => Encoding.UTF8.GetString(pair.Key.Span)[folder.Length..]).ToArrayAsync(ct);
    }

    /// <summary>Lets each Host in the cluster's data say when the cluster was restored. The apiserver must not run.</summary>
    public static async Task<Nothing> MarkHosts(this LocalMember member, long epoch, CancellationToken ct)
    {
        // Custom resources are stored as JSON. Encrypted ones are skipped, and get the time with their agents' next reports.
        var hosts = member.Scan(Prefix(member) + "/daytwo.dev/hosts/", ct);
        await foreach (var pair in hosts.Where(pair => pair.Value.Span is [(byte)'{', ..]))
        {
            var host = JsonNode.Parse(pair.Value.Span)!.AsObject();
            if (host["status"] is JsonObject status)
            {
                status["restoreEpoch"] = epoch;
            }
            else
            {
                host["status"] = new JsonObject { ["restoreEpoch"] = epoch };
            }

            await member.Put(pair.Key.Memory, Encoding.UTF8.GetBytes(host.ToJsonString()), ct);
        }

        return Nothing.Value;
    }

    /// <summary>How a Secret is stored: the first characters, up to the last colon.</summary>
    /// <param name="name">As NAMESPACE/NAME.</param>
    public static async Task<string> StoredSecret(this LocalMember member, string name, CancellationToken ct)
    {
        if (!SecretName().IsMatch(name))
        {
            throw new HostException($"'{name}' is not the name of a Secret; write it as NAMESPACE/NAME");
        }

        var stored = await member.Get($"{Prefix(member)}/secrets/{name}", ct);
        var value = Encoding.Latin1.GetString(stored.Span[..Math.Min(Shown, stored.Length)]);
        var end = value.LastIndexOf(':');
        return end < 0 ? "" : value[..end];
    }

    /// <summary>A machine without an apiserver learns it from a restore.</summary>
    private static string Prefix(LocalMember member)
    {
        if (ClusterProcesses.FlagsOf("kube-apiserver", member.Files) is { } api)
        {
            return ApiServerEtcd.Prefix(api);
        }

        return MemberRestore.ReadJournal(member.Files)?.Order.EtcdPrefix ?? "/registry";
    }

    [GeneratedRegex(@"^[a-z0-9.-]{1,253}/[a-z0-9.-]{1,253}\z")]
    private static partial Regex SecretName();
}
