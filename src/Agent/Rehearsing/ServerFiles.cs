using System.Text.Json.Nodes;
using Daytwo.Agent.Machines;
using Daytwo.Agent.Machines.Processes;
using Daytwo.Agent.Procedures.KeyRotation;
using Daytwo.Agent.Procedures.Sandboxing;
using Daytwo.Crds.Hosts;
using Daytwo.Kubernetes.Yaml;

namespace Daytwo.Agent.Rehearsing;

/// <summary>Copies the files that the real apiserver reads into the sandbox, under their own paths.</summary>
internal sealed class ServerFiles(Machine machine, ServiceProcess server, JobFolder sandbox)
{
    public const string KeysName = "the file of --" + ApiServerSetup.EncryptionFlag;

    private readonly HashSet<string> _seen = new(StringComparer.Ordinal);

    /// <returns>The encryption configuration, with the KMS plugins that its copy lacks; null when there is none.</returns>
    public async Task<string?> Copy(IEnumerable<(string Name, string Value)> flags, CancellationToken ct)
    {
        foreach (var word in flags.SelectMany(flag => flag.Value.Split(',', ':').Append(flag.Value)))
        {
            CopyIfFile(word, "/");
        }

        // As after a restore: the snapshot may be older than the last rotation.
        if (await EncryptionFile.ReadWithRecalledKeys(machine, ct) is not { } keys)
        {
            return null;
        }

        var entries = EncryptionDocument.Parse(keys, KeysName).Entries;
        sandbox.Write(ServerFlags.Encryption, new EncryptionDocument([.. entries.Select(WithoutKms)]).ToJson());
        return keys;
    }

    private static EncryptionEntry WithoutKms(EncryptionEntry entry) => entry with
    {
        Providers = [.. entry.Providers.Select(one => one.Kind == "kms" ? EncryptionProvider.PlainText : one).Distinct()],
    };

    /// <summary>Configurations name further files: those of admission plugins, kubeconfigs, and their certificates.</summary>
    private void CopyIfFile(string word, string folder)
    {
        if (word.Length is 0 or > Reported.MaxPath || word.Contains('\0'))
        {
            return;
        }

        var path = Path.GetFullPath(word, folder);
        if (path.Split('/')[1] is "dev" or "proc" or "sandbox" || !_seen.Add(path) || !File.Exists(machine.Files.Locate(path)))
        {
            return;
        }

        var text = server.Owner.Read(machine.Files.Locate(path));
        sandbox.Write(path, text);
        foreach (var named in Documents(text).SelectMany(Texts))
        {
            CopyIfFile(named, Path.GetDirectoryName(path)!);
        }
    }

    private static IReadOnlyList<JsonNode> Documents(string text)
    {
        try
        {
            return YamlReader.ReadAll(text, "");
        }
        catch (YamlSyntaxException)
        {
            return [];
        }
    }

    private static IEnumerable<string> Texts(JsonNode? node) => node switch
    {
        JsonObject fields => fields.SelectMany(field => Texts(field.Value)),
        JsonArray items => items.SelectMany(Texts),
        JsonValue value when value.TryGetValue(out string? text) => [text],
        _ => [],
    };
}
