namespace Daytwo.Lab.Tests;

/// <summary>A reader's computer in the network of a lab: programs, ssh, a kubeconfig and the bucket's credentials.</summary>
internal sealed class ReaderDesk
{
    private readonly string _lab;
    private readonly Dictionary<string, string> _environment;

    public ReaderDesk(string lab, string kubeconfig)
    {
        var ofLab = $"/var/lib/daytwo-lab/{lab}/";
        (_lab, Folder) = (lab, ofLab + "reader/");
        var bin = Directory.CreateDirectory(Folder + "bin").FullName;
        File.CreateSymbolicLink(bin + "/daytwo", DaytwoProgram.Executable);
        File.CreateSymbolicLink(bin + "/kubectl", Programs.Require("kubectl").Path);

        // ssh takes its configuration from no variable, and that of the user must stay as it is.
        File.WriteAllText(bin + "/ssh", $"#!/bin/sh\nexec /usr/bin/ssh -F {ofLab}ssh_config \"$@\"\n");
        File.SetUnixFileMode(bin + "/ssh", UnixFileMode.UserRead | UnixFileMode.UserExecute);
        File.WriteAllText(Folder + "kubeconfig", kubeconfig);
        _environment = new Dictionary<string, string>
        {
            ["PATH"] = $"{bin}:{Environment.GetEnvironmentVariable("PATH")}",
            ["KUBECONFIG"] = Folder + "kubeconfig",
            ["AWS_ACCESS_KEY_ID"] = "lab",
            ["AWS_SECRET_ACCESS_KEY"] = File.ReadAllText(ofLab + "store_key"),
        };
    }

    public string Folder { get; }

    /// <summary>Runs lines of shell until one fails. The output has their errors, too.</summary>
    public async Task<ProcessResult> Run(string commands)
    {
        var done = await Try(commands);
        TestContext.Current.SendDiagnosticMessage("{0}", $"{commands}\n{done.Output}");
        return done;
    }

    /// <summary>The same without a line in the test's log, for commands that are repeated.</summary>
    public Task<ProcessResult> Try(string commands) => DaytwoProgram.Run(
        "nsenter", _environment, null, $"--net=/run/netns/daytwo-{_lab}", "sh", "-ec", $"exec 2>&1; cd {Folder}\n{commands}");
}
