using System.Collections.Immutable;
using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Runtime.Conditions;

namespace Daytwo.Operator.Tests.Hosts.Gating.Model;

/// <summary>What a machine has and runs. A copy is what <c>cluster replace</c> sets up from it.</summary>
internal sealed record SimulatedMachine
{
    public const string OldKey = "old";

    public const long SmallDatabase = 300L << 20;

    public required string Name { get; init; }

    public required DateTimeOffset CreatedAt { get; init; }

    public bool IsController => Name.StartsWith('c');

    /// <summary>What is sealed for it opens on no other machine, also not on one of its name.</summary>
    public string Identity => $"{Name} of {CreatedAt:HH:mm:ss}";

    public DateTimeOffset OffUntil { get; set; }

    /// <summary>After a step that left its programs down.</summary>
    public DateTimeOffset BrokenUntil { get; set; }

    /// <summary>Whether a task or a command has stopped its member of etcd.</summary>
    public bool IsMemberStopped { get; set; }

    public long RestoreEpoch { get; set; }

    public required ImmutableSortedDictionary<string, string> Versions { get; set; }

    public ImmutableSortedDictionary<KeyName, HostKey> KeyFiles { get; set; } = OldKeys();

    /// <summary>What its apiserver read when it last started.</summary>
    public ImmutableSortedDictionary<KeyName, HostKey> RunningKeys { get; set; } = OldKeys();

    public IReadOnlyList<string> TrustedAuthorities { get; set; } = [SimulatedAuthorities.Old];

    public string Signer { get; set; } = SimulatedAuthorities.Old;

    public HostAuthoritySuccessor? Successor { get; set; }

    /// <summary>The CA of its one certificate.</summary>
    public string Issuer { get; set; } = SimulatedAuthorities.Old;

    public DateTimeOffset IssuedAt { get; set; } = SimulatedCluster.Start;

    public long DatabaseBytes { get; set; } = SmallDatabase;

    public bool IsOn(DateTimeOffset now) => OffUntil <= now;

    public bool HasAccident(DateTimeOffset now) => !IsOn(now) || BrokenUntil > now;

    public bool IsMemberAway(DateTimeOffset now) => IsController && (IsMemberStopped || HasAccident(now));

    public HostStatus Report(DateTimeOffset now)
    {
        var conditions = new ConditionList([], 1, now);
        var authority = new HostAuthority { Name = AuthorityName.Etcd, Certificates = TrustedAuthorities };
        var status = new HostStatus
        {
            Role = HostRole.Worker,
            ReportedAt = now,
            RestoreEpoch = RestoreEpoch,
            Conditions = IsMemberStopped || HasAccident(now)
                ? conditions.False(ConditionTypes.Ready, "Fault", "a service does not run").ToList()
                : conditions.True(ConditionTypes.Ready, "Running", "all services run").ToList(),
            Programs = [.. Versions.Select(one => new HostProgram { Name = one.Key, Unit = one.Key + ".service", Version = one.Value })],
            Certificates = [Certificate()],
            Authorities = [authority],
            Keys = [new HostKey { Name = KeyName.ServiceAccounts }],
        };
        return !IsController ? status : status with
        {
            Role = HostRole.Controller,
            AgentCertificate = Identity,
            Authorities = [authority with { Signer = SimulatedAuthorities.IdOf(Signer), Successor = Successor }],
            Keys = [.. KeyFiles.Values],
            Etcd = new HostEtcdMember
            {
                MemberID = Name,
                Role = Name == "c0" ? "Leader" : "Follower",
                DatabaseBytes = DatabaseBytes,
                InUseBytes = SmallDatabase,
                QuotaBytes = 8L << 30,
            },
        };
    }

    /// <summary>Starts the apiserver with the keys in its files.</summary>
    public void LoadKeys() => RunningKeys = KeyFiles =
        KeyFiles.ToImmutableSortedDictionary(key => key.Key, key => key.Value with { RestartPending = null });

    private HostCertificate Certificate() => new()
    {
        Path = "/client.pem",
        Renewable = true,
        SignedBy = SimulatedAuthorities.IdOf(Issuer),
        ValidFrom = IssuedAt,
        ExpiresAt = IssuedAt.AddDays(365),
    };

    private static ImmutableSortedDictionary<KeyName, HostKey> OldKeys() => Enum.GetValues<KeyName>()
        .ToImmutableSortedDictionary(name => name, name => new HostKey { Name = name, Active = OldKey, Trusted = [OldKey] });
}
