using Daytwo.Cloud;

namespace Daytwo.LocalCloud.Faults;

/// <summary>Faults in the order in which a test names them. Everything else succeeds.</summary>
internal sealed class ScriptedFaults : IFaults
{
    private readonly Dictionary<string, Queue<Fault?>> _faults = [];

    /// <summary>What happens to launches from now on.</summary>
    public Fate Fate { get; set; }

    /// <param name="action">As EC2 names it: <c>RunInstances</c>.</param>
    /// <param name="faults">What happens to the next requests of this kind, one each; null lets one succeed.</param>
    public ScriptedFaults Add(string action, params ReadOnlySpan<Fault?> faults)
    {
        if (!_faults.TryGetValue(action, out var queue))
        {
            _faults[action] = queue = [];
        }

        foreach (var fault in faults)
        {
            queue.Enqueue(fault);
        }

        return this;
    }

    public Fault? Next(string action) => _faults.TryGetValue(action, out var queue) && queue.TryDequeue(out var fault) ? fault : null;

    public Fate FateOf(InstanceLaunch launch) => Fate;
}
