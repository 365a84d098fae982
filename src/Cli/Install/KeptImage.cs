using Daytwo.Cli.Version;
using Daytwo.Install;
using Daytwo.Operator;

namespace Daytwo.Cli.Install;

/// <summary>The image of an installation that is repeated without <c>--image</c>.</summary>
internal static class KeptImage
{
    /// <returns>Null for Daytwo's own image, which follows the program.</returns>
    /// <exception cref="CliException">The image may be of another release, so that the CRDs would be upgraded without it.</exception>
    public static string? Of(OperatorDeployment? present)
    {
        if (present?.Image is not { } image || Parts(image).Repository == Parts(DaytwoImage.Reference).Repository)
        {
            return null;
        }

        var (release, (repository, tag)) = (VersionInfo.Current.Version, Parts(image));
        var note = present.Metadata.Annotations?.GetValueOrDefault(InstalledManifests.ImageNote);
        if (tag.TrimStart('v') == release || note == InstalledManifests.Note(release, image))
        {
            return image;
        }

        throw new CliException(
            $"the operator runs {image}, which is not known to be release {release}. Name the image of this release, as in "
            + $"--image {repository}:{release}, or Daytwo's own with --image {DaytwoImage.Reference}",
            ExitCode.Usage);
    }

    private static (string Repository, string Tag) Parts(string image)
    {
        var name = image.Split('@')[0];
        var colon = name.LastIndexOf(':');
        return colon > name.LastIndexOf('/') ? (name[..colon], name[(colon + 1)..]) : (name, "");
    }
}
