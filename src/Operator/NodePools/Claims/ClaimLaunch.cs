using System.Security.Cryptography;
using System.Text;
using Daytwo.Cloud;
using Daytwo.Crds;
using Daytwo.Crds.Pools;
using Daytwo.Kubernetes.Objects;
using Daytwo.Runtime.Rules;

namespace Daytwo.Operator.NodePools.Claims;

/// <summary>Gets an instance for a machine: one, even if answers are lost.</summary>
internal static class ClaimLaunch
{
    /// <summary>After EC2 refused or did not answer.</summary>
    private static readonly TimeSpan RetryDelay = TimeSpan.FromSeconds(15);

    private static readonly TimeSpan OfferingRest = TimeSpan.FromMinutes(3);

    /// <summary>So many offerings that EC2 refuses for the same reason show that the reason is another than the offering.</summary>
    private const int EnoughRefusals = 3;

    /// <summary>Quotas and subnets do not change by themselves.</summary>
    private static readonly TimeSpan LongRest = TimeSpan.FromMinutes(10);

    public static ClaimStep Next(ClaimSeen seen, DateTimeOffset wall)
    {
        var (claim, status) = (seen.Claim, seen.Claim.Status);
        if (status.Attempt is not { } attempt)
        {
            return Try(claim, status, 1, claim.Spec.Offerings[0], wall);
        }

        var offering = attempt.Offering;
        return seen.Answer switch
        {
            { Result: LaunchResult.Launched { Instance: var instance } } => Launched(status, instance),
            { Result: LaunchResult.Unavailable shortage } =>
                TryNextOffering(
                    claim, status, attempt, SoldOut(offering, shortage.Shortage, wall) with { Reason = Brief(shortage.Message) }, wall),
            // The same token gives no second instance.
            { Result: LaunchResult.Ended } => Try(claim, status, attempt.Number + 1, offering, wall),
            { Refusal: { } code, Fault: { } fault } =>
                TryNextOffering(claim, status, attempt, Refused(status, offering, code, wall) with { Reason = Brief(fault) }, wall),
            { Fault: { } fault, At: var at } when at + RetryDelay > wall => new ClaimStep(status, "CloudUnavailable", fault) { WakeAt = at + RetryDelay },
            _ => Ask(status, attempt),
        };
    }

    /// <summary>The instance that was started for the machine.</summary>
    public static ClaimStep Launched(NodeClaimStatus status, Instance instance) =>
        new(
            status with { InstanceID = instance.Id, Address = instance.PrivateAddress, LaunchedAt = ApiTime.Of(instance.Launched) },
            "Joining",
            $"Instance {instance.Id} boots")
        {
            Event = Notice.Normal("InstanceStarted", "Launch", $"Instance {instance.Id} ({instance.Type}, {instance.Zone}) was started"),
        };

    private static ClaimStep Ask(NodeClaimStatus status, InstanceAttempt attempt) =>
        new(status, "Launching", $"Asks EC2 for an instance {attempt.Offering.Type} in {attempt.Offering.Zone}")
        {
            Effect = new ClaimEffect.Launch(attempt),
        };

    private static ClaimStep Try(NodeClaim claim, NodeClaimStatus status, int number, ClaimedOffering offering, DateTimeOffset wall)
    {
        var token = Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes($"{claim.Metadata.Uid}/{number}")))[..32];
        var attempt = new InstanceAttempt { Number = number, Token = token, Offering = offering, At = ApiTime.Of(wall) };
        return Ask(status with { Attempt = attempt }, attempt);
    }

    /// <summary>The next offering that EC2 may have. A definite refusal started nothing, so it gets a token of its own.</summary>
    private static ClaimStep TryNextOffering(
        NodeClaim claim, NodeClaimStatus status, InstanceAttempt attempt, SoldOutOffering soldOut, DateTimeOffset wall)
    {
        status = status with { SoldOut = [.. status.SoldOut ?? [], soldOut] };
        return claim.Spec.Offerings.FirstOrDefault(other => !status.SoldOut.Any(none => none.Covers(other))) is { } next
            ? Try(claim, status, attempt.Number + 1, next, wall)
            : ClaimStep.Fail(status, "SoldOut", soldOut.Reason!);
    }

    private static SoldOutOffering SoldOut(ClaimedOffering offering, Shortage shortage, DateTimeOffset wall) => shortage switch
    {
        Shortage.Offering => new SoldOutOffering
        {
            Type = offering.Type,
            Zone = offering.Zone,
            Capacity = offering.Capacity,
            Until = ApiTime.Of(wall + OfferingRest),
        },
        Shortage.Subnet => new SoldOutOffering { Zone = offering.Zone, Until = ApiTime.Of(wall + LongRest) },
        Shortage.Type => new SoldOutOffering { Type = offering.Type, Capacity = offering.Capacity, Until = ApiTime.Of(wall + LongRest) },
        _ => new SoldOutOffering { Capacity = offering.Capacity, Until = ApiTime.Of(wall + LongRest) },
    };

    /// <summary>What else is refused with an offering: its type, its subnet, or everything that the pool asks for.</summary>
    private static SoldOutOffering Refused(NodeClaimStatus status, ClaimedOffering offering, string code, DateTimeOffset wall)
    {
        var until = ApiTime.Of(wall + LongRest);
        // The status keeps the code of an earlier refusal only within what EC2 said.
        var same = status.SoldOut?.Count(none => none.Reason?.Contains(code, StringComparison.Ordinal) == true) ?? 0;
        return same + 1 >= EnoughRefusals ? new SoldOutOffering { Until = until }
            : code.StartsWith("InvalidSubnet", StringComparison.Ordinal) ? new SoldOutOffering { Zone = offering.Zone, Until = until }
            : new SoldOutOffering { Type = offering.Type, Until = until };
    }

    private static string Brief(string message) => message[..Math.Min(message.Length, SoldOutOffering.MostReason)];
}
