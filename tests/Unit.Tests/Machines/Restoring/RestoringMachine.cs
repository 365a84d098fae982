using System.Text.Json;
using Daytwo.Agent.Machines;
using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Machines.Programs;
using Daytwo.Agent.Procedures.Restoring;
using Daytwo.AgentApi.Facts;
using Daytwo.AgentApi.Members;
using Daytwo.AgentApi.Protocol;
using Daytwo.AgentApi.Restoring;

namespace Daytwo.Unit.Tests.Machines.Restoring;

/// <summary>An adopted machine in a folder. It runs no program, and reaches no etcd but that of <see cref="ServeEtcd"/>.</summary>
internal sealed class RestoringMachine : IAsyncDisposable
{
    public const string Api = "kube-apiserver kube-controller-manager kube-scheduler", Both = "etcd " + Api;
    public const string Data = "/var/lib/etcd", Folder = Data + "/restore-one", Database = Data + "/member/snap/db";
    public const string Journal = MachineFiles.Own + "restore.json", KeyFile = "/etc/kubernetes/encryption.yaml";

    private readonly List<string> _programs;
    private StandInEtcd? _etcd;

    public RestoringMachine(string programs = Both)
    {
        Services = new NotedServices(Test.Services);
        Machine = Test.Machine with { Services = Services, Components = Services };
        _programs = [.. programs.Split(' ')];
        _programs.ForEach(program => SetUp(program));
        SetAdopted(true);
    }

    public static RestoreOrder Order { get; } =
        RestoreOrder.ForDrill("one", "", new string('e', 64)) with { Snapshot = "of-monday", Digest = "d" };

    public TestMachine Test { get; } = new("c0", new FakeTimeProvider(new DateTimeOffset(2026, 12, 22, 4, 15, 0, TimeSpan.Zero)));

    public NotedServices Services { get; }

    public Machine Machine { get; set; }

    public MachineFiles Files => Test.Files;

    public MemberRestore Restore => new(Machine, new ProgramStore(Files));

    /// <summary>A database whose first record has the revision 2.</summary>
    public static byte[] DatabaseOf(params (string Key, byte[] Value)[] records) => new BoltImage()
        .Bucket("key", records.Select((record, index) => Entries.Put(2 + index, record.Key, record.Value)))
        .Bucket("meta", Entries.Meta())
        .Build(digest: false);

    /// <summary>An EncryptionConfiguration for Secrets, with one key and without plain text.</summary>
    public static string KeysWith(string name, int length = 32) =>
        $$"""
        apiVersion: apiserver.config.k8s.io/v1
        kind: EncryptionConfiguration
        resources:
        - resources: [secrets]
          providers: [aesgcm: {keys: [{name: {{name}}, secret: "{{Convert.ToBase64String(new byte[length])}}"}]}]
        """;

    public void SetUp(string program, string flags = "")
    {
        var command = $"{program} {(program == "etcd" ? $"--data-dir={Data} " : "")}{flags}";
        Test.Write("/opt/" + program, "old " + program);
        Test.Write($"/etc/systemd/system/{program}.service", $"[Service]\nExecStart=/opt/{command}\n");
        Test.Run(10 + _programs.IndexOf(program), program + ".service", ("/opt/" + command).Trim().Split(' '));
        // Without its folder, nothing asks the program for its version or tries its flags.
        Test.Services.Starts[program + ".service"] = command;
        _ = Test.Services.Enable([program + ".service"], default);
    }

    public void End(string program) => Files.DeleteFolder($"/proc/{10 + _programs.IndexOf(program)}");

    public void SetImage(string program, string tag) =>
        Services.Details[program + ".service"] = start => start with { Image = $"{program}:{tag}" };

    public void SetAdopted(bool adopted)
    {
        var etcd = _etcd is null ? new EtcdAccess("https://etcd.invalid", "/missing.crt", "", "") : new EtcdAccess(_etcd.Url, "", "", "");
        HostComponent[] components = [.. _programs.Select(program => new HostComponent(program, program + ".service", []))];
        var profile = new HostProfile("home", "c0", "", components) { Adopted = adopted, Etcd = etcd, Mirror = "/mirror" };
        Test.Write(HostProfile.Path, profile.ToJson());
    }

    public async Task<StandInEtcd> ServeEtcd()
    {
        _etcd = new StandInEtcd();
        await _etcd.Start();
        Machine = Machine with { HasNetwork = true };
        SetAdopted(true);
        return _etcd;
    }

    public void Note(RestorePhase phase, RestoreOrder? order = null, bool undo = false) =>
        Test.Write(Journal, JsonSerializer.Serialize(new RestoreJournal(order ?? Order, phase, undo), HostsJson.Default.RestoreJournal));

    public void Write(string path, byte[] content)
    {
        Test.Write(path, "");
        File.WriteAllBytes(Files.Locate(path), content);
    }

    public async ValueTask DisposeAsync()
    {
        await (_etcd?.DisposeAsync() ?? default);
        Test.Dispose();
    }
}
