using System.Text;
using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Machines.Processes;
using Daytwo.AgentApi;
using Daytwo.Pki.Keys;
using Daytwo.Pki.Pem;

namespace Daytwo.Agent.Procedures.Renewal;

/// <summary>Where a program reads a certificate and its key: in one file, in two, or inside a kubeconfig.</summary>
internal sealed class CertificatePlace
{
    private const string CertificateField = "client-certificate-data";
    private const string KeyField = "client-key-data";

    private readonly PemPlace _certificate;
    private readonly PemPlace _key;

    /// <param name="certificate">The file of the certificate.</param>
    /// <param name="key">The file of the key; may be the same.</param>
    /// <exception cref="HostException">They are gone.</exception>
    public CertificatePlace(MachineFiles files, string certificate, string key)
    {
        // Both may be links to one file.
        key = files.Resolve(key) == files.Resolve(certificate) ? certificate : key;
        Files = new[] { key, certificate }.Distinct().ToDictionary(
            path => path, path => files.Read(path) ?? throw new HostException($"{path} is gone: put it back"), StringComparer.Ordinal);
        _certificate = Login(certificate, CertificateField)?.Certificate ?? new PemPlace(certificate);
        _key = Login(key, KeyField)?.Key ?? new PemPlace(key);
        if (_certificate.Path != certificate || _key.Path != key)
        {
            throw new HostException($"{certificate} or {key} was changed a moment ago: try again");
        }
    }

    /// <summary>The files as they are.</summary>
    public IReadOnlyDictionary<string, string> Files { get; }

    /// <summary>Whether a kubeconfig holds one of them. Then programs read both only when they start.</summary>
    public bool IsEmbedded => _certificate.Embedded is not null || _key.Embedded is not null;

    /// <summary>The certificate, PEM.</summary>
    public string Certificate => Certificates().First();

    /// <summary>The key, PEM.</summary>
    /// <exception cref="Daytwo.Pki.PkiException">There is none.</exception>
    public string Key => KeyedCertificateFaults.PrivateKeys(Document(_certificate), Document(_key))[0].ToPem();

    /// <summary>The files with another pair.</summary>
    /// <param name="certificate">PEM. Where it comes without intermediate authorities, those of the present one stay.</param>
    public IReadOnlyDictionary<string, string> With(string certificate, string key)
    {
        var present = certificate.Split("-----BEGIN").Length > 2 ? [] : Certificates().Skip(1);
        var chain = string.Concat(present.Prepend(certificate.TrimEnd()).Select(pem => pem + "\n"));
        var texts = Files.ToDictionary(StringComparer.Ordinal);
        if (_certificate == _key)
        {
            Put(texts, _certificate, CertificateField, chain + key);
        }
        else
        {
            Put(texts, _certificate, CertificateField, chain);
            Put(texts, _key, KeyField, key);
        }

        return texts;
    }

    /// <returns>Null when the file is no kubeconfig.</returns>
    private ProgramLogin? Login(string path, string field) =>
        Files[path].Contains(field, StringComparison.Ordinal) && PemDocument.Read(path, Files[path]).Blocks.Count == 0
            ? ProgramLogin.Read(path, Files[path])
            : null;

    private PemDocument Document(PemPlace place) => PemDocument.Read(place.Path, place.Text(path => Files[path]));

    private IEnumerable<string> Certificates() =>
        Document(_certificate).Blocks.Where(block => block.IsCertificate).Select(block => block.ToPem());

    /// <summary>In a kubeconfig it changes one value, and leaves the rest of the text as its owner wrote it.</summary>
    private static void Put(Dictionary<string, string> texts, PemPlace place, string field, string pem)
    {
        if (place.Embedded?.Trim() is not { } before)
        {
            texts[place.Path] = pem;
            return;
        }

        texts[place.Path] = texts[place.Path].Contains(before, StringComparison.Ordinal)
            ? texts[place.Path].Replace(before, Convert.ToBase64String(Encoding.ASCII.GetBytes(pem)), StringComparison.Ordinal)
            : throw new HostException($"{field} of {place.Path} has several lines; write it as one");
    }
}
