using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Objects;
using Daytwo.Operator.Fencing;
using Daytwo.Operator.Repairs;

namespace Daytwo.Unit.Tests.Operator.Repairs;

internal enum Ailment
{
    None,
    KubeletStopped,
    ContainerdStopped,

    /// <summary>The kubelet works again only after a reboot.</summary>
    KubeletStuck,

    /// <summary>Nothing on this machine cures it.</summary>
    KubeletBroken,

    /// <summary>The Node is Ready, and has this condition until a reboot.</summary>
    KernelDeadlock,

    /// <summary>It is cut off until a reboot.</summary>
    RoutesLost,

    /// <summary>It runs its pods, and ignores requests to reboot.</summary>
    CutOff,
}

/// <summary>A worker as it really is, and the objects that the API has of it.</summary>
internal sealed class ModelWorker(string name, DateTimeOffset start)
{
    private DateTimeOffset _kubeletHeard = start, _agentHeard = start, _bootsUntil = start;

    public string Name => name;

    public Ailment Ailment { get; set; }

    public bool IsOff { get; set; }

    /// <summary>The UID of the pod whose container runs.</summary>
    public string? Container { get; set; }

    public bool IsCordoned { get; set; }

    public bool IsFenced { get; set; }

    public bool IsForgotten { get; set; }

    public HostSpec Spec { get; set; } = new();

    public RepairStatus? Repair { get; set; }

    public HostTask? Task { get; set; }

    public NodeClaim? Claim { get; set; }

    /// <summary>What the operator keeps in memory only.</summary>
    public (RebootAnswer? Answer, DateTimeOffset? EndedAt) Memory { get; set; }

    public static Host HostOf(string name, HostRole role, DateTimeOffset heard, DateTimeOffset now) => new()
    {
        Metadata = new ObjectMeta { Name = name },
        Status = new HostStatus
        {
            Role = role,
            ReportedAt = heard,
            Conditions = [new() { Type = "Ready", Status = now - heard < Kinds.HeartbeatDuration ? "True" : "Unknown" }],
        },
    };

    public bool IsReady(DateTimeOffset now) => now - _kubeletHeard <= TimeSpan.FromSeconds(50);

    public Node Node(DateTimeOffset now) => new()
    {
        Metadata = new ObjectMeta { Name = name },
        Spec = new NodeSpec { Unschedulable = IsCordoned, Taints = IsFenced ? [FenceTaints.OutOfService] : null },
        Status = new NodeStatus { Ready = IsReady(now) },
    };

    public Host Host(DateTimeOffset now)
    {
        HostFault[]? faults = Ailment switch
        {
            Ailment.KubeletStopped => [new() { Program = "kubelet", Reason = "Stopped" }],
            Ailment.ContainerdStopped => [new() { Program = "containerd", Unit = "runtime.service", Reason = "Stopped" }],
            _ => null,
        };
        var host = HostOf(name, HostRole.Worker, _agentHeard, now);
        return host with { Spec = Spec, Status = host.Status with { Repair = Repair, Health = new() { Faults = faults } } };
    }

    /// <returns>Whether its kubelet has reached the API.</returns>
    public bool Live(bool hasBalancer, DateTimeOffset now)
    {
        Container = IsOff ? null : Container;
        if (IsOff || !hasBalancer || now < _bootsUntil || Ailment is Ailment.CutOff or Ailment.RoutesLost)
        {
            return false;
        }

        _agentHeard = now;
        DoTask(now);
        var works = now >= _bootsUntil && Ailment is Ailment.None or Ailment.KernelDeadlock;
        _kubeletHeard = works ? now : _kubeletHeard;
        return works;
    }

    public void Reboot(DateTimeOffset now)
    {
        if (Ailment != Ailment.CutOff)
        {
            (_bootsUntil, Container) = (now.AddSeconds(45), null);
            Ailment = Ailment == Ailment.KubeletBroken ? Ailment : Ailment.None;
        }
    }

    private void DoTask(DateTimeOffset now)
    {
        if (Task is { Status.State: HostTaskState.Running })
        {
            Task = Task with { Status = new() { State = HostTaskState.Succeeded } };
        }
        else if (Task is { Status.State: null })
        {
            Task = Task with { Status = new() { State = HostTaskState.Running } };
            if (Task.Spec.Reboot is not null)
            {
                Reboot(now);
            }
            else if ((Ailment, Task.Spec.Restart?.Unit) is (Ailment.KubeletStopped, "kubelet.service") or (Ailment.ContainerdStopped, "runtime.service"))
            {
                Ailment = Ailment.None;
            }
        }
    }
}
