namespace Daytwo.Agent.Machines.Units;

/// <summary>What keeps a service from doing its work.</summary>
/// <param name="Message">For people only. Decisions use the other properties.</param>
internal sealed record ServiceFault(string Message)
{
    public const string Exited = "it exited";

    public static ServiceFault Ended { get; } = new(Exited) { HasEnded = true };

    /// <summary>Whether the service does not run at all.</summary>
    public bool HasEnded { get; private init; }

    /// <summary>Whether the certificate that the service shows has expired.</summary>
    public bool IsCertificateExpired { get; init; }

    /// <summary>The HTTP status of its health endpoint; null when that has not answered.</summary>
    public int? Status { get; init; }

    /// <summary>The checks that its health endpoint lists as failed.</summary>
    public IReadOnlyList<string> FailedChecks { get; init; } = [];

    /// <summary>Whether the program has only not finished starting.</summary>
    public bool IsStarting => FailedChecks.Any(check =>
        check is "informer-sync" or "autoregister-completion" || check.StartsWith("poststarthook/", StringComparison.Ordinal));

    /// <summary>Whether the question was refused, so that the health is unknown.</summary>
    public bool IsRefusal => Status is 401 or 403;

    public override string ToString() => Message;
}
