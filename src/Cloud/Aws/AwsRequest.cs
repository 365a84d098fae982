namespace Daytwo.Cloud.Aws;

/// <summary>What was asked of a service, for the text that says why it failed.</summary>
/// <param name="Service">Such as <c>EC2</c>.</param>
/// <param name="Action">As the service names it: <c>RunInstances</c>.</param>
/// <param name="What">Completes "EC2 did not …": <c>start m7i.large in subnet-1</c>.</param>
public sealed record AwsRequest(string Service, string Action, string What)
{
    /// <summary>The permissions it needs, by the names that policies use.</summary>
    public string Rights { get; init; } = $"{Service.ToLowerInvariant()}:{Action}";
}
