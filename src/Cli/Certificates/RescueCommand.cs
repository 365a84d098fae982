using System.Collections.Concurrent;
using System.CommandLine;
using Daytwo.Bootstrap.Rescuing;
using Daytwo.Cli.Clusters;
using Daytwo.Cli.CommandLine;
using Daytwo.Display;

namespace Daytwo.Cli.Certificates;

/// <summary><c>daytwo certs rescue</c>.</summary>
internal static class RescueCommand
{
    private const string Name = "daytwo certs rescue";

    public static Command Create(Surroundings around)
    {
        var ssh = new SshHostsOptions(required: false);
        var file = SpecOption.Optional("The cluster's spec, in place of --ssh");
        var kubeconfig = new ValueOption<string?>(
            "--kubeconfig",
            "FILE",
            "Also add a new administrator to this kubeconfig, as its certificate has probably expired, too; other logins stay");
        var command = new Command("rescue", "Renew expired certificates over ssh, and restart what uses them: for when the API rejects every client") { file, kubeconfig };
        var skip = new SkipOption();
        ssh.AddTo(command);
        skip.AddTo(command);
        return command
            .WithExamples(
                "daytwo certs rescue -f cluster.yaml --kubeconfig prod.kubeconfig",
                "daytwo certs rescue --ssh admin@10.240.0.10,admin@10.240.0.11,admin@10.240.0.20")
            .Runs(async (parsed, ct) =>
        {
            var target = parsed.GetValue(kubeconfig) is { } named ? KubeconfigTarget.Checked(named) : null;
            // Without a spec the role of a machine that is off is unknown. The rest is done, but it may not be enough for etcd.
            var silent = new ConcurrentDictionary<string, string>(StringComparer.Ordinal);
            var adoption = new AdoptRun(around) { Skip = (address, failure) => silent[address] = failure.Message };
            var spec = (parsed.GetValue(file), ssh.Hosts(parsed)) switch
            {
                ({ } path, []) => SpecOption.Read(path),
                (null, [_, ..] hosts) => (await adoption.Describe(hosts, ssh.Configuration(parsed), ct)).Spec,
                _ => throw new CliException("name the machines by --ssh, or by a spec with --spec", ExitCode.Usage),
            };
            var machines = around.Machines(spec.Ssh);
            var rescue = new CertificateRescue(spec, machines.Open, around.Time, ClusterCommand.Progress(around));
            // First, because it shows that the CA can sign, and changes nothing.
            var administrator = target is null ? null : await rescue.CreateAdministrator(ct);
            var renewed = await rescue.Run(ct);
            foreach (var worker in rescue.Off)
            {
                ClusterCommand.Warn(around, worker.Warning(spec, Name));
            }

            foreach (var failure in silent.Values)
            {
                ClusterCommand.Warn(around, $"a machine was skipped, and may belong to the control plane ({failure})");
            }

            var summary = renewed == 0 && rescue.Refused.Count == 0
                ? "no certificate has expired"
                : $"{Human.Count(renewed, "certificate")} renewed; 'daytwo certs' shows all";
            around.Output.WriteLine(summary + PlanText.Skipped(rescue.Off));
            if (target is not null)
            {
                await new AdministratorLogin(around, spec, machines).Save(target, administrator!, ct);
            }

            if (rescue.Refused.Count > 0)
            {
                throw new CliException(string.Join('\n', rescue.Refused));
            }

            skip.RequireNamed(parsed, rescue.Off.Select(worker => worker.Name).Concat(silent.Keys.Order(StringComparer.Ordinal)));
            return ExitCode.Success;
        });
    }
}
