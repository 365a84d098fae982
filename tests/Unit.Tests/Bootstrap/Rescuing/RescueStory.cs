using System.Collections.Concurrent;
using System.Security.Cryptography;
using Daytwo.AgentApi.Description;
using Daytwo.AgentApi.Keys;
using Daytwo.AgentApi.Protocol;
using Daytwo.AgentApi.State;
using Daytwo.Bootstrap.Rescuing;
using Daytwo.Bootstrap.Spec;
using Daytwo.Pki.Issuing;
using Daytwo.Unit.Tests.Bootstrap.Support;

namespace Daytwo.Unit.Tests.Bootstrap.Rescuing;

/// <summary>A cluster with nothing to rescue, until a test changes something. Each program has its certificate in /PROGRAM.crt.</summary>
public abstract class RescueStory
{
    private protected static readonly DateTimeOffset Now = new(2026, 12, 22, 4, 15, 0, TimeSpan.Zero);

    private protected static readonly FoundAuthorityKey Signer =
        new(Authority.Cluster, "/ca.crt", "/ca.key", Now.AddYears(1)) { Subject = "CN=ca" };

    protected RescueStory()
    {
        Machines = new ScriptedMachines(Clock);
        Machines.On(Verbs.Describe, (name, _) => Of(name));
        Machines.On(Verbs.Identity, (name, _) =>
            new IdentityAnswer(new ClusterIdentity("digest", new Dictionary<Authority, string> { [Authority.Cluster] = $"CA of {name}" })));
        Machines.On(Verbs.RequestRenewal, (name, path) =>
            new SigningRequest(path, path == "/etcd.crt" ? Authority.Etcd : Authority.Cluster, Request(name)));
        Machines.On(Verbs.Sign, (name, requests) => requests.ToDictionary(request => request.Path, _ => $"signed by {name}"));
        Machines.On(Verbs.ListStartedMembers, (_, _) => []);
    }

    private protected HurriedClock Clock { get; } = new(Now);

    private protected ScriptedMachines Machines { get; }

    private protected ClusterSpec Spec { get; set; } = SpecReader.Read(SpecSample.Text, "the sample");

    private protected Dictionary<string, HostDescription> Found { get; } = new() { ["c0"] = new() { AuthorityKeys = [Signer] } };

    private protected ConcurrentQueue<string> Progress { get; } = new();

    /// <summary>Certificates that were installed and units that were restarted, in their order.</summary>
    private protected string Changes => string.Join(", ", Machines.Heard
        .Where(one => one.Verb == Verbs.InstallCertificate.Name || one.Verb == Verbs.RestartRescued.Name)
        .Select(one => $"{one.Machine} {(one.Verb == Verbs.RestartRescued.Name ? one.Content : one.Content.GetProperty("path"))}"));

    private protected static FoundCertificate Expired(string program) =>
        new($"/{program}.crt", "CN=it", Signer.Subject, Now.AddDays(-1)) { Key = $"/{program}.key", Programs = [program] };

    private protected static FoundProgram Program(string name) => new(name, name, "", new Dictionary<string, string>());

    private protected static string Request(string commonName)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        return new CertificateProfile { CommonName = commonName, Server = true }.Request(key);
    }

    private protected HostDescription Of(string machine) => Found.GetValueOrDefault(machine) ?? new();

    /// <summary>Lets a machine run these programs, each in a unit of its name and with an expired certificate.</summary>
    private protected void Expire(string machine, params string[] programs) =>
        Found[machine] = Of(machine) with { Programs = [.. programs.Select(Program)], Certificates = [.. programs.Select(Expired)] };

    private protected void SeparateEtcd() =>
        Spec = Spec with { Adopted = true, Etcd = [new MachineSpec { Name = "e0", Address = "10.240.0.30" }] };

    private protected CertificateRescue Rescue(string[]? rebuilt = null) =>
        new(Spec, Machines.Open, Clock, (name, what) => Progress.Enqueue($"{name} {what}")) { Rebuilt = rebuilt };
}
