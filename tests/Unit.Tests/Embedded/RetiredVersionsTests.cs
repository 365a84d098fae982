using System.Text.Json.Nodes;
using Daytwo.ApiModel.Offline;

namespace Daytwo.Unit.Tests.Embedded;

public sealed class RetiredVersionsTests
{
    /// <summary>What kube-apiserver v1.30.3 has written to etcd, and what kubectl got from it.</summary>
    [Theory]
    [InlineData(
        "azhzAAopChhkaXNjb3ZlcnkuazhzLmlvL3YxYmV0YTESDUVuZHBvaW50U2xpY2USsgIKwwEKBGRiLTESABoHZGVmYXVsdCIAKiRjODRlYmE2NC1kMDBhLTRhNTEtODk1MS01M2VjYmU1ODc5ZmMyADgBQggIwb/s2QYQAIoBeQoOa3ViZWN0bC1jcmVhdGUSBlVwZGF0ZRoTZGlzY292ZXJ5Lms4cy5pby92MSIICMG/7NkGEAAyCEZpZWxkc1YxOjQKMnsiZjphZGRyZXNzVHlwZSI6e30sImY6ZW5kcG9pbnRzIjp7fSwiZjpwb3J0cyI6e319QgASWAoJMTkyLjAuMi43EgAqHAoWa3ViZXJuZXRlcy5pby9ob3N0bmFtZRICdzAqIAobdG9wb2xvZ3kua3ViZXJuZXRlcy5pby96b25lEgFhMgJ3MDoFCgMKAWEaCgoAEgNUQ1AYuCoiBElQdjQaACIA",
        """{"addressType":"IPv4","apiVersion":"discovery.k8s.io/v1","endpoints":[{"addresses":["192.0.2.7"],"conditions":{},"hints":{"forZones":[{"name":"a"}]},"nodeName":"w0","zone":"a"}],"kind":"EndpointSlice","metadata":{"creationTimestamp":"2027-01-04T04:27:45Z","generation":1,"name":"db-1","namespace":"default","uid":"c84eba64-d00a-4a51-8951-53ecbe5879fc"},"ports":[{"name":"","port":5432,"protocol":"TCP"}]}""")]
    [InlineData(
        "azhzAApBCiRhZG1pc3Npb25yZWdpc3RyYXRpb24uazhzLmlvL3YxYmV0YTESGVZhbGlkYXRpbmdBZG1pc3Npb25Qb2xpY3kS4gIKjwIKAXASABoAIgAqJDUyODc2OWM1LThjZGMtNDcxNS1iMmQ1LTNjZmJlZmQ4MTFhNzIAOAFCCAjBv+zZBhAAigHOAQoOa3ViZWN0bC1jcmVhdGUSBlVwZGF0ZRofYWRtaXNzaW9ucmVnaXN0cmF0aW9uLms4cy5pby92MSIICMG/7NkGEAAyCEZpZWxkc1YxOn0Ke3siZjpzcGVjIjp7ImY6ZmFpbHVyZVBvbGljeSI6e30sImY6bWF0Y2hDb25zdHJhaW50cyI6e30sImY6dmFsaWRhdGlvbnMiOnt9LCJmOnZhcmlhYmxlcyI6eyIuIjp7fSwiazp7XCJuYW1lXCI6XCJ2XCJ9Ijp7fX19fUIAEkoSLQoAEgAaGxIZCgZDUkVBVEUSDwoAEgJ2MRoEcG9kcyIBKjoKRXF1aXZhbGVudBoLCgR0cnVlEgFtIgAiBEZhaWw6BgoBdhIBMRoCCAAaACIA",
        """{"apiVersion":"admissionregistration.k8s.io/v1","kind":"ValidatingAdmissionPolicy","metadata":{"creationTimestamp":"2027-01-04T04:27:45Z","generation":1,"name":"p","uid":"528769c5-8cdc-4715-b2d5-3cfbefd811a7"},"spec":{"failurePolicy":"Fail","matchConstraints":{"matchPolicy":"Equivalent","namespaceSelector":{},"objectSelector":{},"resourceRules":[{"apiGroups":[""],"apiVersions":["v1"],"operations":["CREATE"],"resources":["pods"],"scope":"*"}]},"validations":[{"expression":"true","message":"m"}],"variables":[{"expression":"1","name":"v"}]},"status":{}}""")]
    [InlineData(
        "azhzAApICiRhZG1pc3Npb25yZWdpc3RyYXRpb24uazhzLmlvL3YxYmV0YTESIFZhbGlkYXRpbmdBZG1pc3Npb25Qb2xpY3lCaW5kaW5nEu8BCuEBCgFwEgAaACIAKiRmNWYxZGEzMi1mZTFhLTQyZjAtODAwNS1mYTU1MTAxMGNmMGUyADgBQggIwb/s2QYQAIoBoAEKDmt1YmVjdGwtY3JlYXRlEgZVcGRhdGUaH2FkbWlzc2lvbnJlZ2lzdHJhdGlvbi5rOHMuaW8vdjEiCAjBv+zZBhAAMghGaWVsZHNWMTpPCk17ImY6c3BlYyI6eyJmOnBvbGljeU5hbWUiOnt9LCJmOnZhbGlkYXRpb25BY3Rpb25zIjp7Ii4iOnt9LCJ2OlwiRGVueVwiIjp7fX19fUIAEgkKAXAiBERlbnkaACIA",
        """{"apiVersion":"admissionregistration.k8s.io/v1","kind":"ValidatingAdmissionPolicyBinding","metadata":{"creationTimestamp":"2027-01-04T04:27:45Z","generation":1,"name":"p","uid":"f5f1da32-fe1a-42f0-8005-fa551010cf0e"},"spec":{"policyName":"p","validationActions":["Deny"]}}""")]
    public void Objects_of_v1_30_read_as_that_release_served_them(string stored, string served)
    {
        var read = StoredFormat.Decode(Convert.FromBase64String(stored));
        read["metadata"]!.AsObject().Remove("managedFields");

        Assert.True(JsonNode.DeepEquals(JsonNode.Parse(served), read), read.ToJsonString());
    }
}
