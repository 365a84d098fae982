using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Machines.Processes;

namespace Daytwo.Unit.Tests.Machines.Files;

/// <summary>A service that could read a file can read what takes its place, and nobody else can. The kernel judges.</summary>
public sealed class ReadersTests : IDisposable
{
    /// <summary>What <c>setfacl -m u:998:r</c> gives a file with mode 600.</summary>
    private static readonly byte[] AccessList =
        Convert.FromHexString("0200000001000600FFFFFFFF02000400E603000004000000FFFFFFFF10000400FFFFFFFF20000000FFFFFFFF");

    private readonly TestMachine _machine = new();

    [Fact]
    public async Task Access_list_stays_with_a_replaced_file_and_goes_to_its_copies()
    {
        WriteKey(MachineFiles.Private);
        using (var key = File.OpenHandle(_machine.Files.Locate("/key")))
        {
            var result = AccessAttributes.Set(key, "system.posix_acl_access", AccessList, AccessList.Length, 0);
            Assert.SkipWhen(result != 0, "the file system has no ACLs");
        }

        await _machine.Files.Replace(new Dictionary<string, string> { ["/key"] = "new" }, CancellationToken.None);
        _machine.Files.Duplicate("/key", "/copy");
        _machine.Files.ReplaceOrCreate("/other", "new", "/key");

        Assert.All(["/key", "/copy", "/other"], path => Assert.Equal(("new", ""), (ReadAs(998, path), ReadAs(999, path))));
    }

    [Fact]
    public void New_secret_belongs_to_the_service_where_everybody_may_read_the_model()
    {
        WriteKey(MachineFiles.Public);

        _machine.Files.ReplaceOrCreate("/other", "new", "/key", reader: 998);

        Assert.Equal(("new", ""), (ReadAs(998, "/other"), ReadAs(999, "/other")));
    }

    [Fact]
    public void Program_keeps_its_capabilities_when_it_is_exchanged()
    {
        // cap_net_bind_service=ep
        var (given, kept) = (Convert.FromHexString("0100000200040000000000000000000000000000"), new byte[20]);
        WriteKey(MachineFiles.Public);
        _machine.Write("/kube-apiserver", "before");
        using (var program = File.OpenHandle(_machine.Files.Locate("/kube-apiserver")))
        {
            Assert.SkipWhen(AccessAttributes.Set(program, "security.capability", given, given.Length, 0) != 0, "files have no capabilities here");
        }

        _machine.Files.Copy("/key", "/kube-apiserver");

        AccessAttributes.Get(_machine.Files.Locate("/kube-apiserver"), "security.capability", kept, kept.Length);
        Assert.Equal(given, kept);
    }

    public void Dispose() => _machine.Dispose();

    private void WriteKey(UnixFileMode mode)
    {
        Assert.SkipUnless(Environment.IsPrivilegedProcess, "only root can read as another user");
        File.SetUnixFileMode(_machine.Files.Locate(""), MachineFiles.Executable);
        _machine.Files.Write("/key", "old", mode);
    }

    private string ReadAs(int user, string path) => ProcessOwner.Of($"Uid: {user}\nGid: {user}\n")!.Read(_machine.Files.Locate(path));
}
