using Daytwo.Agent.Procedures.Ssh;
using RealPrograms = Daytwo.Tests.Support.RealPrograms.Programs;

namespace Daytwo.Unit.Tests.Machines.Ssh;

public sealed class KnownHostsTests : IDisposable
{
    private const string Key = "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIHavh9r1gwWqzUwZ0cMEF1uZ3qyZr0o0mT8y7yOe4k1P";

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("daytwo-known-");

    private string KnownFile => Path.Combine(_folder.FullName, "known");

    public void Dispose() => _folder.Delete(recursive: true);

    [Theory]
    [InlineData(null, "10.0.0.5")]
    [InlineData(2222, "[10.0.0.5]:2222")]
    public async Task Key_of_one_machine_is_forgotten_where_the_configuration_has_it(int? port, string name)
    {
        RealPrograms.Require("ssh");
        var configuration = Path.Combine(_folder.FullName, "config");
        await File.WriteAllTextAsync(configuration, $"UserKnownHostsFile {KnownFile}\n");
        await File.WriteAllTextAsync(KnownFile, $"{name} {Key}\n10.0.0.6 {Key}\n");

        await KnownHosts.Forget(new SshTarget("c0", "10.0.0.5") { Port = port, Configuration = configuration }, default);

        Assert.Equal($"10.0.0.6 {Key}\n", await File.ReadAllTextAsync(KnownFile));
    }
}
