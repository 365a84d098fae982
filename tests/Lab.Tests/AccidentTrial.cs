using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Daytwo.Waiting;

namespace Daytwo.Lab.Tests;

/// <summary>Lets an accident happen to a healthy lab, and does what its administrator would: ask status, and follow its advice.</summary>
internal sealed class AccidentTrial(TestLab lab)
{
    /// <summary>What status promises: from the accident to its name, and from the repair to "well".</summary>
    private static readonly TimeSpan Promise = TimeSpan.FromSeconds(60);

    private static readonly TimeSpan Settling = TimeSpan.FromMinutes(5);

    private string Tools => lab.File("tools");

    /// <returns>The first line of status during the accident.</returns>
    public async Task<string> Run(Accident accident)
    {
        await Prepare();
        var status = accident.TakesApiDown ? "daytwo status --spec cluster.yaml" : "daytwo status";
        try
        {
            (await Shell(accident.Cause)).Good();
            var command = await AwaitCause(accident, status);
            var text = await Shell(status);
            Note(text.Output);
            Assert.Equal(1, text.Code);
            Assert.Matches($"^{accident.Subject}: .*{accident.Says}", text.Output.Split('\n')[0]);

            if (accident.Command != Printed.NeedsTheMachine)
            {
                (await Shell(command)).Good();
            }

            if (accident.Command != Printed.Repairs)
            {
                (await Shell(accident.Repair)).Good();
            }

            await AwaitWell(Promise);
            return text.Output.Split('\n')[0];
        }
        finally
        {
            await Shell(accident.Repair);
        }
    }

    /// <summary>Asks status again and again while something planned happens.</summary>
    public async Task StaysWell(string script)
    {
        await Prepare();
        var work = Shell(script);
        var over = Task.WhenAll(work, Task.Delay(Promise, TestContext.Current.CancellationToken));
        var poll = new Poll(TimeProvider.System, TimeSpan.FromSeconds(2));
        var answer = await poll.Until(() => Shell("daytwo status"), said => said.Code != 0 || over.IsCompleted, CancellationToken.None);
        (await work).Good();
        answer.Good();
    }

    /// <returns>What a script prints, once the lab is well.</returns>
    public async Task<string> OutputOf(string script)
    {
        await Prepare();
        return (await Shell(script)).Good();
    }

    private static void Note(string text) => TestContext.Current.TestOutputHelper?.WriteLine(text);

    private static JsonNode[] Causes(ProcessResult answer) => answer.Output.StartsWith('{')
        ? [.. JsonNode.Parse(answer.Output)!["concerns"]!.AsArray().OfType<JsonNode>().Where(concern => concern["cause"] is null)]
        : [];

    private static string SubjectOf(JsonNode concern) => $"{concern["kind"]} {concern["name"]}";

    /// <summary>The first answer that is right must have been asked for in time.</summary>
    private static async Task<ProcessResult> Await(
        string what, Func<Task<ProcessResult>> ask, Func<ProcessResult, bool> right, TimeSpan limit)
    {
        var begun = TimeProvider.System.GetTimestamp();
        var answer = await new Poll(TimeProvider.System, TimeSpan.FromSeconds(2), limit).Until(ask, right, CancellationToken.None);
        Assert.True(right(answer), $"not {what} within {limit.TotalSeconds:0} s: {answer.Output}{answer.Error}");
        Note($"{what} after {TimeProvider.System.GetElapsedTime(begun).TotalSeconds:0} s");
        return answer;
    }

    /// <returns>The command that status prints with it.</returns>
    private async Task<string> AwaitCause(Accident accident, string status)
    {
        var answer = await Await("named", () => Shell(status + " -o json"), Names, Promise);
        Assert.True(Causes(answer).All(cause => SubjectOf(cause) == accident.Subject), $"there is a second cause: {answer.Output}");
        return (string)Causes(answer)[0]["command"]!;

        bool Names(ProcessResult said)
        {
            var causes = Causes(said);
            var blamed = causes.Where(cause => (string?)cause["kind"] is "Host" or "Node" && SubjectOf(cause) != accident.Subject);
            Assert.False(blamed.Any(), $"a healthy machine is blamed: {said.Output}");
            return causes is [var first, ..]
                && SubjectOf(first) == accident.Subject
                && Regex.IsMatch((string)first["problem"]!, accident.Says);
        }
    }

    private Task<ProcessResult> AwaitWell(TimeSpan limit) => Await("well", () => Shell("daytwo status"), said => said.Code == 0, limit);

    private async Task Prepare()
    {
        await lab.RequireUp();
        if (!Directory.Exists(Tools))
        {
            await LabStore.Start(lab, """{"continuous": {"interval": "10s", "keep": "2h"}}""");
            Directory.CreateDirectory(Tools);
            File.CreateSymbolicLink($"{Tools}/daytwo", Path.GetFullPath(DaytwoProgram.Executable));
            File.CreateSymbolicLink($"{Tools}/kubectl", Programs.Require("kubectl").Path);

            // In place of the administrator's ~/.ssh/config, so that a name always means a machine of the lab.
            await File.WriteAllTextAsync($"{Tools}/ssh", $"#!/bin/sh\nPATH=${{PATH#*:}} exec ssh -F {lab.File("ssh_config")} \"$@\"\n");
            File.SetUnixFileMode($"{Tools}/ssh", UnixFileMode.UserRead | UnixFileMode.UserExecute);
        }

        await AwaitWell(Settling);
    }

    private Task<ProcessResult> Shell(string script)
    {
        var environment = new Dictionary<string, string>
        {
            ["PATH"] = $"{Tools}:{Environment.GetEnvironmentVariable("PATH")}",
            ["KUBECONFIG"] = lab.File("kubeconfig"),
            ["LAB"] = lab.Name,
        };
        return DaytwoProgram.Run("/bin/sh", environment, null, "-ec", $"cd {lab.File("")}\n{script}");
    }
}
