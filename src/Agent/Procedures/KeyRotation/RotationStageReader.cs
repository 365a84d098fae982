using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Machines.Keys;
using Daytwo.Agent.Machines.Processes;
using Daytwo.AgentApi.KeyRotation;
using Daytwo.AgentApi.Keys;
using Daytwo.AgentApi.State;

namespace Daytwo.Agent.Procedures.KeyRotation;

/// <summary>Reads the <see cref="RotationStage"/> of a machine from its files.</summary>
internal static class RotationStageReader
{
    public static RotationStage Read(MachineFiles files)
    {
        var successors = Enum.GetValues<SharedKey>().Select(KeyPaths.SuccessionOf)
            .Concat(Enum.GetValues<Authority>().Select(TrustStore.PathOf));
        var isOurs = !ProfileFile.IsAdopted(files) && files.Exists(KeyPaths.ServiceAccountKey);
        var tokenKeys = isOurs ? ServiceAccountFiles.IdsIn(files, KeyPaths.ServiceAccountKey) : [];
        return new RotationStage(tokenKeys, successors.Count(files.Exists));
    }
}
