using System.CommandLine;
using System.Text.Json.Serialization;
using Daytwo.AgentApi.Keys;
using Daytwo.Bootstrap.Building;
using Daytwo.Bootstrap.Removing;
using Daytwo.Bootstrap.Spec;
using Daytwo.Cli.CommandLine;
using Daytwo.Cli.Output;
using Daytwo.Cli.Programs;
using Daytwo.Cli.Version;
using Daytwo.Downloads;
using Daytwo.Operator.Hosts.Gating;

namespace Daytwo.Cli.Clusters;

/// <summary><c>daytwo cluster</c>.</summary>
internal static class ClusterCommand
{
    public static Command Create(Surroundings around) =>
        new Command("cluster", "Adopt, check or build a cluster over ssh, and replace or remove its machines")
        {
            Init(around),
            Plan(around),
            Apply(around),
            Verify(around),
            CheckCommand.Create(around),
            RemoveCommand.Create(around),
            ReplaceCommand.Create(around),
            ClusterKeysCommand.Create(around),
            Destroy(around),
            Adopt(around),
            Schema(around),
        }
            .WithExamples(
                "daytwo cluster init > cluster.yaml            # then edit the addresses",
                "daytwo cluster plan -f cluster.yaml",
                "daytwo cluster apply -f cluster.yaml",
                "daytwo cluster verify -f cluster.yaml --kubeconfig prod.kubeconfig",
                "daytwo cluster adopt --ssh admin@10.240.0.10,admin@10.240.0.11 > cluster.yaml")
            .ShowsHelpAlone();

    private static Command Init(Surroundings around)
    {
        var ec2 = new Option<bool>("--ec2") { Description = "For machines that 'apply' makes on Amazon EC2" };
        return new Command("init", "Print a spec to start from") { ec2 }
            .WithExamples("daytwo cluster init > cluster.yaml", "daytwo cluster init --ec2 > cluster.yaml")
            .Runs((parsed, _) =>
            {
                around.Output.Write(SpecSchema.EditorComment);
                around.Output.Write(parsed.GetValue(ec2) ? SpecSample.Ec2Text : SpecSample.Text);
                return Task.FromResult(ExitCode.Success);
            });
    }

    private static Command Plan(Surroundings around)
    {
        var file = SpecOption.Required(around);
        var output = CommonOptions.Output();
        return new Command("plan", "Show what 'apply' would do; changes nothing") { file, output }
            .WithExamples("daytwo cluster plan -f cluster.yaml")
            .Reads((parsed, ct) =>
                ShowPlan(around, SpecToBuild(parsed.GetValue(file)!), keys: null, around.Printer(parsed.GetValue(output)), ct));
    }

    private static async Task<int> ShowPlan(
        Surroundings around, ClusterSpec spec, RecoveredKeys? keys, Printer printer, CancellationToken ct)
    {
        if (PolicyEnforcement.Lack(spec) is { } lack)
        {
            Warn(around, lack);
        }

        using var ec2 = Ec2Machines.Of(around, spec);
        var instances = ec2 is null ? null : await ec2.Plan(ct);
        if (instances?.Missing.Count > 0)
        {
            Print(MachinePlan.Of(instances), text => InstanceText.Write(text, instances));
            return ExitCode.Success;
        }

        using var programs = Programs(around);
        var (plans, off) = await Builder(around, spec, programs, (_, _) => { }, keys).PlanCluster(ct);
        Print([.. MachinePlan.Of(plans, instances), .. off.Select(MachinePlan.Of)], text =>
        {
            if (instances is not null)
            {
                InstanceText.Write(text, instances);
            }

            PlanText.Write(text, plans, off);
        });
        return ExitCode.Success;

        void Print(IReadOnlyList<MachinePlan> machines, Action<TextWriter> text) =>
            printer.Print(machines, ClusterJson.Default.IReadOnlyListMachinePlan, text);
    }

    private static Command Apply(Surroundings around)
    {
        var file = SpecOption.Required(around);
        var kubeconfig = new ValueOption<string?>(
            "--kubeconfig",
            "FILE",
            "Kubeconfig to add a new administrator to; its other logins stay (default: NAME.kubeconfig, unless it has one)");
        var (apiDown, ignore) = (RepairTurn.Option(), CommandGate.Option());
        var dryRun = CommonOptions.DryRun("what 'cluster plan' shows");
        var noRollback = new Option<bool>("--no-rollback")
        {
            Description = "Keep new settings even if a service fails its checks with them, and allow those that cannot be rolled back",
        };
        var command = new Command("apply", "Create the EC2 instances that the spec asks for, and set up all machines; safe to run again")
        {
            file, kubeconfig, apiDown, ignore, noRollback, dryRun,
        };
        var keys = new RecoveredKeysOptions();
        keys.AddTo(command);
        return command
            .WithExamples(
                "daytwo cluster apply -f cluster.yaml",
                "daytwo cluster apply -f cluster.yaml --keys s3://backups/prod --recovery-key recovery.pem --identity sha256:…    # all machines were lost")
            .Runs(async (parsed, ct) =>
        {
            var spec = SpecToBuild(parsed.GetValue(file)!);
            if (parsed.GetValue(dryRun))
            {
                return await ShowPlan(around, spec, await keys.Read(parsed, around, ct), around.Printer(OutputFormat.Table), ct);
            }

            // Before machines are made and paid for.
            var target = Kubeconfig(spec, parsed.GetValue(kubeconfig));
            var recovered = await keys.Read(parsed, around, ct);
            using var programs = Programs(around);
            using var ec2 = Ec2Machines.Of(around, spec);
            var machines = around.Machines(spec.Ssh);
            if (ec2 is not null)
            {
                await ec2.Create(machines, ct);
            }

            var repair = new RepairTurn(around, spec, machines, "daytwo cluster apply", parsed.GetValue(apiDown))
            {
                WorksWithoutApi = true,
            };
            var builder = Builder(around, spec, programs, Progress(around), recovered);
            using var run = new ApplyRun(around, spec, machines, builder, repair, ec2) { RollsBack = !parsed.GetValue(noRollback) };
            var gate = new CommandGate(around, OperationKind.Apply, parsed.GetValue(ignore));
            await run.Run(target, renew: parsed.GetValue(kubeconfig) is not null, gate, ct);
            return ExitCode.Success;
        });
    }

    /// <summary>The kubeconfig of 'apply', checked as far as it is known to be written.</summary>
    /// <param name="named">Null for the usual one.</param>
    private static KubeconfigTarget Kubeconfig(ClusterSpec spec, string? named)
    {
        var target = new KubeconfigTarget(named ?? spec.Name + ".kubeconfig");
        if (!spec.Adopted && (target.Read().Contexts.Count == 0 || named is not null))
        {
            target.CheckWritable();
        }

        return target;
    }

    private static Command Verify(Surroundings around)
    {
        var file = SpecOption.Required(around);
        var (cluster, output) = (new ClusterOptions(), CommonOptions.Output());
        var image = new ValueOption<string>("--image", "REF", "An image of Daytwo that the nodes have or can pull", DaytwoImage.Reference);
        var name = new ValueOption<string>(
            "--outside-name", "NAME", "A host name outside the cluster that pods must be able to resolve", "kubernetes.io");
        var command = new Command("verify", "Try everything that a cluster must be able to do, with pods that are removed again")
        {
            file, image, name, output,
        };
        cluster.AddTo(command);
        return command.WithExamples("daytwo cluster verify -f cluster.yaml --kubeconfig prod.kubeconfig").Runs(async (parsed, ct) =>
        {
            var spec = SpecOption.Read(parsed.GetValue(file)!);
            using var transport = Machines(spec).Api(spec, cluster.Connection(parsed, around.Time), around.Time);
            var run = new VerifyRun(around, transport, parsed.GetValue(image)!, parsed.GetValue(name)!);
            return await run.Run(spec, Machines(spec), parsed.GetValue(output), ct);
        });
    }

    private static Command Destroy(Surroundings around)
    {
        var file = SpecOption.Required(around);
        var yes = new Option<bool>("--yes", "-y") { Description = "Do it; without this option the command only says what it would remove" };
        var dryRun = CommonOptions.DryRun("what would be removed, even with --yes");
        var command = new Command("destroy", "Delete the cluster and its data, and terminate the EC2 instances that 'apply' created")
        {
            file, yes, dryRun,
        };
        var skip = new SkipOption();
        skip.AddTo(command);
        return command
            .WithExamples("daytwo cluster destroy -f cluster.yaml", "daytwo cluster destroy -f cluster.yaml --yes")
            .Runs(async (parsed, ct) =>
            {
                var spec = SpecOption.Read(parsed.GetValue(file)!);
                var isMeant = parsed.GetValue(yes) && !parsed.GetValue(dryRun);
                var names = string.Join(", ", spec.Machines.Select(machine => machine.Name));
                if (spec.Adopted)
                {
                    throw new CliException(
                        $"the cluster '{spec.Name}' was adopted: delete it with the tool that built it; 'daytwo uninstall --spec' removes Daytwo's agents");
                }

                using var ec2 = Ec2Machines.Of(around, spec);
                if (ec2 is not null)
                {
                    return await ec2.Destroy(isMeant, ct);
                }

                if (!isMeant)
                {
                    around.Output.WriteLine(
                        $"would remove etcd with its data, Kubernetes and all pods from {names}; backups elsewhere stay. Add --yes to do it");
                    return ExitCode.Success;
                }

                var removal = new ClusterRemoval(spec, around.Machines(spec.Ssh).Open, around.Time, Progress(around));
                var removed = await removal.Run(ct);
                foreach (var worker in removal.Off)
                {
                    Warn(around, $"{worker.Name} does not answer, and keeps its pods, data and keys ({worker.Failure}). When it is back, "
                        + "run 'daytwo cluster destroy' again, before a new cluster is built on the other machines");
                }

                var summary = removed.Count == 0 ? "there was nothing to remove" : $"removed from {string.Join(", ", removed)}";
                around.Output.WriteLine(summary + PlanText.Skipped(removal.Off));
                skip.RequireNamed(parsed, removal.Off.Select(worker => worker.Name));
                return ExitCode.Success;
            });
    }

    /// <summary>Prints what happens on which machine, from whichever thread.</summary>
    public static Action<string, string> Progress(Surroundings around)
    {
        var gate = new Lock();
        return (machine, what) =>
        {
            lock (gate)
            {
                around.Error.WriteLine($"{machine}: {what}");
            }
        };
    }

    public static void Warn(Surroundings around, string warning) => around.Error.WriteLine("daytwo: warning: " + warning);

    private static Command Adopt(Surroundings around)
    {
        var ssh = new SshHostsOptions(required: true);
        var command = new Command("adopt", "Describe a cluster that someone else built, and what it lacks; changes nothing");
        ssh.AddTo(command);
        return command
            .WithExamples("daytwo cluster adopt --ssh admin@10.240.0.10,admin@10.240.0.20 > cluster.yaml")
            .Reads((parsed, ct) => new AdoptRun(around).Run(ssh.Hosts(parsed), ssh.Configuration(parsed), ct));
    }

    private static Command Schema(Surroundings around) =>
        new Command("schema", "Print the JSON Schema of cluster.yaml, for editors").WithExamples("daytwo cluster schema > cluster.schema.json").Reads((_, _) =>
        {
            around.Output.Write(SpecSchema.Read());
            return Task.FromResult(ExitCode.Success);
        });

    public static ProgramFinder Programs(Surroundings around) =>
        new(ProgramCatalog.FromEnvironment(), download: true, around.Error.WriteLine, around.Progress());

    /// <param name="keys">The keys for machines that have none; null for new ones.</param>
    public static ClusterBuilder Builder(
        Surroundings around, ClusterSpec spec, ProgramFinder programs, Action<string, string> progress, RecoveredKeys? keys = null)
    {
        var machines = around.Machines(spec.Ssh);
        return new ClusterBuilder(spec, machines.Open, machines.Programs(programs), around.Time, progress)
        {
            Keys = keys,
            Warn = warning => Warn(around, warning),
        };
    }

    public static SshMachines Machines(ClusterSpec spec) => new(spec.Ssh, ThisProgram.Published("machines need"));

    private static ClusterSpec SpecToBuild(string file) => SpecReader.CheckMirror(SpecOption.Read(file), file);
}

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    UseStringEnumConverter = true)]
[JsonSerializable(typeof(IReadOnlyList<MachinePlan>))]
[JsonSerializable(typeof(CheckReport))]
[JsonSerializable(typeof(VerifyReport))]
[JsonSerializable(typeof(string[]))]
internal sealed partial class ClusterJson : JsonSerializerContext;
