using Daytwo.Agent.Procedures.Rebuilding;
using Daytwo.AgentApi.Rebuilding;

namespace Daytwo.Unit.Tests.Machines.Rebuilding;

public sealed class ApiProxiesTests
{
    private const string Unit = "/usr/lib/systemd/system/nginx.service";

    [Theory]
    [InlineData("    server: https://127.0.0.1:6443", "/system.slice/nginx.service", true)]
    [InlineData("{\"server\": \"https://[::1]:6443\"}", "/system.slice/nginx.service", true)]
    [InlineData("    server: https://api.example.com", "/system.slice/nginx.service", false)]
    [InlineData("    server: https://127.0.0.1:6443", "/kubepods/pod1/nginx.service", false)]
    [InlineData("    server: https://127.0.0.1:6443", "/user.slice/user-1000.slice/nginx.service", false)]
    public void Only_a_service_of_the_system_on_the_port_of_a_kubeconfig_is_sealed(string kubeconfig, string group, bool isSealed)
    {
        using var machine = new TestMachine();
        machine.Write(Unit, "[Service]\nExecStart=/usr/sbin/nginx\n");
        machine.Write("/etc/nginx/nginx.conf", "stream {}");
        machine.Write("/proc/net/tcp", "heading\n0: 0100007F:192B 00000000:0000 0A 0:0 0:0 0 0 0 4711\n");
        machine.Run(70, group, 0, "nginx: master process");
        machine.Write("/proc/70/fd/0", "");
        File.CreateSymbolicLink(machine.Files.Locate("/proc/70/fd/6"), "socket:[4711]");
        var login = new SavedFile("/etc/login", SavedKind.File, 0, "root", "root") { Content = System.Text.Encoding.UTF8.GetBytes(kubeconfig) };

        var paths = ApiProxies.PathsBeside(new SavedMachine("c0", "x64", [login], [], []), machine.Machine.Components, machine.Files);

        Assert.Equal(isSealed ? ["/etc/nginx", Unit] : [], paths);
    }
}
