using Daytwo.Cli.CommandLine;
using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Crds.Writes;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Objects;
using Daytwo.Kubernetes.Results;
using Daytwo.Kubernetes.Transport;
using Daytwo.Operator.Hosts;
using Daytwo.Waiting;

namespace Daytwo.Cli.Hosts;

/// <summary>Finds the machine that a command names, and gives it tasks.</summary>
internal static class NamedMachine
{
    /// <summary>How often the API says that the agent has not begun, until we give up: a minute, in which the API answers.</summary>
    private const int SilenceLimit = 120;

    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(500);

    /// <summary>Some apiservers take a minute to stop.</summary>
    private static readonly TimeSpan ApiLimit = TimeSpan.FromMinutes(3);

    public static async Task<Host> FindHost(KubernetesClient client, string host, CancellationToken ct) =>
        (await client.Get(Kinds.Hosts, null, host, ct)).OrNull()
        ?? throw new CliException($"no machine is named '{host}'; 'kubectl get hosts' lists them", ExitCode.NotFound);

    public static async Task<Node> FindNode(KubernetesClient client, string name, CancellationToken ct) =>
        (await client.Get(Node.Resource, null, name, ct)).OrNull()
        ?? throw new CliException($"no node is named '{name}'; 'kubectl get nodes' lists them", ExitCode.NotFound);

    /// <summary>Lets the agent of a machine do something, and waits for the end.</summary>
    /// <exception cref="CliException">The machine is busy, or its agent does not answer.</exception>
    public static async Task<TaskEnd> Run(
        KubernetesClient client, Host known, HostTaskSpec spec, TimeSpan limit, Surroundings around, CancellationToken ct)
    {
        var task = await Finish(client, known, spec, limit, around, ct);
        var end = TaskFollower.EndOf(task, around.Time.GetUtcNow())!;
        // The agent's own message names the machine.
        return TaskFollower.IsAbandoned(task) ? end : end with { Message = task.Status.Message ?? "" };
    }

    /// <inheritdoc cref="Run"/>
    /// <returns>The task with its result.</returns>
    public static async Task<HostTask> Finish(
        KubernetesClient client, Host known, HostTaskSpec spec, TimeSpan limit, Surroundings around, CancellationToken ct)
    {
        var host = known.Metadata.Name;
        var write = new HostTaskWrite
        {
            Metadata = new ObjectMetaWrite { Name = host },
            Spec = spec with { RestoreEpoch = known.Status.RestoreEpoch ?? 0 },
        };
        var created = await client.Create(Kinds.HostTasks, null, write, CrdsJson.Default.HostTaskWrite, ct);
        if (created.Error is { Kind: ApiErrorKind.AlreadyExists } && await Leftover(client, host, ct) is { } leftover)
        {
            await Delete(client, leftover, around.Time, ct);
            created = await client.Create(Kinds.HostTasks, null, write, CrdsJson.Default.HostTaskWrite, ct);
        }

        if (created.Error is { Kind: ApiErrorKind.AlreadyExists })
        {
            throw new CliException($"{host} already has a task; 'kubectl get hosttask {host}' shows it. Delete it once it has finished");
        }

        try
        {
            return await Follow(client, created.Required(), limit, around, ct);
        }
        catch (OperationCanceledException) when (ct.IsCancellationRequested)
        {
            around.Error.WriteLine(
                $"{host} keeps its task, and its agent finishes what it has begun; 'kubectl get hosttask {host}' shows the result");
            throw;
        }
    }

    /// <summary>Waits for the result of a task, and then deletes the task.</summary>
    private static async Task<HostTask> Follow(
        KubernetesClient client, HostTask task, TimeSpan limit, Surroundings around, CancellationToken ct)
    {
        var host = task.Metadata.Name;
        using var progress = around.Progress();
        var poll = new Poll(around.Time, PollInterval);
        // It counts tries: the clock of this machine need not agree with the cluster's.
        if (!await (poll with { MostTries = SilenceLimit }).Until(async () => (await Read()).Status.State is not null, ct))
        {
            await Delete(client, task, around.Time, ct);
            throw new CliException($"the agent of {host} does not answer; 'systemctl status daytwo-agent' on {host} shows why. Nothing was done");
        }

        if (!TaskFollower.HasResult(await (poll with { Limit = limit }).Until(Read, TaskFollower.HasResult, ct)))
        {
            throw new CliException(
                $"{host} has begun its task ({task.Status.Message}), and has not reported its end within {limit.TotalMinutes:0} minutes; 'daytwo status' shows "
                + "whether the machine is still there. Its task stays, and the agent finishes it when it is back");
        }

        await Delete(client, task, around.Time, ct);
        return task;

        async Task<HostTask> Read()
        {
            progress.Report(task.Status.Message ?? "wait for the agent", 0, null);
            var outage = task.Spec.Reboot is null ? ApiLimit : limit;
            return task = (await Patiently(() => client.Get(Kinds.HostTasks, null, host, ct), around.Time, outage, ct)).Required();
        }
    }

    /// <summary>The task of an earlier call that was interrupted before it could delete it; null when there is none.</summary>
    private static async Task<HostTask?> Leftover(KubernetesClient client, string host, CancellationToken ct) =>
        (await client.Get(Kinds.HostTasks, null, host, ct)).OrNull() is { } task && TaskFollower.IsLeftByCommand(task) ? task : null;

    private static async Task Delete(KubernetesClient client, HostTask task, TimeProvider time, CancellationToken ct)
    {
        var same = new Precondition(task.Metadata.Uid, null);
        var deleted = await Patiently(() => client.Delete(Kinds.HostTasks.Type, null, task.Metadata.Name, same, ct), time, ApiLimit, ct);
        if (deleted.Error is not { Kind: ApiErrorKind.NotFound })
        {
            deleted.Required();
        }
    }

    /// <summary>Asks again while the API is down, and while a restarted apiserver refuses because it has not read the roles.</summary>
    private static Task<ApiResult<T>> Patiently<T>(
        Func<ValueTask<ApiResult<T>>> ask, TimeProvider time, TimeSpan limit, CancellationToken ct) =>
        new Poll(time, PollInterval, limit).Run(
            () => ask().AsTask(),
            result => result.Error is not ({ Retryable: true } or { Kind: ApiErrorKind.Forbidden }),
            e => e is ApiUnreachableException,
            ct);
}
