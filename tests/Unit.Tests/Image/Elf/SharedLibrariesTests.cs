using Daytwo.Image;
using Daytwo.Image.Elf;

namespace Daytwo.Unit.Tests.Image.Elf;

public sealed class SharedLibrariesTests
{
    [Fact]
    public void Libraries_of_a_program_are_complete()
    {
        var found = SharedLibraries.Below("/").Of(Environment.ProcessPath!, ["libgcc_s.so.1"], []);

        var names = found.Keys.Select(path => Path.GetFileName(path)).ToHashSet();
        Assert.Contains("libgcc_s.so.1", names);
        Assert.All(found.Values.SelectMany(file => ElfFile.Read(file).Needed), needed => Assert.Contains(needed, names));
    }

    [Fact]
    public void Absolute_link_below_another_root_leads_to_the_file_of_that_root()
    {
        var root = Directory.CreateTempSubdirectory("daytwo-root-");
        foreach (var (path, file) in SharedLibraries.Below("/").Of(Environment.ProcessPath!, [], []))
        {
            Directory.CreateDirectory(Path.GetDirectoryName(root.FullName + path)!);
            File.Copy(file, root.FullName + path + ".real");
            File.CreateSymbolicLink(root.FullName + path, path + ".real");
        }

        var found = SharedLibraries.Below(root.FullName).Of(Environment.ProcessPath!, [], []);
        root.Delete(recursive: true);

        Assert.NotEmpty(found);
        Assert.All(found, library => Assert.Equal(root.FullName + library.Key + ".real", library.Value));
    }

    [Fact]
    public void Library_that_is_missing_is_named_with_what_needs_it()
    {
        var refusal = Assert.Throws<ImageException>(() => SharedLibraries.Below("/").Of(Environment.ProcessPath!, ["libnowhere.so.9"], []));

        Assert.Contains("libnowhere.so.9", refusal.Message, StringComparison.Ordinal);
        Assert.Contains("install the package", refusal.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Optional_library_that_is_missing_is_left_out() =>
        Assert.DoesNotContain(
            "/libnowhere",
            string.Join(' ', SharedLibraries.Below("/").Of(Environment.ProcessPath!, [], ["libnowhere.so.9"]).Keys),
            StringComparison.Ordinal);
}
