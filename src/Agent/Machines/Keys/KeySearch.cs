using System.Security.Cryptography.X509Certificates;
using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Machines.Processes;
using Daytwo.Pki.Keys;
using Daytwo.Pki.Pem;

namespace Daytwo.Agent.Machines.Keys;

/// <summary>Finds the private key of a CA by its content. No program needs that key, so no flag has to name it.</summary>
internal sealed class KeySearch(MachineFiles files)
{
    private static readonly string[] UsualFolders = ["/etc/kubernetes", "/etc/etcd"];

    /// <param name="likely">Files that are tried first, in this order.</param>
    /// <param name="neighbours">Other certificates and keys. Their folders are searched, and the folders in those.</param>
    /// <returns>Null when the key is in none of these places.</returns>
    public string? Find(X509Certificate2 authority, IEnumerable<string> likely, IReadOnlyList<string> neighbours)
    {
        var folders = neighbours.Select(Path.GetDirectoryName).OfType<string>().SelectMany(WithPrivate).Concat(UsualFolders).Distinct();
        return likely.Where(files.Exists).Concat(neighbours).Concat(folders.SelectMany(Candidates)).Distinct()
            .FirstOrDefault(path => PrivateKeyBlock.Fits(PemDocument.Read(path, ProcessOwner.Root.Read(files.Locate(path))), authority));
    }

    /// <summary>OpenSSL's layout has the keys of <c>certs</c> in <c>private</c>.</summary>
    private static string[] WithPrivate(string folder) => [folder, Path.GetFullPath("../private", folder)];

    private IEnumerable<string> Candidates(string folder)
    {
        if (folder == "/" || !Directory.Exists(files.Locate(folder)))
        {
            return [];
        }

        var options = new EnumerationOptions { RecurseSubdirectories = true, MaxRecursionDepth = 1 };
        return Directory.EnumerateFiles(files.Locate(folder), "*", options)
            .Select(path => path[files.Locate("").Length..])
            .Where(path => path.EndsWith("key", StringComparison.Ordinal) || path.EndsWith(".pem", StringComparison.Ordinal))
            .Order(StringComparer.Ordinal);
    }
}
