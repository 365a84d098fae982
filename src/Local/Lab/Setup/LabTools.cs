using Daytwo.Agent.Procedures.Protocol;
using Daytwo.Bootstrap.Building;
using Daytwo.Bootstrap.Spec;
using Daytwo.Downloads;
using Daytwo.Image;
using Daytwo.Kubernetes.Configuration;

namespace Daytwo.Lab.Setup;

/// <summary>What a lab is built with. The command line passes in the same as it uses for any other cluster.</summary>
/// <param name="Program">The published binary.</param>
/// <param name="Image">The name of its image.</param>
/// <param name="Open">Connects to a machine.</param>
/// <param name="ReadKubeconfig">Takes the path of the file.</param>
/// <param name="SudoUser">The id of the user who ran <c>sudo</c>; null without it.</param>
public sealed record LabTools(
    string Program,
    ImageReference Image,
    ProgramCatalog Catalog,
    IProgramSource Programs,
    Func<MachineSpec, CancellationToken, Task<HostSession>> Open,
    Func<string, ClusterConnection> ReadKubeconfig,
    string? SudoUser);
