using System.Buffers;
using System.Security.Cryptography;
using Daytwo.Agent.Machines;
using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Machines.Members;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Restoring;
using Daytwo.Etcd.Bolt;
using Daytwo.Etcd.Inspection;
using Daytwo.Etcd.Snapshots;

namespace Daytwo.Agent.Procedures.Restoring;

/// <summary>The data that this machine's member of etcd has, as the source of a restore.</summary>
/// <param name="folder">Where it keeps its data.</param>
internal sealed class OwnData(Machine machine, string folder)
{
    private const int BufferSize = 1 << 20;

    private readonly MachineFiles _files = machine.Files;

    /// <summary>Of the database; 0 when there is none.</summary>
    public static long Size(MachineFiles files, string folder) =>
        files.Exists(Database(folder)) ? new FileInfo(files.Locate(Database(folder))).Length : 0;

    /// <summary>The last revision in data that no running etcd tells about; null when there is none that can be read.</summary>
    public static long? Revision(MachineFiles files, string folder, CancellationToken ct) =>
        Read<long?>(files, folder, database => SnapshotFile.Inspect(database, ct).Status.Revision);

    /// <summary>The version of the cluster in data that no running etcd tells about; null when there is none that can be read.</summary>
    public static string? ClusterVersionOf(MachineFiles files, string folder, CancellationToken ct) =>
        Read(files, folder, database => ClusterVersion.Read(database, ct));

    /// <summary>
    /// Writes a snapshot as etcd would send it: through etcd itself, which needs no other member for that, or from its database when it
    /// does not answer, as after a restart without the others.
    /// </summary>
    /// <param name="path">Where to, for this process.</param>
    /// <exception cref="HostException">There is no data.</exception>
    /// <exception cref="SnapshotDamagedException">The data is damaged, or changed meanwhile.</exception>
    public async Task<TakenSnapshot> Take(string path, Action<string> progress, CancellationToken ct)
    {
        var (size, digest) = await Write(path, progress, ct);
        return new TakenSnapshot(size, digest, SnapshotFile.Inspect(path, ct).Status.Revision);
    }

    private static string Database(string folder) => folder + "/member/snap/db";

    private static T? Read<T>(MachineFiles files, string folder, Func<IPageSource, T?> read)
    {
        if (Size(files, folder) == 0)
        {
            return default;
        }

        try
        {
            // An etcd that waits for the others has locked it, and writes nothing.
            using var database = new FilePageSource(LockedFile.Open(files.Locate(Database(folder))));
            return read(database);
        }
        catch (IOException)
        {
            return default;
        }
    }

    /// <returns>Its size and its SHA-256.</returns>
    private async Task<(long Size, string Digest)> Write(string path, Action<string> progress, CancellationToken ct)
    {
        await using var file = new FileStream(path, new FileStreamOptions
        {
            Mode = FileMode.Create,
            Access = FileAccess.ReadWrite,
            UnixCreateMode = MachineFiles.Private,
        });
        try
        {
            progress("take a snapshot of etcd");
            await LocalMember.Use(_files, machine.Time, member => member.Snapshot(file, ct));
        }
        catch (HostException e)
        {
            if (Size(_files, folder) == 0)
            {
                throw new HostException($"there is no etcd data in {folder}", e);
            }

            progress("etcd does not answer: copy its database");
            file.SetLength(0);
            await Copy(file, ct);
        }

        await file.FlushAsync(ct);
        file.Position = 0;
        return (file.Length, Convert.ToHexStringLower(await SHA256.HashDataAsync(file, ct)));
    }

    /// <summary>With the digest at the end that etcd adds to snapshots. The reader checks the copy.</summary>
    private async Task Copy(Stream target, CancellationToken ct)
    {
        using var source = new FilePageSource(LockedFile.Open(_files.Locate(Database(folder))));
        using var digest = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        var buffer = ArrayPool<byte>.Shared.Rent(BufferSize);
        for (var offset = 0L; offset < source.Length; offset += BufferSize)
        {
            var piece = buffer.AsMemory(0, (int)Math.Min(BufferSize, source.Length - offset));
            source.Read(offset, piece.Span);
            digest.AppendData(piece.Span);
            await target.WriteAsync(piece, ct);
        }

        ArrayPool<byte>.Shared.Return(buffer);
        await target.WriteAsync(digest.GetHashAndReset(), ct);
    }
}
