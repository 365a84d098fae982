using System.Text;
using Daytwo.Agent.Procedures.Rebuilding;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Rebuilding;

namespace Daytwo.Unit.Tests.Machines.Rebuilding;

public sealed class FileCollectionTests : IDisposable
{
    private const string Unit = "/etc/systemd/system/api.service";

    private readonly TestMachine _lost = new(), _new = new();
    private readonly FileCollection _found;

    public FileCollectionTests() => _found = new FileCollection(_lost.Files, new Accounts(_lost.Files));

    private IEnumerable<string> Paths => _found.Files.Where(file => file.Kind != SavedKind.Folder).Select(file => file.Path).Order();

    public void Dispose()
    {
        _lost.Dispose();
        _new.Dispose();
    }

    [Fact]
    public void All_that_a_unit_names_at_any_depth_comes_back_with_its_mode()
    {
        _lost.Write(Unit, "[Service]\nEnvironmentFile=-/etc/default/api\nExecStart=/opt/start.sh\n# /opt/old.conf\n");
        _lost.Write("/etc/default/api", "FLAGS='--kubeconfig=/opt/api/login.conf'");
        _lost.Write("/opt/start.sh", "exec api $FLAGS");
        _lost.Write("/opt/api/login.conf", "client-key: keys/api.key");
        _lost.Write("/opt/api/keys/api.key", "secret");
        _lost.Write("/opt/old.conf", "only a comment names it");
        File.SetUnixFileMode(_lost.Files.Locate("/opt/api/keys/api.key"), UnixFileMode.UserRead);

        _found.Add(Unit);
        _found.Files.ToList().ForEach(new FilePlacing(_new.Files).Place);

        Assert.Equal(["/etc/default/api", Unit, "/opt/api/keys/api.key", "/opt/api/login.conf", "/opt/start.sh"], Paths);
        Assert.Equal(_lost.Tree("/opt/api"), _new.Tree("/opt/api"));
        Assert.Equal("secret", _new.Files.Read("/opt/api/keys/api.key"));
    }

    [Fact]
    public void Logs_and_the_identity_of_the_system_stay_out_and_a_large_file_is_named()
    {
        _lost.Write(Unit, "ExecStart=api /etc/ssh/ssh_host_key /etc/shadow /opt/audit.log /opt/large.csv");
        Array.ForEach(["/etc/ssh/ssh_host_key", "/etc/shadow", "/opt/audit.log"], path => _lost.Write(path, "private"));
        _lost.Write("/opt/large.csv", new string('x', FileCollection.MaxFileBytes + 1));

        _found.Add(Unit);

        Assert.Equal([Unit], Paths);
        Assert.Equal(["/opt/large.csv has more than 128 KiB"], _found.LeftOut);
    }

    /// <summary>The user of a service can exchange its own files. A rebuild would give it whatever was read under their name.</summary>
    [Fact]
    public async Task File_that_is_exchanged_after_its_owner_was_noted_is_refused()
    {
        const string Own = "/opt/service/own.conf";
        _lost.Write(Own, "own");
        _lost.Write("/opt/other.key", "other");
        var (own, next) = (_lost.Files.Locate(Own), _lost.Files.Locate("/opt/service/next"));
        using var end = new CancellationTokenSource();
        var exchanging = Task.Factory.StartNew(Exchange, end.Token, TaskCreationOptions.LongRunning, TaskScheduler.Default);

        // On a busy processor, thousands of tries in a row can meet the link.
        var contents = Enumerable.Range(0, 1_000_000).Select(_ => Collect()).OfType<string>().Take(2000).ToHashSet();
        await end.CancelAsync();
        await exchanging;

        Assert.Equal(["own"], contents);

        void Exchange()
        {
            while (!end.IsCancellationRequested)
            {
                File.CreateSymbolicLink(next, _lost.Files.Locate("/opt/other.key"));
                File.Move(next, own, overwrite: true);
                File.WriteAllText(next, "own");
                File.Move(next, own, overwrite: true);
            }
        }

        string? Collect()
        {
            var found = new FileCollection(_lost.Files, new Accounts(_lost.Files));
            try
            {
                found.Add(Own);
            }
            catch (HostException e) when (e.Busy)
            {
                return null;
            }

            return found.Files.FirstOrDefault(file => file.Path == Own)?.Content is { } content ? Encoding.UTF8.GetString(content) : null;
        }
    }
}
