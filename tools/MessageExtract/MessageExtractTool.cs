namespace Daytwo.MessageExtract;

internal static class MessageExtractTool
{
    public static async Task<int> Run(string[] args)
    {
        if (args is not [var model, var machinery, .. { Length: > 0 } apis])
        {
            Console.Error.WriteLine("""
                usage: MessageExtract MODEL APIMACHINERY API...    MODEL is src/ApiModel, the others are clones of k8s.io/apimachinery
                                                                      and of k8s.io/api: the newest, then earlier ones for versions it lacks
                """);
            return 2;
        }

        var packages = apis
            .SelectMany(api => Directory.GetFiles(api, "types.go", SearchOption.AllDirectories)
                .Select(file => Path.GetDirectoryName(file)!)
                .Select(folder => GoPackage.Read(Path.GetRelativePath(api, folder).Replace('\\', '/'), folder)))
            .Append(GoPackage.Read("meta/v1", Path.Combine(machinery, "pkg/apis/meta/v1")))
            .DistinctBy(package => package.Name)
            .ToDictionary(package => package.Name);
        var text = new MessageText(packages).Write(await File.ReadAllLinesAsync(Path.Combine(model, "Kinds/resources.txt")));
        await File.WriteAllTextAsync(Path.Combine(model, "Protobuf/messages.txt"), text);
        return 0;
    }
}
