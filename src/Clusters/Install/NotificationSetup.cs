using System.Text.Json.Nodes;
using Daytwo.Crds;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Manifests;
using Daytwo.Kubernetes.Objects;
using Daytwo.Kubernetes.Results;
using Daytwo.Operator.Receivers;
using Daytwo.Operator.Secrets;

namespace Daytwo.Install;

/// <summary>Tells the installed operator which Secret has the URL for notifications.</summary>
/// <remarks>
/// The name is a variable of the Deployment with a field manager of its own, so that it outlasts upgrades, also by <c>kubectl apply</c>.
/// </remarks>
public sealed class NotificationSetup(KubernetesClient client)
{
    private readonly ManifestWriter _writer = new(client, [Installer.Deployments], "daytwo-notifications");

    /// <returns>The Secret that the operator has now; null when it sends no notifications.</returns>
    public async Task<string?> Installed(CancellationToken ct)
    {
        var found = (await client.Get(DynamicObject.Resource(Installer.Deployments), Kinds.SecretsNamespace, Kinds.OperatorName, ct))
            .OrNull();
        var variables = found?.Json["spec"]?["template"]?["spec"]?["containers"]?[0]?["env"] as JsonArray ?? [];
        return (string?)variables.FirstOrDefault(variable => (string?)variable?["name"] == NotificationSettings.Variable)?["value"];
    }

    public Task TurnOn(string secret, CancellationToken ct)
    {
        var variable = new JsonObject { ["name"] = NotificationSettings.Variable, ["value"] = secret };
        var container = new JsonObject { ["name"] = "operator", ["env"] = new JsonArray(variable) };
        var manifest = Manifest();
        manifest["spec"] = new JsonObject
        {
            ["template"] = new JsonObject { ["spec"] = new JsonObject { ["containers"] = new JsonArray(container) } },
        };
        return _writer.Apply(manifest.ToJsonString(), "the operator's notifications", ct);
    }

    /// <summary>Also deletes the ledger: when notifications are turned on again, its concerns are long over.</summary>
    public async Task TurnOff(CancellationToken ct)
    {
        await _writer.Apply(Manifest().ToJsonString(), "the operator's notifications", ct);
        var deleted = await client.Delete(ConfigMap.Resource.Type, Kinds.SecretsNamespace, NotificationSettings.LedgerName, null, ct);
        if (deleted.Error is { Kind: not ApiErrorKind.NotFound } error)
        {
            throw new ApiErrorException(error);
        }
    }

    /// <returns>Why the operator could not use that Secret now; null when it could.</returns>
    public async Task<string?> Problem(string secret, CancellationToken ct)
    {
        try
        {
            Receiver.Of(await new NamedSecrets(client, Kinds.SecretsNamespace).Get(new SecretReference { Name = secret }, ct)).Dispose();
            return null;
        }
        catch (SecretProblemException e)
        {
            return e.Message;
        }
    }

    private static JsonObject Manifest() => new()
    {
        ["apiVersion"] = Installer.Deployments.ApiVersion,
        ["kind"] = Installer.Deployments.Kind,
        ["metadata"] = new JsonObject { ["name"] = Kinds.OperatorName, ["namespace"] = Kinds.SecretsNamespace },
    };
}
