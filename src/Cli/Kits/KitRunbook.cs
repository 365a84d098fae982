using Daytwo.Bootstrap.Rebuilding;
using Daytwo.Bootstrap.Spec;
using Daytwo.Storage;

namespace Daytwo.Cli.Kits;

/// <summary>The page of a kit that a person follows on the worst day.</summary>
internal static class KitRunbook
{
    public static string Of(ClusterSpec spec, BucketAddress store)
    {
        var machines = string.Join('\n', ClusterRebuild.Sealed(spec).Select(machine => $"| {machine.Name} | {machine.Address} |"));
        return $"""
            # Bring back the cluster {spec.Name}

            **Whoever has this folder owns the cluster.** Keep it offline, and never in the cluster or in {store}.

            Run the commands in this folder. You need `daytwo`, ssh to the machines, and credentials that read {store}, as
            `AWS_ACCESS_KEY_ID` and `AWS_SECRET_ACCESS_KEY` or in an AWS profile. These machines can be rebuilt:

            | name | address |
            |---|---|
            {machines}

            A new machine needs the old address, the old kind of processor and a stock system. Daytwo shows its ssh host key, and
            asks you to confirm it. Each command shows its plan first. If it is interrupted, run it again.

            {(spec.Controllers.Count > 1 ? OneLost(spec) : "")}## The data is lost, or so many machines that the API is down

            1. Start a new machine in the place of each that is lost.
            2. Rebuild them, and restore the newest snapshot. What was written after it is lost.

               ```sh
               daytwo restore apply --kit .
               ```

            3. Check the cluster with your old kubeconfig. If you have none that works, `daytwo certs rescue` with the newest
               `cluster*.yaml` of this folder makes one.

               ```sh
               kubectl get nodes
               ```

            4. Let Daytwo change machines and delete old backups again.

               ```sh
               daytwo resume
               ```

            """;
    }

    /// <summary>The head of the page in a kit that was made without a spec.</summary>
    public static string OfData(BucketAddress store) => $"""
        # Bring back etcd's data from {store}

        **Whoever has this folder reads every snapshot, with all Secrets in it.** Keep it offline, and never in the cluster or in {store}.

        This kit has no CA, no encryption key and no unit: the machines must still have them, or you put them back first.
        Run the commands in this folder. You need `daytwo`, and credentials that read {store}, as `AWS_ACCESS_KEY_ID` and
        `AWS_SECRET_ACCESS_KEY` or in an AWS profile.
        """;

    private static string OneLost(ClusterSpec spec) => $"""
        ## One machine is lost, and the others still work

        1. Start a new machine in its place.
        2. Rebuild it, with an administrator's kubeconfig. Write its name instead of {spec.Controllers[1].Name}. No data is lost.

           ```sh
           daytwo cluster replace {spec.Controllers[1].Name} --kit .
           ```


        """;
}
