using Daytwo.Hosts.Authorities;
using Daytwo.Hosts.Facts;
using Daytwo.Hosts.Files;
using Daytwo.Hosts.Keys;
using Daytwo.Hosts.State;

namespace Daytwo.Hosts.KeyRotation;

/// <summary>How far a control plane machine is in the replacement of keys and CAs. Its files tell, so no program has to run.</summary>
/// <param name="TokenKeys">The ids of the service account keys that it trusts; first the one that signs. None where it is adopted.</param>
/// <param name="Successors">How many keys and CAs it has a successor for.</param>
internal sealed record RotationStage(string[] TokenKeys, int Successors)
{
    public static RotationStage Read(MachineFiles files)
    {
        var successors = Enum.GetValues<SharedKey>().Select(KeyChange.PathOf).Concat(Enum.GetValues<Authority>().Select(TrustStore.PathOf));
        var isOurs = !HostProfile.IsAdopted(files) && files.Exists(KeyPaths.ServiceAccountKey);
        var tokenKeys = isOurs ? ServiceAccountFiles.IdsIn(files, KeyPaths.ServiceAccountKey) : [];
        return new RotationStage(tokenKeys, successors.Count(files.Exists));
    }

    /// <summary>Whether this machine accepts the tokens that another one signs, as all do in every phase of a rotation.</summary>
    public bool Accepts(RotationStage other) => other.TokenKeys is [var signing, ..] && TokenKeys.Contains(signing);
}
