using Daytwo.Agent.Procedures.Protocol;
using Daytwo.AgentApi.KeyRotation;
using Daytwo.AgentApi.Protocol;
using Daytwo.Crds.Hosts;

namespace Daytwo.Agent.Tasks;

/// <summary>Does a step in replacing a shared key. The machine itself judges whether it may.</summary>
internal static class KeySteps
{
    /// <param name="done">Makes the result from a message.</param>
    public static async Task<TaskResult> Do(HostSession session, KeyOrder order, Func<string, TaskResult> done, CancellationToken ct)
    {
        var choice = new KeyChoice(Enum.Parse<SharedKey>(order.Name.ToString()), order.Id ?? "", order.Revision ?? 0);
        switch (order.Step)
        {
            case KeyStep.Prepare:
                var receivers = order.Receivers ?? new Dictionary<string, string>();
                var parcels = await session.Ask(Verbs.PrepareKey, new KeyPreparation(choice.Key, receivers), ct);
                return done("created the new key") with { Sealed = parcels };
            case KeyStep.Receive:
                await session.Ask(Verbs.ReceiveKey, Parcels.Read("spec.key.sealed", order.Sealed!), ct);
                return done("received the new key");
            case KeyStep.Trust:
                await session.Ask(Verbs.TrustKey, choice, ct);
                return done($"trusts the key {order.Id}");
            case KeyStep.Use:
                await session.Ask(Verbs.UseKey, choice, ct);
                return done($"uses the key {order.Id}");
            case KeyStep.Rewrite:
                var result = await session.Ask(Verbs.RewriteObjects, Nothing.Value, ct);
                return done($"objects written again: {result.Written}, left: {result.Left}") with
                {
                    Rewrite = new RewriteProgress { Left = result.Left, Revision = result.Revision },
                };
            case KeyStep.RenewTokens:
                await session.Ask(Verbs.RenewTokens, [.. order.Tokens ?? []], ct);
                return done("asked for new legacy tokens");
            default:
                await session.Ask(Verbs.DropKey, choice, ct);
                return done($"dropped the key {order.Id}");
        }
    }
}
