using System.Security.Cryptography;
using System.Text;
using Daytwo.Agent.Machines.Commands;
using Daytwo.Aws;
using Daytwo.Kubernetes.Configuration;
using Daytwo.Kubernetes.Yaml;
using Daytwo.Pki.Keys;
using Daytwo.Streams;

namespace Daytwo.Cli.Clusters;

/// <summary>A kubeconfig file that a command adds a login to. It need not exist.</summary>
/// <remarks>Guarantee: it is replaced whole or not at all, and then only its owner reads it. Links to it and its owner stay.</remarks>
internal sealed class KubeconfigTarget(string path)
{
    private const long MaxBytes = 16 << 20;

    public string Name { get; } = path;

    /// <summary>Call it before anything else is changed.</summary>
    /// <exception cref="CliException">The file cannot be read, is no kubeconfig, or cannot be replaced.</exception>
    public static KubeconfigTarget Checked(string path)
    {
        var target = new KubeconfigTarget(path);
        target.Read();
        target.CheckWritable();
        return target;
    }

    /// <returns>What it holds now; nothing when it does not exist.</returns>
    /// <exception cref="CliException">It cannot be read, or is no kubeconfig.</exception>
    public KubeconfigDocument Read()
    {
        try
        {
            // As in kubectl, files that it names are relative to the link, not to where that leads.
            return KubeconfigDocument.Parse(ReadText(), Path.GetFullPath(Name));
        }
        catch (Exception e) when (IsFileFault(e) || e is YamlSyntaxException or FormatException or DecoderFallbackException)
        {
            throw new CliException(
                $"cannot add a login to {Name}: {e.Message.TrimEnd('.')}. Repair the file, or name another one with --kubeconfig",
                ExitCode.Usage,
                e);
        }
    }

    /// <exception cref="CliException">No file can be created beside it.</exception>
    public void CheckWritable()
    {
        try
        {
            var trial = Beside(Resolve());
            Create(trial).Dispose();
            File.Delete(trial);
        }
        catch (Exception e) when (IsFileFault(e))
        {
            throw new CliException(
                $"cannot write {Name}: {e.Message.TrimEnd('.')}. Name a file in a folder that you can write to with --kubeconfig",
                ExitCode.Usage,
                e);
        }
    }

    /// <param name="context">Null for the current one.</param>
    /// <exception cref="ConfigurationException">The file has no usable login there.</exception>
    public ClusterConnection Connection(string? context, TimeProvider time) => ConnectionLoader.Load(
        new ConnectionRequest { KubeconfigPath = Name, Context = context, ProxyFor = ProxyRules.OfProcess().GetProxy },
        Surroundings.OfProcess,
        time);

    public async Task Write(KubeconfigDocument document, CancellationToken ct)
    {
        var file = Resolve();
        CommandLine.GitIgnore.Add(file);
        var unfinished = Beside(file);
        try
        {
            await using (var stream = Create(unfinished))
            {
                await stream.WriteAsync(InputText.StrictUtf8.GetBytes(document.ToText()), ct);
                stream.Flush(flushToDisk: true);
            }

            // Under sudo the file would become root's, and its user could not read it any more.
            if (Environment.IsPrivilegedProcess && File.Exists(file))
            {
                await Command.Run("chown", ["--reference=" + file, "--", unfinished], ct);
            }

            File.Move(unfinished, file, overwrite: true);
        }
        finally
        {
            File.Delete(unfinished);
        }
    }

    private static bool IsFileFault(Exception e) => e is IOException or UnauthorizedAccessException;

    private static string Beside(string file) => $"{file}.{RandomNumberGenerator.GetHexString(8, lowercase: true)}.part";

    private static FileStream Create(string file) =>
        new(file, new FileStreamOptions { Mode = FileMode.CreateNew, Access = FileAccess.Write, UnixCreateMode = PrivateFile.Mode });

    private string ReadText()
    {
        var file = Resolve();
        if (Directory.Exists(file) || CommandLine.OutputFile.IsDevice(file))
        {
            throw new IOException("it is not a regular file");
        }

        try
        {
            using var stream = File.OpenRead(file);
            var limit = new SizeLimit("it", MaxBytes, "a kubeconfig is much smaller");
            using var reader = new StreamReader(new MemoryStream(limit.ReadAll(stream)), InputText.StrictUtf8);
            return reader.ReadToEnd();
        }
        catch (Exception e) when (e is FileNotFoundException or DirectoryNotFoundException)
        {
            return "";
        }
    }

    /// <summary>The file itself, at the end of all links. It need not exist.</summary>
    private string Resolve()
    {
        const int maxLinks = 40;
        var file = Path.Combine(Environment.CurrentDirectory, Name);
        for (var links = 0; links < maxLinks; links++)
        {
            // .NET drops "x/.." from paths, which is wrong where x is a link. So the folder is resolved first.
            var folder = RealFolder(Path.GetDirectoryName(file) ?? "/", maxLinks);
            file = Path.Combine(folder, Path.GetFileName(file));
            if (new FileInfo(file).LinkTarget is not { } target)
            {
                return file;
            }

            file = Path.Combine(folder, target);
        }

        throw new IOException("its symbolic links form a loop");
    }

    private static string RealFolder(string folder, int linksLeft)
    {
        if (linksLeft == 0)
        {
            throw new IOException("its symbolic links form a loop");
        }

        var real = "/";
        foreach (var part in folder.Split('/', StringSplitOptions.RemoveEmptyEntries))
        {
            var next = Path.GetFullPath(part, real);
            real = new DirectoryInfo(next).LinkTarget is { } target ? RealFolder(Path.Combine(real, target), linksLeft - 1) : next;
        }

        return real;
    }
}
