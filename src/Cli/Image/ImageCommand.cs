using System.CommandLine;
using System.Runtime.InteropServices;
using System.Text.Json.Serialization;
using Daytwo.Cli.CommandLine;
using Daytwo.Cli.Version;
using Daytwo.Display;
using Daytwo.Image;
using Daytwo.Releases;

namespace Daytwo.Cli.Image;

/// <summary><c>daytwo image</c>.</summary>
internal static class ImageCommand
{
    public static Command Create(Surroundings around)
    {
        var version = VersionInfo.Current.Version;
        var file = new ValueOption<string>("--file", "FILE", "Archive to write", $"daytwo-{version}.tar") { Aliases = { "--out" } };
        var name = new ValueOption<string>("--name", "REF", "Name and tag it imports under", DaytwoImage.Reference);
        var program = new ValueOption<string?>("--program", "FILE", "Published binary to pack (default: this one)");
        var architecture = new Option<string>("--arch") { Description = "Architecture of the nodes (default: this machine's)", HelpName = "amd64|arm64" }
            .AcceptOnlyFromAmong("amd64", "arm64");
        var output = CommonOptions.Output();
        return new Command("image", "Write a container image of this binary as an OCI archive; needs no Docker and no registry")
        {
            file,
            OutputFile.Overwrite(),
            name,
            program,
            architecture,
            output,
        }
            .WithExamples(
                "daytwo image --file daytwo.tar && ctr -n k8s.io images import daytwo.tar",
                "daytwo image --name registry.example.com/daytwo:0.1.0")
            .Runs((parsed, _) =>
            {
                var reference = Reference(parsed.GetValue(name)!);
                var archive = Path.GetFullPath(OutputFile.Named(file, parsed, around));
                var target = Architectures.Parse(parsed.GetValue(architecture)) ?? Architectures.Own;
                var made = Write(parsed.GetValue(program) ?? ThisProgram.Published("an image holds", target), target, reference, archive);
                around.Printer(parsed.GetValue(output)).Print(made, ImageJson.Default.ImageSummary, text => Describe(text, made));
                return Task.FromResult(ExitCode.Success);
            });
    }

    private static ImageReference Reference(string text)
    {
        try
        {
            return ImageReference.Parse(text);
        }
        catch (ImageException e)
        {
            throw new CliException($"--name: {e.Message}", ExitCode.Usage, e);
        }
    }

    /// <summary>The image also holds the builds for other architectures, which the operator hands out to new workers.</summary>
    /// <exception cref="CliException">The program, or something that it needs, is missing.</exception>
    public static ImageSummary Write(string program, Architecture architecture, ImageReference reference, string archive)
    {
        var builds = new DaytwoBuilds(program);
        var build = builds.Present.GetValueOrDefault(architecture) ?? throw new CliException(builds.Missing(architecture));
        var request = new ImageRequest(build, VersionInfo.Current.Version, reference, archive)
        {
            Libraries = builds.Libraries(architecture),
            OtherPrograms = builds.Present.Where(other => other.Key != architecture)
                .ToDictionary(other => DaytwoBuilds.RelativePath(other.Key), other => other.Value),
        };
        try
        {
            return ImageArchive.Write(request);
        }
        catch (ImageException e)
        {
            throw new CliException(e.Message, inner: e);
        }
    }

    private static void Describe(TextWriter text, ImageSummary made)
    {
        text.WriteLine($"{made.Output}  {Human.Bytes(made.Bytes)}");
        text.WriteLine($"{made.Reference}  {made.Digest}");
        text.WriteLine($"with {made.Libraries.Count} shared libraries, and this machine's certificate authorities and time zones");
        text.WriteLine($"import it on every node: ctr -n k8s.io images import {Path.GetFileName(made.Output)}");
    }
}

[JsonSourceGenerationOptions(PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase)]
[JsonSerializable(typeof(ImageSummary))]
internal sealed partial class ImageJson : JsonSerializerContext;
