using System.Globalization;
using Daytwo.Simulation.Kubernetes;
using Daytwo.Simulation.Machines;

namespace Daytwo.Simulation.Etcd;

/// <summary>
/// The data of a member. Its database is a real one, which Daytwo reads. Its log only says to which cluster it belongs: the token, the
/// first members and, after the first start, the member's id.
/// </summary>
internal sealed class DataFolder(Computer computer, string path)
{
    private const string Log = "/member/wal/0.wal", Database = "/member/snap/db";

    /// <summary>'etcdutl snapshot restore'.</summary>
    public static Output Restore(Computer computer, string[] words)
    {
        var (output, raise) = (Option("--data-dir"), long.Parse(Option("--bump-revision"), CultureInfo.InvariantCulture));
        var content = DatabaseFile.Read(words[2]);
        Directory.CreateDirectory(Path.GetDirectoryName(output + Log)!);
        Directory.CreateDirectory(Path.GetDirectoryName(output + Database)!);
        File.WriteAllText(output + Log, $"{Option("--initial-cluster-token")} {Option("--initial-cluster")}");
        File.WriteAllBytes(output + Database, DatabaseFile.Write(content with { Revision = content.Revision + raise }, hasDigest: false));
        computer.World.Journal.Detail(computer, $"restores revision {content.Revision}");
        return "";

        string Option(string name) => words[Array.IndexOf(words, name) + 1];
    }

    /// <returns>Null if its cluster does not know it.</returns>
    public (EtcdCluster Cluster, Member Member)? Open(string peer, Func<string, string> setting)
    {
        var clusters = computer.World.EtcdClusters;
        var stored = computer.Disk.Read(path + Log)?.Split(' ');
        computer.World.Safety.StartingMember(computer, foundsCluster: stored is null && setting("initial-cluster-state") == "new");
        var log = stored ?? FirstLog(peer, setting);
        if (log is null)
        {
            return null;
        }

        if (!clusters.TryGetValue(log[0], out var cluster))
        {
            var content = computer.Disk.Has(path + Database) ? DatabaseFile.Read(computer.Disk.Root + path + Database) : null;
            var peers = log[1].Split(',').Select(member => member.Split('=')[1]);
            clusters[log[0]] = cluster = new EtcdCluster(computer.World, peers, new ApiObjects(computer.World, content));
        }

        var member = cluster.Members.Find(one => log.Length > 2 ? $"{one.Id}" == log[2] : one.Peer == peer);
        if (member is null)
        {
            return null;
        }

        computer.Disk.Write(path + Log, $"{log[0]} {log[1]} {member.Id}");
        return (cluster, member);
    }

    /// <summary>Nobody reads the file of a member that runs, so it is written only at its start and end.</summary>
    public void Save(EtcdCluster cluster)
    {
        if (computer.Disk.Has(path + Log))
        {
            Directory.CreateDirectory(Path.GetDirectoryName(computer.Disk.Root + path + Database)!);
            File.WriteAllBytes(computer.Disk.Root + path + Database, DatabaseFile.Write(cluster.Objects.Content(), hasDigest: false));
        }
    }

    private string[]? FirstLog(string peer, Func<string, string> setting)
    {
        var token = setting("initial-cluster-state") == "new"
            ? setting("initial-cluster-token")
            : computer.World.EtcdClusters.LastOrDefault(known => known.Value.Members.Any(one => one.Peer == peer && one.Name == "")).Key;
        return token is null ? null : [token, setting("initial-cluster")];
    }
}
