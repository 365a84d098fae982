using Daytwo.Bootstrap.Adopting;
using Daytwo.Bootstrap.Rebuilding;
using Daytwo.Bootstrap.Spec;
using Daytwo.Storage;

namespace Daytwo.Cli.Kits;

/// <summary>The page of a kit that a person follows on the worst day.</summary>
internal static class KitRunbook
{
    public static string Of(ClusterSpec spec, BucketAddress store)
    {
        var login = spec.Ssh.Config is { } file ? $" The spec has ssh read `{file}`, which is not in this folder." : "";
        var machines = string.Join('\n', ClusterRebuild.Sealed(spec).Select(machine => $"| {machine.Name} | {machine.Address} |"));
        return $"""
            # Bring back the cluster {spec.Name}

            **Whoever has this folder owns the cluster.** Keep it offline, and never in the cluster or in {store}.

            Run the commands in this folder. You need `daytwo`, ssh to the machines, and credentials that read {store}, as
            `AWS_ACCESS_KEY_ID` and `AWS_SECRET_ACCESS_KEY` or in an AWS profile.{login} These machines can be rebuilt:

            | name | address |
            |---|---|
            {machines}

            A new machine needs the old address, the old kind of processor and a stock system. If kubelet or containerd came from packages,
            install the same ones; the plan names them. Daytwo shows the machine's ssh host key, and asks you to confirm it.
            Each command shows its plan first: look for changed files that you did not expect. If it is interrupted, run it again.
            A rebuild adds a file `key-of-….json` to this folder. Afterwards, put it into your other copies of the kit.

            {OneLost(spec)}## The data is lost, or so many machines that the API is down

            1. Start a new machine in the place of each that is lost.
            2. Rebuild them, and restore the newest backup. What was written after it is lost. If a machine still has etcd's data,
               less is lost with `--from-host NAME` in the place of `--at latest`.

               ```sh
               daytwo restore apply --kit . --at latest
               ```

            3. Check the cluster with your old kubeconfig. If you have none that works, this makes one:
               `daytwo certs rescue --spec . --kubeconfig admin.kubeconfig`.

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

    /// <returns>Empty where every loss needs a restore.</returns>
    private static string OneLost(ClusterSpec spec)
    {
        // With fewer than three members, those that are left have no quorum.
        var members = ExternalEtcd.Listed(spec);
        string[] spare =
            [.. ClusterRebuild.Sealed(spec).Where(one => members.Length >= 3 || !members.Contains(one)).Select(one => one.Name)];
        if (spare.Length == 0)
        {
            return "";
        }

        var example = spare.ElementAtOrDefault(1) ?? spare[0];
        return $"""
            ## One machine is lost, and etcd still works

            This is for {string.Join(", ", spare)}. No data is lost.

            1. Start a new machine in its place.
            2. Rebuild it, with an administrator's kubeconfig. Write its name instead of {example}. If the API is down, add `--api-down`.

               ```sh
               daytwo cluster replace {example} --kit .
               ```


            """;
    }
}
