using System.Text;
using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Machines.Programs;
using Daytwo.Agent.Machines.Trials;
using Daytwo.Agent.Machines.Units;
using Daytwo.AgentApi.Facts;
using Daytwo.AgentApi.Protocol;
using Daytwo.AgentApi.Trials;

namespace Daytwo.Tests.Support.Machines;

/// <summary>A control plane machine whose programs only say their release, and start as their units and drop-ins say.</summary>
internal sealed class TrialMachine : IDisposable
{
    public const string Old = "v1.36.3";
    public const string New = "v1.37.1";

    public TrialMachine(TimeProvider time, string name = "c0")
    {
        Test = new TestMachine(name, time);
        HostComponent[] components = [.. TrialRecord.ControlPlane.Select(program => new HostComponent(program, program + ".service", []))];
        Test.Write(HostProfile.Path, new HostProfile("home", name, $"id of {name}", components) { Mirror = "/mirror" }.ToJson());
        foreach (var program in TrialRecord.ControlPlane)
        {
            Test.Write(UnitOf(program), $"[Service]\nExecStart=/opt/{program} --v=2\n");
            Test.Files.Write("/opt/" + program, Script(Old), MachineFiles.Executable);
        }

        Test.Services.OnRestart = RunAll;
        RunAll();
    }

    public TestMachine Test { get; }

    public TrialRecord? Record => new TrialFiles(Test.Files).Read();

    public static string UnitOf(string program) => $"/etc/systemd/system/{program}.service";

    public static string Script(string release) => $"#!/bin/sh\necho {release}";

    /// <summary>The release and the flags with which a program would start now.</summary>
    public string Start(string program = TrialRecord.ApiServer) =>
        string.Join(' ', [Test.Files.Read("/opt/" + program)!.Split(' ')[^1], .. Words(program).Skip(1)]);

    public async Task Begin(string program = TrialRecord.ApiServer, string release = New, string id = "1")
    {
        using var content = new MemoryStream(Encoding.UTF8.GetBytes(Script(release)));
        var digest = await new ProgramStore(Test.Files).Add(null, content, CancellationToken.None);
        await Ask(UpgradeVerbs.BeginTrial, new TrialRequest(id, program) { Digest = digest, Release = release });
    }

    public async Task<TAnswer> Ask<TOrder, TAnswer>(Verb<TOrder, TAnswer> verb, TOrder order)
    {
        await using var session = await Test.Connect();
        return await session.Ask(verb, order, CancellationToken.None);
    }

    public void RunAll()
    {
        foreach (var (index, program) in TrialRecord.ControlPlane.Index())
        {
            Test.Run(10 + index, program + ".service", [.. Words(program)]);
        }
    }

    public void Dispose() => Test.Dispose();

    private IReadOnlyList<string> Words(string program) => new UnitFiles(Test.Files).CommandOf(program + ".service").Words;
}
