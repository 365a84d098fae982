using System.Net.Sockets;
using System.Runtime.InteropServices;
using System.Text.Json;
using Daytwo.Agent.Machines.Files;
using Daytwo.AgentApi;
using static Daytwo.Agent.Procedures.Sandboxing.SystemCalls;

namespace Daytwo.Agent.Procedures.Sandboxing;

/// <summary>Turns a new process of root into a job of a <see cref="Sandbox"/>.</summary>
/// <remarks>
/// Guarantee: the job starts only when all of this is in place. It runs as a user who owns nothing else. Of the machine's files it sees
/// only the libraries, so it reaches no key that was left readable, and no socket of a KMS plugin. Unless it needs the network, it has only
/// loopback. systemd has settings for most of that, but starts a unit without those that the machine does not allow.
/// </remarks>
public static class Confinement
{
    /// <summary>From a range that neither distributions nor systemd give out. Containers often run as nobody.</summary>
    public const uint User = 61100;

    private static readonly string[] FromMachine =
        ["/lib", "/lib64", "/usr/lib", "/usr/lib64", "/etc/ld.so.cache", "/dev/null", "/dev/random", "/dev/urandom"];

    private static readonly string[] Namespaces = ["mnt", "net", "ipc"];

    /// <summary>Guides to hardening switch namespaces off, and the kernel then speaks of a full disk.</summary>
    /// <returns>Null when the machine's settings allow all that <see cref="Enter"/> needs.</returns>
    public static string? Obstacle(MachineFiles files)
    {
        var off = Namespaces.Select(kind => $"max_{kind}_namespaces").FirstOrDefault(name => files.Read("/proc/sys/user/" + name)?.Trim() == "0");
        return off is null
            ? null
            : $"user.{off} is 0, so the sandbox of a restore test or a rehearsal cannot start: "
                + $"run 'sysctl user.{off}=1000', and correct /etc/sysctl.d";
    }

    /// <summary>Returns only when it has failed, and the answer says why.</summary>
    /// <remarks>Namespaces belong to a thread. So nothing here awaits, and the start of the job ends all other threads.</remarks>
    public static void Enter(JobFolder folder)
    {
        var plan = JsonSerializer.Deserialize(File.ReadAllText(folder.Plan), SandboxJson.Default.SandboxPlan)!;
        using var order = File.OpenHandle(folder.Order);
        using var answer = File.OpenHandle(folder.Answer, FileMode.Open, FileAccess.Write, FileShare.ReadWrite);
        try
        {
            var program = Environment.ProcessPath!;
            var (parts, variables) = PartsOf(program);
            UseAsStandard(order, answer);
            if (!plan.HasNetwork)
            {
                LoopbackNetwork.Enter();
            }

            EnterRoot(folder, parts);
            BecomeUser(User);
            // A write above the limit then fails with a message.
            IgnoreFileSizeSignal();
            string[] environment =
            [
                "HOME=" + SandboxPaths.Work, "TMPDIR=" + SandboxPaths.Work, "DOTNET_EnableDiagnostics=0", .. variables,
                .. plan.Variables.Select(variable => $"{variable.Key}={variable.Value}"),
            ];
            Execute(program, ["agent", "sandboxed", plan.Job], environment);
        }
        catch (Exception e) when (e is HostException or IOException or UnauthorizedAccessException or SocketException)
        {
            var failure = new SandboxAnswer { Failure = $"this machine allows no sandbox, so nothing was started: {e.Message}" };
            RandomAccess.Write(answer, JsonSerializer.SerializeToUtf8Bytes(failure, SandboxJson.Default.SandboxAnswer), 0);
        }
    }

    /// <summary>A published program is one file. Another one is a folder of assemblies, and needs .NET.</summary>
    private static (string[] Paths, string[] Variables) PartsOf(string program)
    {
        if (!File.Exists(program + ".dll"))
        {
            return ([program], []);
        }

        var dotnet = Path.GetFullPath(Path.Combine(RuntimeEnvironment.GetRuntimeDirectory(), "../../.."));
        return ([AppContext.BaseDirectory, dotnet], ["DOTNET_ROOT=" + dotnet]);
    }

    private static void EnterRoot(JobFolder folder, string[] program)
    {
        var root = folder.Root;
        SetUsualMask();
        Unshare(NewMounts | NewIpc, "a mount namespace");
        KeepMountsPrivate();
        Bind(root, root);
        foreach (var path in FromMachine.Concat(program).Where(Path.Exists))
        {
            Show(path, root + path);
        }

        Show(folder.Shared, root + SandboxPaths.Shared);
        Directory.CreateDirectory(root + "/proc");
        // Before Linux 5.8, and in some containers, the processes of others cannot be hidden.
        if (!TryMountOwnProcesses(root + "/proc"))
        {
            Bind("/proc", root + "/proc");
        }

        ChangeRoot(root);
        Directory.SetCurrentDirectory(SandboxPaths.Work);
    }

    private static void Show(string source, string target)
    {
        if (Directory.Exists(source))
        {
            Directory.CreateDirectory(target);
        }
        else if (!File.Exists(target))
        {
            Directory.CreateDirectory(Path.GetDirectoryName(target)!);
            File.WriteAllBytes(target, []);
        }

        Bind(source, target);
    }
}
