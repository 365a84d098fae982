using System.Globalization;
using Daytwo.Agent.Machines;
using Daytwo.Agent.Machines.Members;
using Daytwo.Agent.Machines.Processes;
using Daytwo.Agent.Machines.Programs;
using Daytwo.Agent.Procedures.Members;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Restoring;

namespace Daytwo.Agent.Procedures.Restoring;

/// <summary>The etcd that a drill imitates: this machine's member, or else one of those that its apiserver uses.</summary>
/// <param name="IsLocal">Whether it is on this machine. If not, or if it is in an image, the drill runs a downloaded etcd.</param>
/// <param name="Version">Such as <c>3.6.16</c>.</param>
internal sealed record DrillModel(MemberSetup Setup, bool IsLocal, string Version, long DatabaseBytes)
{
    /// <exception cref="HostException">Its unit does not say enough, no member on another machine answers, or it is too old.</exception>
    public static async Task<DrillModel> Read(Machine machine, CancellationToken ct)
    {
        var isRemote = await ControlPlaneParts.Read(machine, ct) is { HasApi: true, HasMember: false };
        var model = isRemote ? await Remote(machine, ct) : await Local(machine, ct);
        return RestorerRelease.Objection(model.Version) is { } objection ? throw new HostException(objection) : model;
    }

    private static async Task<DrillModel> Local(Machine machine, CancellationToken ct)
    {
        var setup = await MemberSetup.Read(machine, ct);
        var version = await ProgramVersion.Of(setup.Start, AskMember, machine.Files, ct);
        return new DrillModel(setup, IsLocal: true, version, OwnData.Size(machine.Files, setup.Folder));

        async Task<string?> AskMember() => (await LocalMember.Use(machine.Files, machine.Time, member => member.Describe(ct))).Version;
    }

    private static async Task<DrillModel> Remote(Machine machine, CancellationToken ct)
    {
        var unit = await MemberSetup.UnitOf("kube-apiserver", machine, ct);
        var start = await machine.Components[unit].ReadStart(ct);
        var api = ClusterProcesses.FlagsOf("kube-apiserver", machine.Files) ?? ProgramFlags.Parse([.. start.Words.Skip(1)]);
        var facts = await new ApiServerEtcd(machine, api).Use(member => member.Describe(ct), ct);
        // A quota that the member does not tell must not fail a good snapshot.
        var quota = facts.QuotaBytes > 0 ? facts.QuotaBytes : -1;
        var flags = new Dictionary<string, string> { ["quota-backend-bytes"] = quota.ToString(CultureInfo.InvariantCulture) };
        var setup = new MemberSetup(unit, start, flags, Folder: "");
        return new DrillModel(setup, IsLocal: false, ProgramVersion.Parse(facts.Version), facts.DatabaseBytes);
    }
}
