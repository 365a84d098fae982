using System.Text;
using Daytwo.AgentApi;
using Daytwo.Kubernetes.Configuration;
using Daytwo.Kubernetes.Configuration.Kubeconfigs;

namespace Daytwo.Agent.Machines.Processes;

/// <summary>Where a program's kubeconfig leads, and with which files. It is read by the reader of the command line.</summary>
/// <param name="Server">Empty when it names none.</param>
internal sealed record ProgramLogin(string Server, PemPlace? Authority, PemPlace? Certificate, PemPlace? Key)
{
    /// <summary>The current context, if the file has none of that name. A program that still runs has read it before.</summary>
    public string? MissingContext { get; private init; }

    /// <summary>Opens none of the files that it names: that needs the rights of the program's user.</summary>
    /// <exception cref="HostException">It is not a kubeconfig.</exception>
    public static ProgramLogin Read(string path, string text)
    {
        try
        {
            var file = KubeconfigFile.Parse(text, path);
            var (cluster, user) = file.Current();
            var server = cluster.Value.Server ?? "";
            return new ProgramLogin(
                server.Length == 0 || server.Contains("://", StringComparison.Ordinal) ? server : "https://" + server,
                Place(cluster, "certificate-authority", cluster.Value.CertificateAuthorityData, cluster.Value.CertificateAuthority),
                Place(user, "client-certificate", user.Value.ClientCertificateData, user.Value.ClientCertificate),
                Place(user, "client-key", user.Value.ClientKeyData, user.Value.ClientKey))
            {
                MissingContext = file.CurrentContext is [_, ..] name && !file.Contexts.ContainsKey(name) ? name : null,
            };
        }
        catch (ConfigurationException e)
        {
            throw new HostException(e.Message, e);
        }
    }

    private static PemPlace? Place<T>(Located<T> entry, string field, string? data, string? path) => entry.Pem(field, data, path) switch
    {
        null => null,
        { IsFile: true } file => new PemPlace(file.Name),
        _ => new PemPlace(entry.File, data),
    };
}

/// <summary>PEM text in a file of its own, or in a kubeconfig.</summary>
/// <param name="Embedded">The value of the kubeconfig's field, base64; null for a file of its own.</param>
internal sealed record PemPlace(string Path, string? Embedded = null)
{
    public string Text(Func<string, string> read) =>
        Embedded is null ? read(Path) : Encoding.UTF8.GetString(Convert.FromBase64String(Embedded));

    /// <summary>Without the value, which may be a key.</summary>
    public override string ToString() => Path;
}
