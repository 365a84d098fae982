namespace Daytwo.Cluster.Tests.Objects.RoundTrips;

/// <summary>Generated namespaces come back as they were.</summary>
public sealed class PlainRoundTripTests(PlainTripCluster cluster) : IClassFixture<PlainTripCluster>
{
    public static TheoryData<int> Few => [.. Enumerable.Range(1, 5)];

    public static TheoryData<int> Many => [.. Enumerable.Range(101, 30)];

    [Theory, MemberData(nameof(Few))]
    public Task Namespace_comes_back_as_kubectl_saw_it(int seed) => new RoundTrip(cluster, seed).Run();

    [Theory, MemberData(nameof(Many)), Trait("tier", "long")]
    public Task Many_namespaces_come_back(int seed) => new RoundTrip(cluster, seed).Run();
}

/// <summary>The same where the apiserver encrypts Secrets and a custom kind.</summary>
public sealed class EncryptedRoundTripTests(EncryptedTripCluster cluster) : IClassFixture<EncryptedTripCluster>
{
    public static TheoryData<int> Few => [.. Enumerable.Range(6, 5)];

    public static TheoryData<int> Many => [.. Enumerable.Range(131, 30)];

    [Theory, MemberData(nameof(Few))]
    public Task Namespace_comes_back_as_kubectl_saw_it(int seed) => new RoundTrip(cluster, seed).Run();

    [Theory, MemberData(nameof(Many)), Trait("tier", "long")]
    public Task Many_namespaces_come_back(int seed) => new RoundTrip(cluster, seed).Run();
}
