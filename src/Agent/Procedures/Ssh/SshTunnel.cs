using System.Diagnostics;
using Daytwo.Streams;

namespace Daytwo.Agent.Procedures.Ssh;

/// <summary>The two directions of a connection that an <c>ssh</c> process carries; it ends with the stream.</summary>
internal sealed class SshTunnel(Process ssh) : ForwardStream(FileAccess.ReadWrite)
{
    private readonly Stream _input = ssh.StandardOutput.BaseStream;
    private readonly Stream _output = ssh.StandardInput.BaseStream;

    public override ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default) =>
        _input.ReadAsync(buffer, cancellationToken);

    public override int Read(byte[] buffer, int offset, int count) => _input.Read(buffer, offset, count);

    public override async ValueTask WriteAsync(ReadOnlyMemory<byte> buffer, CancellationToken cancellationToken = default)
    {
        await _output.WriteAsync(buffer, cancellationToken);
        await _output.FlushAsync(cancellationToken);
    }

    public override void Write(byte[] buffer, int offset, int count)
    {
        _output.Write(buffer, offset, count);
        _output.Flush();
    }

    public override void Flush() => _output.Flush();

    public override Task FlushAsync(CancellationToken cancellationToken) => _output.FlushAsync(cancellationToken);

    protected override void Dispose(bool disposing)
    {
        if (disposing)
        {
            ssh.Kill();
            ssh.Dispose();
        }

        base.Dispose(disposing);
    }
}
