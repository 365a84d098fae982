using System.CommandLine;
using System.Diagnostics;
using System.Text.Json.Serialization;
using Daytwo.Bootstrap.Spec;
using Daytwo.Cli.Clusters;
using Daytwo.Cli.CommandLine;
using Daytwo.Cli.Output;
using Daytwo.Cli.Version;
using Daytwo.Downloads;
using Daytwo.Image;
using Daytwo.Kubernetes.Credentials.Exec;
using Daytwo.Kubernetes.Transport;
using Daytwo.Lab;
using Daytwo.Lab.Base;
using Daytwo.Lab.Machines;
using Daytwo.Lab.Requirements;
using Daytwo.Lab.Setup;

namespace Daytwo.Cli.Lab;

/// <summary><c>daytwo lab</c>.</summary>
internal static class LabCommand
{
    private const string Needs = "the machines of a lab need";

    public static Command Create(Surroundings around)
    {
        var name = new Option<string>("--name")
        {
            Description = "Name of the lab; several can run at the same time",
            HelpName = "NAME",
            DefaultValueFactory = _ => "main",
            Recursive = true,
        };
        return new Command("lab", "Run a cluster of real machines on this host, to try things on: a load balancer, control plane machines and workers")
        {
            name,
            Up(around, name),
            Kubeconfig(around, name),
            Verify(around, name),
            Status(around, name),
            Ssh(name),
            ImportImage(name),
            CutPower(around, name),
            Down(around, name),
            LabRelay.Connect(around, name),
            LabRelay.Serve(),
            LabCloudCommand.Create(around),
        }
            .WithExamples(
                "sudo daytwo lab up",
                "export KUBECONFIG=$(daytwo lab kubeconfig)",
                "sudo daytwo lab verify",
                "sudo daytwo lab ssh c1 systemctl status etcd",
                "sudo daytwo lab down")
            .ShowsHelpAlone();
    }

    private static Command Up(Surroundings around, Option<string> name)
    {
        var controllers = NumberOption.Count("--controllers", "Machines that run etcd and the control plane: 1, 3 or 5 (default: 3)");
        var workers = NumberOption.Count("--workers", "Machines that run pods (default: 2)");
        var version = new ValueOption<string>("--kubernetes", "VERSION", "Kubernetes release", ProgramCatalog.Kubernetes);
        var etcd = new ValueOption<string?>("--etcd", "VERSION", "etcd release, such as v3.5.35");
        var debian = new ValueOption<string?>("--debian", "RELEASE", "Debian release of the machines: 12 or 13 (default: 12)");
        var bare = new Option<bool>("--bare") { Description = "Only make the machines, to build a cluster by hand or with another tool" };
        return new Command("up", "Make the machines and build a cluster on them, or start again the machines of a lab that exists")
        {
            controllers, workers, version, etcd, debian, bare,
        }
            .WithExamples(
                "sudo daytwo lab up",
                "sudo daytwo lab up --name small --controllers 1 --workers 1",
                "sudo daytwo lab up --name hard-way --bare && sudo daytwo lab ssh --name hard-way c0")
            .Runs(async (parsed, ct) =>
            {
                var program = ThisProgram.Published(Needs);
                var place = new LabPlace(parsed.GetValue(name)!);
                var release = DebianRelease.Choose(place, parsed.GetValue(debian));
                LabRequirements.CheckRoot();
                var versions = new VersionsSpec { Kubernetes = parsed.GetValue(version)!, Etcd = parsed.GetValue(etcd)! };
                var spec = File.Exists(place.File(LabSpec.SpecFile))
                    ? WithWorkers(LabSpec.Read(place), parsed.GetValue(workers))
                    : LabSpec.Create(place, parsed.GetValue(controllers) ?? 3, parsed.GetValue(workers) ?? 2, versions);
                using var finder = ClusterCommand.Programs(around);
                var tools = new LabTools(
                    program,
                    ImageReference.Parse(DaytwoImage.Reference),
                    ProgramCatalog.FromEnvironment(),
                    new CatalogPrograms(finder, program),
                    new SshMachines(spec.Ssh, program).Open,
                    file => ClusterOptions.Connection(file, around.Time),
                    around.Variable("SUDO_UID"));
                await new LabUp(place, release, tools, around.Time, around.Output.WriteLine).Run(spec, parsed.GetValue(bare), ct);
                if (parsed.GetValue(bare))
                {
                    return ExitCode.Success;
                }

                var suffix = place.Name == "main" ? "" : " --name " + place.Name;
                around.Output.WriteLine($"""

                    export KUBECONFIG={place.File(LabSpec.Kubeconfig)}
                    kubectl get nodes
                    daytwo lab verify{suffix}
                    {(File.Exists(place.File(LabOperator.BackupFile)) ? $"kubectl apply -f {place.File(LabOperator.BackupFile)}\n" : "")}kubectl apply -f {place.File(LabCloud.PoolFile)}
                    daytwo lab down{suffix}
                    """);
                return ExitCode.Success;
            });
    }

    /// <param name="workers">Null for as many as there are.</param>
    private static ClusterSpec WithWorkers(ClusterSpec spec, int? workers)
    {
        if (workers < spec.Workers.Count)
        {
            throw new CliException(
                $"--workers {workers}: the lab has {spec.Workers.Count}, and 'lab up' only adds; 'daytwo cluster remove' takes one out",
                ExitCode.Usage);
        }

        return workers > spec.Workers.Count ? LabSpec.WithWorkers(spec, workers.Value) : spec;
    }

    private static Command Kubeconfig(Surroundings around, Option<string> name) =>
        new Command("kubeconfig", "Print the path of the lab's kubeconfig").WithExamples("export KUBECONFIG=$(daytwo lab kubeconfig)").Reads((parsed, _) =>
        {
            around.Output.WriteLine(Existing(parsed.GetValue(name)!).File(LabSpec.Kubeconfig));
            return Task.FromResult(ExitCode.Success);
        });

    private static Command Verify(Surroundings around, Option<string> name)
    {
        var output = CommonOptions.Output();
        var command = new Command("verify", "Try everything that a cluster must be able to do") { output };
        return command.WithExamples("sudo daytwo lab verify").Runs(async (parsed, ct) =>
        {
            var place = Existing(parsed.GetValue(name)!);
            var spec = LabSpec.Read(place);
            using var transport = new HttpApiTransport(ClusterOptions.Connection(place.File(LabSpec.Kubeconfig), around.Time), around.Time);
            var run = new VerifyRun(around, transport, DaytwoImage.Reference, "lb.lab.internal");
            return await run.Run(spec, Machines(spec), parsed.GetValue(output), ct);
        });
    }

    private static Command Status(Surroundings around, Option<string> name)
    {
        var output = CommonOptions.Output();
        return new Command("status", "Show the machines") { output }.WithExamples("sudo daytwo lab status").Reads((parsed, _) =>
        {
            var place = Existing(parsed.GetValue(name)!);
            var spec = LabSpec.Read(place);
            var running = new LabMachines(place, around.Time).Running();
            LabMachineStatus[] machines =
            [
                .. spec.Machines.Select(machine => new LabMachineStatus(
                    machine.Name,
                    machine == spec.Balancer ? "balancer" : spec.Controllers.Contains(machine) ? "controller" : "worker",
                    machine.Address,
                    running.Contains(machine.Name))),
            ];
            around.Printer(parsed.GetValue(output)).Print(machines, LabJson.Default.LabMachineStatusArray, text =>
            {
                var table = new TextTable("MACHINE", "ROLE", "ADDRESS", "STATE");
                Array.ForEach(machines, machine => table.Add(machine.Name, machine.Role, machine.Address, machine.Running ? "running" : "off"));
                table.Write(text);
            });
            return Task.FromResult(ExitCode.Success);
        });
    }

    private static Command Ssh(Option<string> name)
    {
        var machine = new Argument<string>("MACHINE") { Description = "Such as c0 or w1" };
        var words = new Argument<string[]>("COMMAND") { Description = "What to run there; a shell when left out", Arity = ArgumentArity.ZeroOrMore };
        return new Command("ssh", "Log in to a machine, or run a command there") { machine, words }
            .WithExamples("sudo daytwo lab ssh c1", "sudo daytwo lab ssh w0 -- crictl ps")
            .Runs(async (parsed, ct) =>
        {
            var place = Existing(parsed.GetValue(name)!);
            var program = SearchPath.Find("ssh") ?? throw new CliException("ssh is not in PATH; install OpenSSH's client");
            using var ssh = Process.Start(new ProcessStartInfo(
                program, ["-F", place.File(LabKeys.SshConfiguration), parsed.GetValue(machine)!, .. parsed.GetValue(words) ?? []]))!;
            await ssh.WaitForExitAsync(ct);
            return ssh.ExitCode;
        });
    }

    private static Command ImportImage(Option<string> name)
    {
        var file = new Argument<string>("FILE") { Description = "An archive, as 'docker save' and 'daytwo image' write it" };
        return new Command("import-image", "Give an image to every worker, without a registry") { file }
            .WithExamples("docker save app:1 > app.tar && sudo daytwo lab import-image app.tar")
            .Runs(async (parsed, ct) =>
        {
            var spec = LabSpec.Read(Existing(parsed.GetValue(name)!));
            await WorkerImages.Import(spec, Machines(spec).Open, [InputFile.Find(parsed.GetValue(file)!)], ct);
            return ExitCode.Success;
        });
    }

    private static Command CutPower(Surroundings around, Option<string> name)
    {
        var machines = new Argument<string[]>("MACHINE") { Description = "Such as c0 or w1", Arity = ArgumentArity.OneOrMore };
        return new Command("cut-power", "End machines at once, as a power cut does; 'up' starts them again") { machines }
            .WithExamples("sudo daytwo lab cut-power c0 w1 && sudo daytwo lab up")
            .Runs(async (parsed, ct) =>
        {
            var lab = new LabMachines(Existing(parsed.GetValue(name)!), around.Time);
            var wanted = parsed.GetValue(machines)!;
            if (wanted.Except(lab.Names()).FirstOrDefault() is { } unknown)
            {
                throw new CliException($"no machine is named '{unknown}'; the lab has {string.Join(", ", lab.Names())}", ExitCode.NotFound);
            }

            await lab.CutPower(wanted, ct);
            return ExitCode.Success;
        });
    }

    private static Command Down(Surroundings around, Option<string> name) =>
        new Command("down", "Remove the lab, its machines and everything on them").WithExamples("sudo daytwo lab down").Runs(async (parsed, ct) =>
        {
            await LabDown.Run(Existing(parsed.GetValue(name)!), around.Time, ct);
            return ExitCode.Success;
        });

    private static SshMachines Machines(ClusterSpec spec) => new(spec.Ssh, ThisProgram.Published(Needs));

    private static LabPlace Existing(string name)
    {
        var place = new LabPlace(name);
        return place.Exists ? place : throw new CliException($"there is no lab '{name}'; 'sudo daytwo lab up' makes one", ExitCode.NotFound);
    }
}

/// <summary>A machine of a lab, as printed.</summary>
internal sealed record LabMachineStatus(string Name, string Role, string Address, bool Running);

[JsonSourceGenerationOptions(PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase)]
[JsonSerializable(typeof(LabMachineStatus[]))]
internal sealed partial class LabJson : JsonSerializerContext;
