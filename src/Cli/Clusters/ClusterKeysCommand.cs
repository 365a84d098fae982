using System.CommandLine;
using System.Text;
using Daytwo.AgentApi.Keys;
using Daytwo.Bootstrap.Building;
using Daytwo.Cli.Backups;
using Daytwo.Cli.CommandLine;
using Daytwo.Operator.KeyCopies;
using Daytwo.Pki.Keys;
using Daytwo.Streams;

namespace Daytwo.Cli.Clusters;

/// <summary><c>daytwo cluster keys</c>: a copy of the cluster's keys outside of it, for those who want one.</summary>
internal static class ClusterKeysCommand
{
    public static Command Create(Surroundings around) =>
        new Command("keys", "Store the cluster's CAs and encryption keys outside of it, sealed for a key that you keep offline")
        {
            NewRecoveryKey(around),
            Backup(around),
            Identity(around),
            KeyPruneCommand.Create(around),
        }
            .WithExamples(
                "daytwo cluster keys new-recovery-key recovery.pem    # keep it offline; recovery.pub is not secret",
                "daytwo cluster keys backup -f cluster.yaml --recovery-key recovery.pub --store s3://backups/prod")
            .ShowsHelpAlone();

    private static Command NewRecoveryKey(Surroundings around)
    {
        var file = new Argument<string>("FILE") { Description = "Where to write the key; its public part goes next to it, as .pub" };
        return new Command("new-recovery-key", "Make the key that will open the cluster's keys")
        {
            file,
        }
            .WithExamples("daytwo cluster keys new-recovery-key recovery.pem")
            .Runs((parsed, _) =>
        {
            var path = parsed.GetValue(file)!;
            var shared = Path.ChangeExtension(path, ".pub");
            if (new[] { path, shared }.FirstOrDefault(File.Exists) is { } present)
            {
                throw new CliException($"{present} exists: it may be the only key that opens something, so it is not replaced", ExitCode.Usage);
            }

            var key = RecoveryKey.Create();
            GitIgnore.Add(path);
            PrivateFile.Write(path, key);
            File.WriteAllText(shared, RecoveryKey.PublicPart(key));
            around.Output.WriteLine($"wrote {path}: keep it offline, on two media; what is sealed for it cannot be opened without it");
            around.Output.WriteLine($"wrote {shared}: enough to store keys with 'daytwo cluster keys backup'");
            return Task.FromResult(ExitCode.Success);
        });
    }

    private static Command Backup(Surroundings around)
    {
        var file = SpecOption.Required(around);
        var store = new StoreOptions("--store", required: true, "Where to store the keys: a file ending with .json, or file:DIR or s3://BUCKET/PREFIX");
        var recoveryKey = new Option<string>("--recovery-key")
        {
            Description = "The public part of the recovery key",
            HelpName = "FILE",
            Required = true,
        };
        var command = new Command("backup", "Store the cluster's keys, which a control plane machine seals: neither this machine nor the store can read them") { file, recoveryKey };
        store.AddTo(command);
        command.Options.Add(OutputFile.Overwrite());
        return command
            .WithExamples(
                "daytwo cluster keys backup -f cluster.yaml --recovery-key recovery.pub --store s3://backups/prod",
                "daytwo cluster keys backup -f cluster.yaml --recovery-key recovery.pub --store keys.json")
            .Runs(async (parsed, ct) =>
        {
            var path = store.Text(parsed)!;
            var isFile = path.EndsWith(".json", StringComparison.Ordinal) && !path.Contains(':', StringComparison.Ordinal);
            if (isFile)
            {
                // An earlier copy may have the only keys that open the Secrets of earlier snapshots.
                OutputFile.RequireNew("--store", path, parsed);
            }

            var (spec, keyFile) = (SpecOption.Read(parsed.GetValue(file)!), parsed.GetValue(recoveryKey)!);
            // Sealing sets the recovery key on the machines, so a wrong --store must show before.
            await using var target = isFile ? null : store.Open(parsed, around.Time);
            if (target is not null)
            {
                await KeyStore.NewestName(target, ct);
            }
            else if (!FileLookup.HasFolder(Path.GetDirectoryName(Path.GetFullPath(path))!))
            {
                throw new CliException($"--store {path}: its folder does not exist");
            }

            var machines = new KeyCopy(spec, around.Machines(spec.Ssh).Open, around.Time);
            TakenCopy taken;
            try
            {
                taken = await machines.Seal(InputFile.Text("--recovery-key", keyFile), ct);
            }
            catch (FormatException e)
            {
                throw new CliException($"--recovery-key {keyFile}: {e.Message}", ExitCode.Usage, e);
            }

            if (taken.HasReplacedRecoveryKey)
            {
                around.Error.WriteLine($"{keyFile} has replaced another recovery key, which does not open copies made from now on");
            }

            if (target is null)
            {
                PrivateFile.Write(path, taken.Copy.Text);
                around.Output.WriteLine($"wrote {path}");
            }
            else
            {
                around.Output.WriteLine($"stored {await KeyStore.Save(target, taken.Copy.Text, around.Time.GetUtcNow(), ct)} in {target.Address}");
            }

            around.Output.WriteLine($"identity {taken.Copy.Identity}");
            around.Output.WriteLine("keep it with the recovery key, and not in the store: it proves that these keys are the cluster's");
            around.Output.WriteLine("after each new key or CA, the operator stores a new copy beside the snapshots of each EtcdBackup");
            foreach (var fault in await machines.Confirm(taken, ct))
            {
                around.Error.WriteLine($"{fault}. Run this command again when that machine works, so that it seals new keys, too");
            }

            return ExitCode.Success;
        });
    }

    /// <summary>For keys that were stored when nobody noted their identity.</summary>
    private static Command Identity(Surroundings around)
    {
        var cluster = new ClusterOptions();
        var command = new Command("identity", "Print what proves that stored keys are those of a cluster, from a kubeconfig of it; the cluster may be down");
        cluster.AddTo(command);
        var output = CommonOptions.Output();
        command.Options.Add(output);
        return command.WithExamples("daytwo cluster keys identity --kubeconfig prod.kubeconfig").Runs((parsed, _) =>
        {
            var authority = cluster.Connection(parsed, around.Time).CertificateAuthority
                ?? throw new CliException("this kubeconfig names no CA of its cluster: take one that 'daytwo cluster apply' wrote", ExitCode.Usage);
            string[] identities = [.. KeyIdentity.OfEach(Encoding.UTF8.GetString(authority.Read()))];
            around.Printer(parsed.GetValue(output))
                .Print(identities, ClusterJson.Default.StringArray, text => Array.ForEach(identities, text.WriteLine));
            return Task.FromResult(ExitCode.Success);
        });
    }
}
