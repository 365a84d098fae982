namespace Daytwo.AgentApi.Joining;

/// <summary>
/// What a person does about a machine that is lost or damaged. Daytwo sets up and removes the machines of a cluster that it built; in an
/// adopted one, it only rebuilds those that a kit has.
/// </summary>
public sealed record MachineAdvice(bool IsAdopted)
{
    /// <summary>The command that sets up control plane machines which a restore has left out.</summary>
    public string Successors => IsAdopted ? Replace("NAME") : "daytwo cluster apply";

    /// <summary>The command for a new machine in the place of one of the control plane.</summary>
    public string Replace(string name) =>
        IsAdopted ? $"daytwo cluster replace {name} --kit DIR" : $"daytwo cluster replace {name} -f cluster.yaml";

    /// <summary>The command for a new machine in the place of a load balancer.</summary>
    public string ReplaceBalancer(string name) => IsAdopted ? Replace(name) : "daytwo cluster apply -f cluster.yaml";

    /// <summary>For a machine that still answers, and whose member of etcd is of no use.</summary>
    public (string Explanation, string Command) StartAnew(string name) => IsAdopted
        ? ($"Give {name} a stock system again. This then rebuilds it", Replace(name))
        : ($"This wipes {name}, and sets it up again", $"daytwo cluster replace {name} --start-anew -f cluster.yaml");

    /// <summary>What to do about a machine that is gone for good, as the end of a sentence.</summary>
    public string Remove(string name) => IsAdopted
        ? $"delete it from cluster.yaml, and run 'daytwo install --spec cluster.yaml' and 'kubectl delete host,node {name}'"
        : $"run 'daytwo cluster remove {name} --gone -f cluster.yaml'";
}
