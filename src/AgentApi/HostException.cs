using Daytwo.Blockers;

namespace Daytwo.AgentApi;

/// <summary>An operation on a machine failed; the message says on which, why, and what to do.</summary>
public sealed class HostException(Blocker blocker, Exception? inner = null) : Exception(blocker.ToString(), inner)
{
    public HostException(string message, Exception? inner = null)
        : this(new Blocker(message), inner)
    {
    }

    public HostException(string machine, string problem, Exception? inner = null)
        : this(Blocker.On(machine, problem), inner)
    {
    }

    /// <summary>The message in its parts. What a session throws has its machine as the subject.</summary>
    public Blocker Blocker => blocker;

    /// <summary>Set where a program such as ssh or apt is called, so that no caller reads its words.</summary>
    public HostFailure Reason { get; init; }

    /// <summary>Nothing was done, because someone else is changing the machine: try again later.</summary>
    public bool Busy { get; init; }

    /// <summary>A program has failed because it got SIGKILL, as it does when memory runs out.</summary>
    public bool WasKilled { get; init; }

    /// <summary>A service has ended after its restart. The message lacks its log, which says why.</summary>
    public bool HasServiceEnded { get; init; }
}

public enum HostFailure
{
    Other,

    /// <summary>Nothing answered ssh. A refused login, a changed key or an unknown name is not that.</summary>
    NoAnswer,

    /// <summary>The name of the machine is gone, or another machine has its address.</summary>
    Replaced,

    /// <summary>Another process holds the lock of the package manager.</summary>
    PackagesLocked,
}
