using Daytwo.Image.Host;

namespace Daytwo.Unit.Tests.Image.Host;

public sealed class DebianPackagesTests : IDisposable
{
    private readonly string _root = Directory.CreateTempSubdirectory("daytwo-packages-").FullName;

    public void Dispose() => Directory.Delete(_root, recursive: true);

    [Theory]
    [InlineData("/lib/arm64/libone.so.1")]
    [InlineData("/usr/lib/arm64/libone.so.1")]
    public void Only_the_package_that_owns_a_library_is_recorded(string listed)
    {
        Install("libone", "amd64", "/lib/amd64/libone.so.1");
        Install("libone", "arm64", listed);
        Install("libtwo", "arm64", "/lib/arm64/libtwo.so.1");

        var files = DebianPackages.Files(_root, ["/lib/arm64/libone.so.1"]);

        var record = Assert.Single(files, file => file.Path.StartsWith("/var/lib/dpkg/status.d/lib", StringComparison.Ordinal));
        using var reader = new StreamReader(record.Open());
        Assert.Equal("Package: libone\nArchitecture: arm64\nVersion: 1:2.3-4\n", reader.ReadToEnd());
    }

    [Fact]
    public void System_without_dpkg_gives_no_records() => Assert.Empty(DebianPackages.Files(_root, ["/lib64/libc.so.6"]));

    private void Install(string name, string architecture, string file)
    {
        Directory.CreateDirectory($"{_root}/var/lib/dpkg/info");
        File.WriteAllText($"{_root}/var/lib/dpkg/info/{name}:{architecture}.list", $"/.\n{file}\n");
        File.AppendAllText(
            $"{_root}/var/lib/dpkg/status", $"Package: {name}\nArchitecture: {architecture}\nVersion: 1:2.3-4\nDescription: a\n Version: b\n\n");
    }
}
