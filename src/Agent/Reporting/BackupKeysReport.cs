using Daytwo.Agent.Procedures.Protocol;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Facts;
using Daytwo.AgentApi.Keys;
using Daytwo.AgentApi.Protocol;
using Daytwo.AgentApi.Rebuilding;
using Daytwo.Crds.Hosts;
using Daytwo.Kubernetes.Objects;

namespace Daytwo.Agent.Reporting;

/// <summary>What a machine provides for backups. A failure here does not keep it from reporting the rest.</summary>
internal static class BackupKeysReport
{
    /// <returns>Null when no recovery key is set.</returns>
    public static async Task<HostKeyCopy?> KeyCopy(HostSession session, CancellationToken ct)
    {
        try
        {
            return (await session.Ask(Verbs.CopyKeys, Nothing.Value, ct)).Copy is { } copy ? Of(copy) : null;
        }
        catch (HostException e)
        {
            return new HostKeyCopy { Problem = Shortened(e) };
        }
    }

    /// <param name="before">What was reported last.</param>
    /// <returns>Null when the machine seals nothing.</returns>
    public static async Task<HostSealedFiles?> Files(HostSession session, HostFacts facts, HostSealedFiles? before, CancellationToken ct)
    {
        try
        {
            if (await session.Ask(RebuildVerbs.SealFiles, Nothing.Value, ct) is not { Text: { } text, Kit: var kit } kept)
            {
                return null;
            }

            var copy = SealedFiles.Parse(text);
            return new HostSealedFiles
            {
                Sealed = text,
                SealedAt = ApiTime.Of(copy.SealedAt),
                HasRun = copy.HasRun,
                KitStore = kit?.Store,
                KitKeyID = kit?.BackupKeyId,
                LeftOut = kept.LeftOut is { } leftOut ? Shortened(leftOut) : null,
                NewlyLeftOut = kept.NewlyLeftOut is { } newly ? Shortened(newly) : null,
            };
        }
        catch (HostException e)
        {
            if (e.Busy)
            {
                return before is { RebuildUnfinished: true } ? null : before;
            }

            return new HostSealedFiles { Problem = Shortened(e), RebuildUnfinished = facts.IsBeingRebuilt ? true : null };
        }
    }

    /// <returns>Null when none is noted, or it cannot be renewed; then <c>daytwo status</c> warns before the one in use expires.</returns>
    public static async Task<string?> EtcdClient(HostSession session, Action<string> warn, CancellationToken ct)
    {
        try
        {
            var pem = await session.Ask(Verbs.RenewEtcdClient, Nothing.Value, ct);
            return pem.Length is > 0 and <= HostStatus.MaxEtcdClientLength ? pem : null;
        }
        catch (HostException e)
        {
            warn(e.Message);
            return null;
        }
    }

    private static string Shortened(HostException e) => Shortened(e.Message);

    private static string Shortened(string text) => text[..Math.Min(text.Length, HostKeyCopy.MaxProblemLength)];

    private static HostKeyCopy Of(SealedCopy copy)
    {
        if (copy.Text.Length > HostKeyCopy.MaxLength)
        {
            return new HostKeyCopy
            {
                Problem = $"the sealed keys have {copy.Text.Length} characters, and a Host takes {HostKeyCopy.MaxLength}: "
                    + "delete retired keys with 'daytwo cluster keys prune'",
            };
        }

        var backup = KeyBackup.Parse(copy.Text);
        return new HostKeyCopy
        {
            Sealed = copy.Text,
            Contents = copy.Contents,
            SealedAt = ApiTime.Of(backup.CreatedAt),
            RecoveryKey = backup.RecoveryKey,
            RecoveryKeySetAt = ApiTime.Of(copy.RecoveryKeySetAt),
            Stored = copy.IsStored ? true : null,
            NewIdentity = copy.HasNewIdentity ? copy.Identity : null,
        };
    }
}
