using Daytwo.AgentApi;
using Daytwo.AgentApi.Restoring;

namespace Daytwo.Agent.Procedures.Restoring;

/// <summary>What a machine asks of the data of a snapshot.</summary>
/// <param name="Keys">The EncryptionConfiguration with the retired keys that a restore recalls; null when there is none.</param>
/// <param name="QuotaBytes">Of its etcd.</param>
internal sealed record DataRequirements(bool HasApi, string? Keys, long QuotaBytes)
{
    /// <summary>Whether kube-apiserver could read the data, and etcd could hold it.</summary>
    /// <exception cref="HostException">The EncryptionConfiguration is not valid.</exception>
    public DataFit FitOf(SnapshotDemands demands)
    {
        var keys = new StoredSecrets(Keys);
        var missing = new List<MissingKey>();
        foreach (var sample in HasApi ? demands.Samples : [])
        {
            if (keys.Missing(sample) is { } key)
            {
                missing.Add(new MissingKey(sample.Kind, key, sample.Resource));
            }
        }

        // The branches above the leaves.
        var size = demands.DefragmentedBytes + (demands.DefragmentedBytes / 100);
        var tooLarge = $"the data takes {size >> 20} MiB without its history, and etcd's quota is {QuotaBytes >> 20}: "
            + "raise --quota-backend-bytes on every member";
        return new DataFit([.. missing], size >= QuotaBytes ? tooLarge : null);
    }

    public override string ToString() => nameof(DataRequirements);
}
