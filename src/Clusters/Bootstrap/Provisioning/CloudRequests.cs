using Daytwo.Cloud;
using Daytwo.Waiting;

namespace Daytwo.Bootstrap.Provisioning;

/// <summary>Repeats requests that may succeed later, and waits for what they began.</summary>
internal sealed class CloudRequests(TimeProvider time)
{
    /// <summary>
    /// EC2 shows only after a while that a security group was created, and that the address of a terminated instance is free.
    /// </summary>
    private static readonly string[] Unsettled = ["InvalidGroup.NotFound", "InvalidIPAddress.InUse"];

    private static readonly TimeSpan SettleLimit = TimeSpan.FromMinutes(5);
    private static readonly TimeSpan PollPause = TimeSpan.FromSeconds(3);

    private readonly Poll _retries = new(time, TimeSpan.FromSeconds(1)) { LongestInterval = TimeSpan.FromSeconds(16), MostTries = 6 };

    /// <param name="send">Must be safe to repeat.</param>
    /// <exception cref="CloudException">The cloud refuses, or does not answer for half a minute.</exception>
    public Task<T> Send<T>(Func<Task<T>> send, CancellationToken ct) => _retries.Retry(send, IsTransient, ct);

    /// <inheritdoc cref="Send{T}"/>
    public Task Send(Func<Task> send, CancellationToken ct) => _retries.Retry(send, IsTransient, ct);

    /// <summary>The same for a request that builds on what was created or ended just before.</summary>
    /// <inheritdoc cref="Send{T}"/>
    public Task<T> SendSettled<T>(Func<Task<T>> send, CancellationToken ct) => new Poll(time, PollPause, SettleLimit)
        .Retry(() => Send(send, ct), e => e is CloudException refusal && Unsettled.Contains(refusal.Code), ct);

    /// <returns>False when the limit was over before the condition held.</returns>
    public Task<bool> Until(Func<Task<bool>> holds, TimeSpan limit, CancellationToken ct) =>
        new Poll(time, PollPause, limit).Until(holds, ct);

    private static bool IsTransient(Exception failure) => failure is CloudException { IsTransient: true };
}
