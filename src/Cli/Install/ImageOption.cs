using System.Text.RegularExpressions;
using Daytwo.Cli.CommandLine;

namespace Daytwo.Cli.Install;

/// <summary><c>--image</c>. The API takes any text as an image, and only a kubelet would object.</summary>
internal static partial class ImageOption
{
    public static ValueOption<string?> Create()
    {
        var option = new ValueOption<string?>(
            "--image", "REF", "Image to run, which nodes pull (default: as it is, at first Daytwo's own, which is imported on each)");
        option.Validators.Add(result =>
        {
            if (result.Tokens is [{ Value: var image }] && !Reference().IsMatch(image))
            {
                result.AddError($"--image: '{image}' is not the name of an image; write it as registry.example.com/daytwo:0.1.0");
            }
        });
        return option;
    }

    /// <summary>Registry, repository, tag and digest, of which only the repository is required.</summary>
    [GeneratedRegex(@"^(([A-Za-z0-9.-]+|\[[0-9A-Fa-f:]+\])(:[0-9]+)?/)?[a-z0-9]+(([._/]|__|-+)[a-z0-9]+)*(:\w[\w.-]*)?(@\w+:[0-9a-f]{32,})?\z")]
    private static partial Regex Reference();
}
