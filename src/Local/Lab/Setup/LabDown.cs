using Daytwo.Lab.Machines;
using Daytwo.Lab.Networks;

namespace Daytwo.Lab.Setup;

/// <summary><c>daytwo lab down</c>. The lab's folder goes last, so that a run that was interrupted can be repeated.</summary>
public static class LabDown
{
    public static async Task Run(LabPlace place, TimeProvider time, CancellationToken ct)
    {
        Detached.Terminate(place.File(LabSpec.PortFile));
        await LabCloud.Stop(place, time, ct);
        await new LabMachines(place, time).Remove(ct);
        await new LabNetwork(place).Remove(ct);
        Directory.Delete(place.Folder, recursive: true);
    }
}
