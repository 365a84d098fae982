using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Crds.Rotations;
using Daytwo.Operator.CertRotations;
using Daytwo.Operator.Hosts;
using Daytwo.Runtime.Rules;
using static Daytwo.Unit.Tests.Operator.CertRotations.RotationScenes;

namespace Daytwo.Unit.Tests.Operator.CertRotations;

/// <summary>Single moments of the replacement of the key "old" by "new".</summary>
internal static class KeyScenes
{
    public const string Old = "uses:old trusts:old", Prepared = Old + " has:new", Both = Prepared + " trusts:new";
    public const string New = "uses:new trusts:new", Switched = New + " has:new trusts:old";

    public static readonly CertRotationSpec Tokens = new() { Key = KeyName.ServiceAccounts }, AtRest = new() { Key = KeyName.Encryption };
    public static readonly KeyProgress Ripe = new() { SwitchedAt = Now, DropAt = Now, Rewrite = new() { Left = 0, Revision = 7 } };

    private static readonly string[] Programs = ["etcd", "kubelet", "kube-apiserver", "kube-controller-manager"];

    public static string Step(Decision<CertRotationStatus, MachineEffect> decision)
    {
        var order = decision.Effect as MachineEffect.Order;
        var key = order?.Spec.Key;
        return Words(
            decision.Status.Authority!.Phase, order?.Host.Metadata.Name, key?.Step, key?.Id, key?.Revision, key?.Tokens?.Single(),
            key?.Receivers?.Values.Single(), order?.Spec.Restart?.Unit, order?.Spec.Defragment is null ? null : "Defragment");
    }

    public static RotationSeen Scene(CertRotationSpec spec, AuthorityPhase phase, KeyProgress progress, params Host[] hosts) =>
        Seen(spec, new() { Authority = new() { Phase = phase, Previous = "old", Signer = "new" }, Key = progress }, hosts);

    public static Host Member(string name, string state)
    {
        var key = new HostKey
        {
            Active = state.Value("uses"),
            Trusted = state.Values("trusts"),
            Next = state.Value("has"),
            Previous = state.Value("was"),
            Jwks = state.Value("jwks"),
            StaleTokens = Number("stale"),
            RestartPending = state.Value("pending") is not null,
            Holders = [.. state.Values("holder").Select(id => new HostTokenHolder { Name = "pod a/b", Key = id == "unknown" ? null : id })],
        };
        var fault = state.Value("ready");
        var status = new HostStatus
        {
            Keys = [key with { Name = KeyName.Encryption }, key with { Name = KeyName.ServiceAccounts }],
            AgentCertificate = name,
            Programs = [.. Programs.Select(program => new HostProgram { Name = program, Unit = program + ".service" })],
            Conditions = [new() { Type = "Ready", Status = fault is null ? "True" : "False", Reason = fault ?? "" }],
            Etcd = state.Value("etcd") is { } role ? new() { MemberID = name, Role = role } : null,
            KeyCopy = state.Value("copy") is { } copy ? new() { Sealed = copy, Contents = copy } : null,
        };
        return Machine(name, status, Number("silent"));

        int Number(string word) => Convert.ToInt32(state.Value(word), System.Globalization.CultureInfo.InvariantCulture);
    }
}
