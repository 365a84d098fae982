using System.CommandLine;
using Daytwo.Bootstrap.Rescuing;
using Daytwo.Bootstrap.Spec;
using Daytwo.Cli.Clusters;
using Daytwo.Cli.CommandLine;
using Daytwo.Cli.Output;
using Daytwo.Pki.Keys;

namespace Daytwo.Cli.Certificates;

/// <summary><c>daytwo certs rescue</c>.</summary>
internal static class RescueCommand
{
    public static Command Create(Surroundings around)
    {
        var ssh = new SshHostsOptions(required: false);
        var file = new Option<string?>("--file", "-f") { Description = "The cluster's spec, in place of --ssh", HelpName = "FILE" };
        var kubeconfig = new ValueOption<string?>(
            "--kubeconfig", "FILE", "Also write a new kubeconfig for an administrator, whose certificate has probably expired, too");
        var command = new Command("rescue", "Renew expired certificates over ssh, and restart what uses them: for when the API rejects every client") { file, kubeconfig };
        ssh.AddTo(command);
        return command
            .WithExamples(
                "daytwo certs rescue -f cluster.yaml --kubeconfig prod.kubeconfig",
                "daytwo certs rescue --ssh admin@10.240.0.10,admin@10.240.0.11,admin@10.240.0.20")
            .Runs(async (parsed, ct) =>
        {
            var program = ThisProgram.Published("machines need");
            var spec = (parsed.GetValue(file), ssh.Hosts(parsed)) switch
            {
                ({ } path, []) => SpecReader.Read(InputFile.Text("--file", path), path),
                (null, [_, ..] hosts) => (await new AdoptRun(around, program).Describe(hosts, ssh.Configuration(parsed), ct)).Spec,
                _ => throw new CliException("name the machines by --ssh, or by a spec with --file", ExitCode.Usage),
            };
            var rescue = new CertificateRescue(spec, new SshMachines(spec.Ssh, program).Open, around.Time, ClusterCommand.Progress(around));
            var renewed = await rescue.Run(ct);
            around.Output.WriteLine(renewed == 0 ? "no certificate has expired" : $"{Human.Count(renewed, "certificate")} renewed; 'daytwo certs' shows all");
            if (parsed.GetValue(kubeconfig) is { } target)
            {
                var administrator = await rescue.CreateAdministrator(ct);
                PrivateFile.Write(target, administrator.Kubeconfig(spec.Name, spec.Server));
                around.Output.WriteLine($"wrote {target}");
            }

            return rescue.Refused.Count == 0 ? ExitCode.Success : throw new CliException(string.Join('\n', rescue.Refused));
        });
    }
}
