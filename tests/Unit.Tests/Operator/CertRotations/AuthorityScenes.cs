using Daytwo.AgentApi.Authorities;
using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Crds.Rotations;
using Daytwo.Operator.CertRotations;
using Daytwo.Pki.Issuing;
using static Daytwo.Unit.Tests.Operator.CertRotations.RotationScenes;

namespace Daytwo.Unit.Tests.Operator.CertRotations;

/// <summary>Single moments of the replacement of the CA "old" by "new".</summary>
internal static class AuthorityScenes
{
    public const string Old = "signs:old trusts:old", Prepared = Old + " has:new", Both = Prepared + " trusts:new";
    public const string New = "signs:new trusts:new", Switched = New + " has:old trusts:old", Later = "signs:later trusts:later";

    public static readonly CertRotationSpec EtcdCa = new() { Authority = AuthorityName.Etcd };
    public static readonly Dictionary<string, CertificateAuthority> Authorities =
        "old new later".Split(' ').ToDictionary(name => name, name => CertificateAuthority.Create(name, Now, TimeSpan.FromDays(100)));

    public static string? Id(string? name) => name is null ? null : AuthorityId.Of(Authorities[name].CertificatePem);

    public static RotationSeen Scene(string how, AuthorityPhase phase, params Host[] hosts)
    {
        var boxes = how.Values("sealed") is [_, ..] names ? names.ToDictionary(name => name, _ => "box") : null;
        var progress = new AuthorityProgress { Phase = phase, Previous = Id("old"), Signer = Id("new"), Sealed = boxes };
        var spec = EtcdCa with { Undo = how == "undo", DistrustOld = how == "distrust" };
        return Seen(spec, new() { Authority = progress }, hosts) with { Task = how == "task" ? TaskOf("c1", HostTaskState.Running) : null };
    }

    public static Host Member(string name, string state)
    {
        var (signer, next, keyless) = (state.Value("signs"), state.Value("has"), state.Value("keyless"));
        var cross = next is null or "old" ? null : Authorities[signer!].CrossSign(Authorities[next], Now);
        var authority = new HostAuthority
        {
            Name = AuthorityName.Etcd,
            Signer = Id(signer),
            Issued = state.Value("issued")?.Split(','),
            Certificates = [.. state.Values("trusts").Select(one => Authorities[one].CertificatePem)],
            Successor = next is null ? null : new() { Certificate = Authorities[next].CertificatePem, Cross = cross },
        };
        return Machine(name, new()
        {
            Authorities = [authority],
            AgentCertificate = name,
            Rotations = state.Values("did"),
            Certificates = [new() { Path = keyless ?? "/a.pem", SignedBy = Id(state.Value("shows")), Renewable = keyless is null }],
            Programs = [new() { Name = "etcd", Unit = "etcd." + (state.Value("in") ?? "service") }, new() { Name = "kubelet" }],
            KeyCopy = state.Value("copy") is { } copy ? new() { Sealed = copy, Contents = copy } : null,
        });
    }
}
