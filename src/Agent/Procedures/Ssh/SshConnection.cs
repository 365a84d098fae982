using System.Diagnostics;
using System.Globalization;
using System.Runtime.InteropServices;
using System.Security.Cryptography;
using System.Text;
using Daytwo.Agent.Machines.Commands;
using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Machines.Programs;
using Daytwo.Agent.Procedures.Protocol;
using Daytwo.AgentApi;
using Daytwo.Releases;
using Daytwo.Streams;

namespace Daytwo.Agent.Procedures.Ssh;

/// <summary>
/// Starts <c>daytwo agent exec</c> on machines through the system's <c>ssh</c>, so that the user's configuration, agent and jump hosts
/// work.
/// </summary>
/// <param name="program">The published program; a machine first gets the build for its architecture, unless it has it.</param>
public sealed class SshConnection(string program)
{
    /// <summary>
    /// What the machine's shell runs. Its arguments are the digest and the size of the program for x86-64, then for arm64. It reads its
    /// program from the connection when it is missing; the rest of the connection belongs to the agent. Two commands may do that at
    /// once, so each has a file of its own.
    /// </summary>
    internal const string Script =
        $"""
        m=$(uname -m); [ "$(getconf LONG_BIT 2>/dev/null)" != 32 ] || m=32-bit
        case $m in x86_64) ;; aarch64) shift 2 ;; *) echo "its Linux is $m; Daytwo needs a 64-bit one for x86-64 or arm64" >&2; exit 1 ;; esac
        d={ProgramStore.Folder}; p=$d$1
        if [ ! -x "$p" ]; then
          echo "{AgentReplies.Question}$m"; [ "$1" != none ] || exit 1
          n=$p.$$.new; trap "rm -f $n" EXIT
          umask 077; mkdir -p "$d" && head -c "$2" > "$n" || exit 1
          echo "$1  $n" | sha256sum --check --status || exit 1
          chmod 755 "$n" && mv "$n" "$p" || exit 1
          if [ ! -x "$p" ]; then echo "$d is on a file system with noexec: mount {MachineFiles.Own} with exec; see docs/reference/adopting.md" >&2; exit 1; fi
        fi
        exec "$p" agent exec
        """;

    /// <summary>Runs a script as root, for any login user. It takes the script, and then the script's arguments.</summary>
    private const string AsRoot = """r=; [ "$(id -u)" = 0 ] || r="sudo -n"; exec $r sh -c "$1" daytwo "$2" "$3" "$4" "$5" """;

    private const int MaxErrorCharacters = 16 << 10;

    private static readonly TimeSpan ExitTimeout = TimeSpan.FromSeconds(5);

    private readonly DaytwoBuilds _builds = new(program);

    /// <summary>The arguments of the script.</summary>
    private string Offer => field ??= string.Join(' ', Architectures.All.Select(Describe));

    /// <exception cref="HostException">The machine cannot be reached, or refuses; the message has what ssh says.</exception>
    public async Task<HostSession> Open(SshTarget target, CancellationToken ct)
    {
        var process = Start(Arguments(target));
        var said = LastWords(process.StandardError);
        var orders = process.StandardInput.BaseStream;
        var replies = HostSession.Lines(process.StandardOutput.BaseStream);
        var session = new HostSession(
            target.Name, orders, new AgentReplies(replies, SendProgram), () => Explain(process, said), () => End(process, replies));
        try
        {
            await session.Greet(ct);
            return session;
        }
        catch
        {
            await session.DisposeAsync();
            throw;
        }

        async Task SendProgram(Architecture architecture)
        {
            await using var file = File.OpenRead(
                _builds.Present.GetValueOrDefault(architecture) ?? throw new HostException(target.Name, _builds.Missing(architecture)));
            try
            {
                await file.CopyToAsync(orders, ct);
                await orders.FlushAsync(ct);
            }
            catch (IOException e)
            {
                throw new HostException($"{target.Name} does not take Daytwo's binary: {await Explain(process, said)}", e);
            }
        }
    }

    /// <summary>A connection from a machine to a port that only the machine reaches.</summary>
    public static Stream Tunnel(SshTarget through, string host, int port) =>
        new SshTunnel(Start([.. Options(through), "-W", $"{host}:{port}", "--", through.Address]));

    private string Describe(Architecture architecture)
    {
        if (!_builds.Present.TryGetValue(architecture, out var path))
        {
            return "none 0";
        }

        using var file = File.OpenRead(path);
        return string.Create(CultureInfo.InvariantCulture, $"{Convert.ToHexStringLower(SHA256.HashData(file))} {file.Length}");
    }

    private string[] Arguments(SshTarget target) =>
        [.. Options(target), "-T", "--", target.Address, $"sh -c '{AsRoot}' daytwo '{Script}' {Offer}"];

    internal static string[] Options(SshTarget target) =>
    [
        "-o", "BatchMode=yes", "-o", "ConnectTimeout=30", "-o", "ServerAliveInterval=15",
        .. target.Configuration is { } file ? ["-F", file] : Array.Empty<string>(),
        .. target.IsNew ? ["-o", "StrictHostKeyChecking=accept-new"] : Array.Empty<string>(),
        .. target.User is { } user ? ["-l", user] : Array.Empty<string>(),
        .. target.Port is { } port ? ["-p", port.ToString(CultureInfo.InvariantCulture)] : Array.Empty<string>(),
    ];

    private static Process Start(IEnumerable<string> arguments) => Command.Start("ssh", arguments, "; install OpenSSH's client");

    /// <summary>Reads to the end, so that ssh never waits, and keeps only the end: that says why a connection was lost.</summary>
    internal static async Task<string> LastWords(TextReader error)
    {
        var (kept, piece) = (new StringBuilder(), new char[4096]);
        while (await error.ReadAsync(piece) is > 0 and var count)
        {
            kept.Append(piece, 0, count);
            kept.Remove(0, Math.Max(0, kept.Length - MaxErrorCharacters));
        }

        return kept.ToString();
    }

    private static async Task<string> Explain(Process process, Task<string> said)
    {
        await process.WaitForExitAsync();
        var text = (await said).Trim();
        return text.Length > 0 ? text.ReplaceLineEndings("; ") : $"ssh exited with code {process.ExitCode}";
    }

    /// <summary>The agent ends with its input. What sends an endless reply is no agent, and is not waited for.</summary>
    private static async ValueTask End(Process process, LimitedLines replies)
    {
        using (process)
        {
            try
            {
                process.StandardInput.Close();
                await process.WaitForExitAsync().WaitAsync(replies.HasRefused ? TimeSpan.Zero : ExitTimeout);
            }
            catch (Exception e) when (e is IOException or TimeoutException)
            {
                process.Kill();
                await process.WaitForExitAsync();
            }
        }
    }
}
