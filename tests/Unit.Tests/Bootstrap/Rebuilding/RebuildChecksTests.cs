using Daytwo.AgentApi.Protocol;
using Daytwo.Bootstrap.Rebuilding;
using Daytwo.Unit.Tests.Bootstrap.Support;

namespace Daytwo.Unit.Tests.Bootstrap.Rebuilding;

/// <summary>What is refused, and what is only mentioned, before a machine gets its files.</summary>
public sealed class RebuildChecksTests : RebuildStory
{
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Fitting_machine_gets_Daytwo_first_and_then_the_programs_that_it_lacks(bool hasBegun)
    {
        Begun = hasBegun ? Placed with { IsPlaced = false } : null;
        Saved = Saved with { Programs = [Program("etcd"), Program("kubelet"), Program("kubeadm") with { Package = "1.36.3" }] };
        Machines.On(RebuildVerbs.LackedPrograms, (_, _) => ["etcd"]);

        var plan = await Plan();

        Assert.Equal(["daytwo", "etcd"], plan.Programs.Select(program => program.Name));
        Assert.Equal(hasBegun, plan.Continues);
        Assert.Empty(plan.Warnings);
    }

    [Theory]
    [InlineData("copy", 1)]
    [InlineData("other", 2)]
    public async Task Machine_that_has_the_files_of_this_copy_keeps_its_programs(string placed, int sent)
    {
        (Begun, Saved) = (Placed with { Copy = placed }, Saved with { Programs = [Program("etcd")] });

        Assert.Equal(sent, (await Plan()).Programs.Count);
    }

    [Fact]
    public async Task Copy_that_is_not_trusted_gives_no_advice_and_no_lines_of_its_own()
    {
        Saved = Saved with { Architecture = "arm64", Programs = [Program("kubelet") with { Package = "1\nreboot" }] };

        Assert.Matches(@"^c0: copy .*1\\nreboot.*--copy", await Problem());
        Assert.Empty(Machines.Orders(RebuildVerbs.LackedPrograms));
    }

    [Fact]
    public async Task Machine_of_another_cluster_is_refused()
    {
        Machines.Profiles["c0"] = ScriptedMachines.Profile("c0") with { Cluster = "staging" };

        Assert.Matches("^c0 .*staging", await Problem());
    }

    [Fact]
    public async Task Machine_with_another_processor_is_refused()
    {
        Saved = Saved with { Architecture = "arm64" };

        Assert.Matches("^c0 .*x64.*arm64", await Problem());
    }

    [Fact]
    public async Task Data_of_etcd_is_in_the_way_unless_this_rebuild_has_begun()
    {
        Disk = Disk with { DataBytes = 1 };
        Assert.Matches($"^c0 .*{Data}", await Problem());

        Begun = Placed;
        Assert.True((await Plan()).Continues);
    }

    [Fact]
    public async Task Disk_must_hold_all_programs_twice()
    {
        Saved = Saved with { Programs = [Program("etcd")] };
        Machines.Facts = usual => usual with { FreeBytes = (6 * MiB) - 1 };
        Assert.Matches(@"^c0 \D+ 5 \D+ 6\b", await Problem());

        Machines.Facts = usual => usual with { FreeBytes = 6 * MiB };
        Assert.Equal(2, (await Plan()).Programs.Count);
    }

    [Fact]
    public async Task Own_address_is_needed_and_another_is_mentioned_if_the_machine_lists_its_addresses()
    {
        Saved = Saved with { Addresses = ["10.240.0.10", "10.200.0.1"] };
        Assert.Empty((await Plan()).Warnings);

        Machines.Facts = usual => usual with { Addresses = ["10.240.0.10", "10.200.0.1"] };
        Assert.Empty((await Plan()).Warnings);

        Machines.Facts = usual => usual with { Addresses = ["10.240.0.10"] };
        Assert.Matches("10.200.0.1", Assert.Single((await Plan()).Warnings));

        Machines.Facts = usual => usual with { Addresses = ["10.240.0.77"] };
        Assert.Matches("^c0 .*10.240.0.10", await Problem());
    }

    [Theory]
    [InlineData("c0", 1)]
    [InlineData("lb", 0)]
    public async Task Copy_without_a_member_is_mentioned_where_the_spec_has_one(string machine, int warnings)
    {
        Saved = Saved with { HostName = machine, DataFolder = null };

        Assert.Equal(warnings, (await Plan(machine)).Warnings.Count);
    }

    [Fact]
    public async Task Plan_mentions_a_new_host_name_the_choice_of_the_copy_and_all_that_is_left_out()
    {
        Saved = Saved with { HostName = "before", LeftOut = ["/etc/large"], Programs = [Program("runc", null) with { IsOptional = true }] };

        var plan = await Plan(copy: Copy with { Warnings = ["an old copy"] });

        Assert.Matches(@"^.*c0.*before\|an old copy\|.*/etc/large\|/opt/runc ", string.Join('|', plan.Warnings));
        Assert.Equal("daytwo", Assert.Single(plan.Programs).Name);
    }

    [Fact]
    public async Task One_package_that_is_missing_is_installed_and_held_with_all_others()
    {
        Saved = Saved with
        {
            Programs = [Program("kubelet") with { Package = "1.36.3-1" }, Program("kubeadm") with { Package = "1.36.3-2" }],
        };
        Machines.On(RebuildVerbs.LackedPrograms, (_, _) => ["kubeadm"]);

        Assert.Matches("apt-get install kubelet=1.36.3-1 kubeadm=1.36.3-2 && apt-mark hold kubelet kubeadm'", await Problem());
    }

    [Theory]
    [InlineData(null, "/opt", "own-digest.* /opt/etcd")]
    [InlineData("v0", "/opt", "404.*v0.* /opt/etcd")]
    [InlineData("v3.6.16", "/opt", "v3.6.16.*v3.6.16.* /opt/etcd")]
    [InlineData(null, "/usr/bin", "^(?!.*own-digest).* /usr/bin/etcd")]
    public async Task Program_that_is_not_published_with_its_digest_must_be_put_there(string? version, string folder, string named)
    {
        Saved = Saved with { Programs = [Program("etcd", version, folder) with { Digest = "own-digest" }] };

        Assert.Matches(named, await Problem());
    }

    private async Task<RebuildPlan> Plan(string machine = "c0", ChosenCopy? copy = null) =>
        Assert.Single((await Rebuild.Plan([Spec.Machine(machine)], _ => false, (_, _) => Task.FromResult(copy ?? Copy), default)).Plans);

    /// <summary>The last line only says that nothing was changed.</summary>
    private async Task<string> Problem() => Assert.Single((await Refused(() => Plan())).Split('\n')[..^1]);
}
