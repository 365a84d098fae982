using System.Text.Json.Nodes;
using Daytwo.Admission.Requests;
using Daytwo.ApiModel.Offline;
using Daytwo.Cli.Proof.Judging;
using Daytwo.Kubernetes.Objects;

namespace Daytwo.Cli.Proof.Suites;

/// <summary>A request and what a rule is expected to make of it.</summary>
/// <param name="Rule">The rule it is about; null when the suite has one only.</param>
/// <param name="Message">What is said exactly; null when that does not matter.</param>
/// <param name="Result">The object after the rule's changes; null when that does not matter.</param>
internal sealed record SuiteCase(
    string Name,
    string? Rule,
    Expectation Expect,
    string? Message,
    JsonObject? Result,
    AdmissionRequest Request,
    JsonObject? Object,
    GivenCluster Cluster)
{
    /// <summary>The resource that the request goes to.</summary>
    public required ResourceType Type { get; init; }

    /// <summary>Why an API would refuse the case's objects whatever the rule says; none when it would not.</summary>
    public IReadOnlyList<string> Refusals { get; init; } = [];

    /// <summary>What an API may not take as it is written; the case counts all the same.</summary>
    public IReadOnlyList<string> Warnings { get; init; } = [];

    /// <summary>What the API makes of an object of the case's resource.</summary>
    public required Func<JsonObject, ObjectReading> Complete { get; init; }
}
