using Daytwo.CrdGen;
using Daytwo.InstanceTypes;
using Daytwo.MessageExtract;
using Daytwo.MonitoringGen;
using Daytwo.OpenApiExtract;
using Daytwo.ReferenceGen;
using Daytwo.TestPrograms;

return args switch
{
    ["CrdGen", .. var rest] => CrdGenTool.Run(rest),
    ["InstanceTypes", .. var rest] => InstanceTypesTool.Run(rest),
    ["MessageExtract", .. var rest] => await MessageExtractTool.Run(rest),
    ["MonitoringGen", .. var rest] => MonitoringGenTool.Run(rest),
    ["OpenApiExtract", .. var rest] => await OpenApiExtractTool.Run(rest),
    ["ReferenceGen", .. var rest] => ReferenceGenTool.Run(rest),
    ["TestPrograms", .. var rest] => await TestProgramsTool.Run(rest),
    _ => Usage(),
};

static int Usage()
{
    Console.Error.WriteLine("usage: dotnet run --project tools TOOL ARGUMENT...   (TOOL is a folder in tools; its README says what it takes)");
    return 2;
}
