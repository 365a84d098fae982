using System.CommandLine;
using System.Text.Json.Serialization;
using Daytwo.Cli.CommandLine;
using Daytwo.Cli.Hosts;
using Daytwo.Cli.Output;
using Daytwo.Crds;
using Daytwo.Display;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Naming;
using Daytwo.Status;

namespace Daytwo.Cli.Certificates;

/// <summary><c>daytwo certs</c>.</summary>
internal static class CertsCommand
{
    public static Command Create(Surroundings around)
    {
        var (cluster, output) = (new ClusterOptions(), CommonOptions.Output());
        var command = new Command("certs", "Show the certificates of machines, backups and your login, when they expire, and whether each is in use");
        cluster.AddTo(command);
        var keys = new Option<bool>("--keys") { Description = "Show only the service account key and the encryption key, by name and age" };
        command.Options.Add(keys);
        command.Options.Add(output);
        var (machine, rescue) = (NameArgument.Optional("HOST", "Show only the certificates of this machine"), RescueCommand.Create(around));
        command.Arguments.Add(machine);
        command.Subcommands.Add(rescue);
        command.Validators.Add(result =>
        {
            if (result.GetResult(machine)?.Tokens is [var word] && Habits.HintFor([command.Name, word.Value]) is not null)
            {
                result.AddError($"'certs' has no command '{word.Value}'");
            }
        });
        rescue.Validators.Add(result =>
        {
            if (result.GetResult(machine)?.Tokens is [var named])
            {
                result.AddError($"'certs rescue' works on all machines: leave out '{named.Value}'");
            }
        });
        return command.WithExamples("daytwo certs", "daytwo certs -o json | jq '.[] | select(.used == false)'").Reads(async (parsed, ct) =>
        {
            var connection = cluster.Connection(parsed, around.Time);
            using var transport = around.Api(connection, around.Time);
            var client = new KubernetesClient(transport);
            var ofBackups = await LoginCertificates.OfBackups(client, around.Error.WriteLine, ct);
            var reported = await ReportedHosts.ReadToShow(client, ct);
            var shown = reported.All.Count == 0 ? await ApiCertificate.Read(connection, ct) : null;
            if (ofBackups is [] && shown is null)
            {
                reported.RequireAny();
            }

            Array.ForEach(reported.Faults, fault => around.Error.WriteLine(VisibleText.Of($"{fault}, so its certificates are unknown")));
            var (hosts, warning) = reported.Described;
            if (warning is not null)
            {
                around.Error.WriteLine(warning);
            }

            var rotations = await StatusReader.List(client, Kinds.CertRotations, ct);
            var own = await LoginCertificates.OfUser(connection, ct);
            IReadOnlyList<CertificateRow> rows =
                [.. CertificateRow.Of(hosts).Concat([.. ofBackups, own, shown]).OfType<CertificateRow>().OrderBy(row => row.ExpiresAt)];
            if (parsed.GetValue(machine) is { } name)
            {
                RequireKnown(name, [.. hosts.Select(host => host.Metadata.Name)]);
                rows = [.. rows.Where(row => row.Host == name)];
            }

            var now = around.Time.GetUtcNow();
            if (parsed.GetValue(keys))
            {
                var chosen = hosts.Where(host => parsed.GetValue(machine) is not { } only || only == host.Metadata.Name).ToArray();
                around.Printer(parsed.GetValue(output)).Print(
                    KeyTable.Rows(chosen),
                    CertificatesJson.Default.IReadOnlyListKeyRow,
                    text => KeyTable.Write(text, around.Ink, chosen, now));
                return ExitCode.Success;
            }

            around.Printer(parsed.GetValue(output)).Print(rows, CertificatesJson.Default.IReadOnlyListCertificateRow, text =>
            {
                var lines = new LineWriter(text);
                Table(text, around.Ink, rows, now);
                if (LoginConcerns.OfUser(own, now) is { } concern)
                {
                    lines.WriteRemedy(concern.Problem, concern.Command);
                }

                if (UnwatchedMachines.Expiry(shown, now) is { } expiry)
                {
                    lines.WriteRemedy(around.Ink.Bad(expiry.Problem), expiry.Command);
                }

                KeyTable.Write(text, around.Ink, hosts, now);
                foreach (var unfinished in UnfinishedRotations.Of(hosts, rotations))
                {
                    lines.WriteRemedy(around.Ink.Bad(unfinished.Problem), unfinished.Command);
                }
            });
            if (hosts.Count > 0)
            {
                return ExitCode.Success;
            }

            around.Error.WriteLine($"{UnwatchedMachines.Unseen.Problem}\n    {UnwatchedMachines.Unseen.Command}");

            // Without agents nothing renews the certificates of backups, so they matter most there.
            return ofBackups is [] ? ExitCode.NotFound : ExitCode.Success;
        });
    }

    private static void RequireKnown(string name, string[] machines)
    {
        if (!machines.Contains(name))
        {
            var advice = NearestWord.To(name, [.. machines, "rescue"]) is { } near ? $"did you mean '{near}'?" : "'kubectl get hosts' lists them";
            throw new CliException($"no machine is named '{name}'; {advice}", ExitCode.NotFound);
        }
    }

    private static void Table(TextWriter text, Ink ink, IReadOnlyList<CertificateRow> rows, DateTimeOffset now)
    {
        var table = new TextTable("HOST", "FILE", "SUBJECT", "EXPIRES", "IN USE");
        foreach (var row in rows)
        {
            table.Add(
                row.Host,
                row.Path,
                row.Subject ?? "-",
                row.ExpiresAt is not { } end ? "-" : end > now ? "in " + Human.Duration(end - now) : ink.Bad("expired"),
                row.Used switch { null => "-", true => "yes", false => ink.Bad("no") });
        }

        table.Write(text);
        if (rows.Any(row => row.Used == false))
        {
            text.WriteLine("Where 'in use' is no, the file was renewed and the service still uses the old certificate: 'daytwo restart HOST SERVICE' loads it.");
        }
    }
}

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase, DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull)]
[JsonSerializable(typeof(IReadOnlyList<KeyRow>))]
[JsonSerializable(typeof(IReadOnlyList<CertificateRow>))]
internal sealed partial class CertificatesJson : JsonSerializerContext;
