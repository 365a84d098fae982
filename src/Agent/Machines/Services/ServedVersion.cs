using System.Text.Json;
using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Machines.Processes;
using Daytwo.AgentApi.Keys;
using Daytwo.Kubernetes.Discovery;
using Daytwo.Kubernetes.Json;

namespace Daytwo.Agent.Machines.Services;

/// <summary>Asks this machine's apiserver for <c>/version</c>. Only that shows which release it behaves as.</summary>
internal static class ServedVersion
{
    private const string Program = "kube-apiserver";

    /// <returns>Null when it does not say.</returns>
    public static async Task<ServerVersion?> Read(MachineFiles files, CancellationToken ct)
    {
        if (ClusterProcesses.FlagsOf(Program, files) is not { } flags || HealthAddress.Of(Program, flags, files.Read) is not { } address)
        {
            return null;
        }

        try
        {
            using var login = AuthenticatedHealth.Load(KeyPaths.Agent, KeyPaths.Agent, files);
            var answer = await LocalHealth.Get(new Uri(address, "/version"), ct, login);
            return JsonSerializer.Deserialize(answer, WireJson.Default.ServerVersion);
        }
        catch (Exception e) when (
            e is HttpRequestException or JsonException || (e is OperationCanceledException && !ct.IsCancellationRequested))
        {
            return null;
        }
    }
}
