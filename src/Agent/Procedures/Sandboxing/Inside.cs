using System.Security.Cryptography;
using System.Text.Json;
using Daytwo.AgentApi;

namespace Daytwo.Agent.Procedures.Sandboxing;

/// <summary>The side of a job in a <see cref="Sandbox"/>: its order, its programs and its answer.</summary>
/// <param name="log">Ends up in the journal of the job's unit.</param>
internal sealed class Inside(TextWriter log, TimeProvider time) : IDisposable
{
    /// <summary>The connections of a killed program close a moment before its end is known.</summary>
    private static readonly TimeSpan EndDelay = TimeSpan.FromMilliseconds(500);

    private readonly TextWriter _log = TextWriter.Synchronized(log);
    private readonly List<SandboxProgram> _programs = [];
    private readonly CancellationTokenSource _killed = new();

    public TimeProvider Time => time;

    /// <summary>Refuses other bytes than the named ones. The download checks them, too, but it has talked to the store.</summary>
    /// <exception cref="HostException">They differ.</exception>
    public static async Task CheckSnapshot(DeliveredSnapshot snapshot, CancellationToken ct)
    {
        if (snapshot.Sha256 is not { } named)
        {
            return;
        }

        await using var file = new FileStream(SandboxPaths.Snapshot, FileMode.Open, FileAccess.Read, FileShare.Read, 1 << 20);
        if (Convert.ToHexStringLower(await SHA256.HashDataAsync(file, ct)) is var actual && actual != named)
        {
            throw new HostException($"the download has the SHA-256 {actual}, and the operator has recorded {named}, so it was not opened");
        }
    }

    /// <summary>Does a job. Every failure becomes its answer.</summary>
    public async Task Do<TOrder, TResult>(
        SandboxJob<TOrder, TResult> job, Func<TOrder, CancellationToken, Task<TResult>> work, Stream input, Stream output)
    {
        SandboxAnswer answer;
        try
        {
            using var reader = new StreamReader(input);
            var result = await work(JsonSerializer.Deserialize(await reader.ReadToEndAsync(), job.Order)!, _killed.Token);
            answer = new SandboxAnswer { Result = JsonSerializer.Serialize(result, job.Result) };
        }
        catch (Exception e)
        {
            await _log.WriteLineAsync(e is HostException or OperationCanceledException ? e.Message : e.ToString());
            await Task.Delay(_programs.Count > 0 ? EndDelay : TimeSpan.Zero, time);
            answer = new SandboxAnswer { Failure = e.Message, WasKilled = e is HostException { WasKilled: true } or OutOfMemoryException };
        }

        answer = answer with { WasKilled = answer.WasKilled || _killed.IsCancellationRequested };
        await output.WriteAsync(JsonSerializer.SerializeToUtf8Bytes(answer, SandboxJson.Default.SandboxAnswer));
    }

    /// <summary>Starts a program, which ends with the job at the latest. If the kernel kills it, the job is cancelled.</summary>
    /// <param name="folder">Its working directory.</param>
    /// <param name="variables">Added to its environment.</param>
    public SandboxProgram Start(string file, IEnumerable<string> arguments, string folder, params (string Name, string Value)[] variables)
    {
        var program = new SandboxProgram(file, arguments, folder, variables, _log, () => _ = _killed.CancelAsync());
        _programs.Add(program);
        return program;
    }

    public void Note(string step) => _log.WriteLine(step);

    public void Dispose()
    {
        _programs.ForEach(program => program.Dispose());
        _killed.Dispose();
    }
}
