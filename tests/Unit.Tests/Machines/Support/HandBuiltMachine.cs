using System.Security.Cryptography;
using System.Text;
using Daytwo.Agent.Machines;
using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Procedures.Description;
using Daytwo.AgentApi.Description;
using Daytwo.AgentApi.Facts;
using Daytwo.AgentApi.Members;
using Daytwo.Pki.Issuing;
using Daytwo.Unit.Tests.Machines.Pods;
using Daytwo.Unit.Tests.Machines.Restoring;

namespace Daytwo.Unit.Tests.Machines.Support;

/// <summary>An empty machine in a folder, which is an adopted one from its first service on. It starts no real program.</summary>
internal sealed class HandBuiltMachine : IDisposable
{
    public const string Binary = "\u007fELF";

    public static readonly DateTimeOffset Now = new(2027, 1, 1, 0, 0, 0, TimeSpan.Zero);

    /// <summary>Without its CA file, no connection is tried.</summary>
    private static readonly EtcdAccess NoEtcd = new("https://etcd.invalid", "/missing.crt", "", "");

    private HostProfile _profile = new("prod", "c0", "id of c0", []) { Adopted = true, Etcd = NoEtcd };
    private CertificateAuthority? _authority;

    public HandBuiltMachine(TimeProvider? time = null, StandInPrograms? programs = null)
    {
        Test = new TestMachine("c0", time ?? new HurriedClock(Now));
        Programs = programs ?? new StandInPrograms();
        Services = new NotedServices(Test.Services);
        Machine = Test.Machine with { Services = Services, Components = Services };
    }

    public TestMachine Test { get; }

    public NotedServices Services { get; }

    public StandInPrograms Programs { get; }

    public Machine Machine
    {
        get => StandInPrograms.AreInUse ? field : throw new InvalidOperationException("this test would start real programs");
        set;
    }

    public MachineFiles Files => Test.Files;

    /// <summary>What was done to services, in order.</summary>
    public string Calls => string.Join(", ", Services.Calls.Where(call => call != "read units"));

    public double Seconds => Machine.Time.GetElapsedTime(0).TotalSeconds;

    public CertificateAuthority Authority => _authority ??= NewAuthority("Kubernetes");

    public HostProfile Profile
    {
        get => _profile;
        set => Write(HostProfile.Path, (_profile = value).ToJson());
    }

    public static CertificateAuthority NewAuthority(string name, int fromDay = -10) =>
        CertificateAuthority.Create(name, Now.AddDays(fromDay), TimeSpan.FromDays(1000));

    public static string Encode(string text) => Convert.ToBase64String(Encoding.UTF8.GetBytes(text));

    public void Write(string path, string text = "") => Test.Write(path, text);

    public void Install(string path) => Files.Write(path, Binary + path, MachineFiles.Executable);

    /// <summary>Gives it an enabled service, whose program is in /opt/bin.</summary>
    /// <param name="command">Such as <c>etcd --name=c0</c>.</param>
    public void SetUp(string command, bool runs = true, string settings = "")
    {
        var program = command.Split(' ')[0];
        var unit = program + ".service";
        Install("/opt/bin/" + program);
        Write("/etc/systemd/system/" + unit, $"[Service]\nExecStart=/opt/bin/{command}\n{settings}\n");
        Test.Services.Starts[unit] = "/opt/bin/" + command;
        _ = Test.Services.Enable([unit], default);
        Note(program, unit);
        if (runs)
        {
            Test.Run(ProcessOf(program), unit, ("/opt/bin/" + command).Split(' ', StringSplitOptions.RemoveEmptyEntries));
            _ = Test.Services.Launch(unit, default);
        }
    }

    /// <summary>Gives it a kubelet, and the manifest of etcd.</summary>
    public void SetUpEtcdPod()
    {
        string[] command = ["etcd", "--name=c0", "--data-dir=/data", "--initial-cluster=c0=http://localhost:2380"];
        SetUp("kubelet --pod-manifest-path=" + KubeadmMachine.Manifests);
        Write(KubeadmMachine.Manifests + "/etcd.yaml", KubeadmMachine.Manifest("etcd", command));
        Test.Services.Starts["etcd.pod"] = string.Join(' ', command);
        Services.Details["etcd.pod"] = start => start with { Image = "etcd:3.6.4" };
        _ = Test.Services.Enable(["etcd.pod"], default);
        Note("etcd", "etcd.pod");
    }

    public void Note(string program, string unit) =>
        Profile = Profile with { Components = [.. Profile.Components.Append(new(program, unit, [])).DistinctBy(one => one.Program)] };

    public int ProcessOf(string program) => 10 + Profile.Components.Select(one => one.Program).ToList().IndexOf(program);

    /// <summary>Lets a process be older than all files.</summary>
    public void StartLongAgo(string program)
    {
        Write("/proc/stat", "btime 1000\n");
        Write($"/proc/{ProcessOf(program)}/stat", $"1 ({program}) " + string.Join(' ', Enumerable.Repeat(0, 30)));
    }

    public void Break(string unit) => Test.Services.Faults = asked => asked == unit ? "broken" : null;

    /// <summary>Writes STEM.crt and STEM.key of a CA.</summary>
    public void WriteAuthority(string stem, CertificateAuthority? authority = null)
    {
        Write(stem + ".crt", (authority ?? Authority).CertificatePem + "\n");
        Write(stem + ".key", (authority ?? Authority).ExportKeyPem() + "\n");
    }

    /// <summary>Writes STEM.crt and STEM.key, valid for 90 days.</summary>
    public void Issue(string stem, CertificateAuthority? by = null, CertificateProfile? profile = null)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        profile ??= new CertificateProfile { CommonName = Path.GetFileName(stem), Client = true };
        Write(stem + ".crt", (by ?? Authority).Sign(RequestedCertificate.Read(profile.Request(key)), TimeSpan.FromDays(90), Now) + "\n");
        Write(stem + ".key", key.ExportPkcs8PrivateKeyPem() + "\n");
    }

    /// <summary>Writes STEM.conf, a kubeconfig with a new certificate and without a server.</summary>
    public void IssueLogin(string stem, bool isEmbedded = false)
    {
        Issue(stem);
        var user = isEmbedded
            ? $"client-certificate-data: {Encode(Files.Read(stem + ".crt")!)}, client-key-data: {Encode(Files.Read(stem + ".key")!)}"
            : $"client-certificate: {stem}.crt, client-key: {stem}.key";
        Write(stem + ".conf", $"users: [{{user: {{{user}}}}}]\n");
    }

    public Task<HostDescription> Describe() => DescriptionReader.Files(Machine, default);

    public void Dispose()
    {
        _authority?.Dispose();
        Test.Dispose();
    }
}
