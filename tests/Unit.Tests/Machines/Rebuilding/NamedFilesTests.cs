using Daytwo.Agent.Procedures.Rebuilding;
using Daytwo.AgentApi.Rebuilding;
using Daytwo.Unit.Tests.Machines.Support;

namespace Daytwo.Unit.Tests.Machines.Rebuilding;

/// <summary>Which words of a text bring a file into the copy of a machine.</summary>
public sealed class NamedFilesTests : IDisposable
{
    private readonly TestMachine _machine = new();
    private readonly FileCollection _found;

    public NamedFilesTests() => _found = new FileCollection(_machine.Files, new Accounts(_machine.Files));

    private string Paths => string.Join(' ', _found.Files.Select(file => file.Path));

    public void Dispose() => _machine.Dispose();

    [Theory]
    [InlineData("a.conf", "/opt/a.conf", "/opt /opt/a.conf"), InlineData("plain", "/opt/plain", ""), InlineData(".", "/opt/a", "")]
    [InlineData("@/a", "/a", "/a"), InlineData("/opt", "/opt/a", "/opt"), InlineData("/runner", "/runner", "/runner")]
    [InlineData("/opt/*.conf", "/opt/b.conf /opt/a.conf /opt/c.txt", "/opt /opt/a.conf /opt/b.conf"), InlineData("/gone/*", "/a", "")]
    [InlineData("/usr/lib/*", "/usr/lib/a", ""), InlineData("/run/*", "/run/a", ""), InlineData("/var/log/a", "/var/log/a", "")]
    [InlineData("/opt/a.log", "/opt/a.log", "/opt"), InlineData("/opt/audit", "/opt/audit", "/opt")]
    [InlineData("/var/lib/daytwo/a", "/var/lib/daytwo/a", ""), InlineData("/usr/share/doc/a", "/usr/share/doc/a", "")]
    [InlineData("/usr/lib/systemd/a", "/usr/lib/systemd/a", ""), InlineData("/lib/systemd/a", "/lib/systemd/a", "")]
    [InlineData("/opt/daytwo", "/opt/daytwo", ""), InlineData("/opt/daytwo", "/opt/daytwo/a", "/opt /opt/daytwo")]
    public void Text_brings_what_it_names(string text, string present, string expected)
    {
        Array.ForEach(present.Split(' '), path => _machine.Write(path, "text"));
        _found.Logs.Add("/opt/audit");

        _found.AddNamedIn(text, "/opt");

        Assert.Equal(expected, Paths);
        Assert.All(_found.Files, file => Assert.Null(file.Target));
    }

    [Theory]
    [InlineData(255, true), InlineData(256, false)]
    public void Long_word_is_no_path(int length, bool counts)
    {
        var path = "/" + new string('a', length - 1);
        _machine.Write(path, "");

        _found.AddNamedIn(path, "/");

        Assert.Equal(counts ? path : "", Paths);
    }

    [Theory]
    [InlineData("/b", true, "/a /b"), InlineData("/b", false, "/a"), InlineData("-----BEGIN X\n/b", true, "/a")]
    [InlineData("/b \0", true, "/a")]
    public void Only_plain_text_is_followed_and_a_circle_ends(string text, bool follows, string expected)
    {
        _machine.Write("/a", text);
        _machine.Write("/b", "/a");

        _found.Add("/a", follows);

        Assert.Equal(expected, Paths);
    }

    [Theory]
    [InlineData("/opt/tool", "/opt", "/opt/tool"), InlineData("/usr/bin/tool", "", "")]
    public void Binary_is_noted_without_content_unless_a_package_has_it(string path, string way, string binary)
    {
        _machine.Write(path, HandBuiltMachine.Binary);

        _found.Add(path);

        Assert.Equal((way, binary), (Paths, string.Concat(_found.Binaries.Where(file => file.Content is null))));
    }

    [Theory]
    [InlineData("opt/a", "/link>opt/a /opt> /opt/a>"), InlineData("run/a", ""), InlineData("gone", "")]
    public void Link_comes_with_its_target_or_not_at_all(string target, string expected)
    {
        Array.ForEach(["/opt/a", "/run/a"], path => _machine.Write(path, ""));
        _machine.Files.Link("/link", target);

        _found.Add("/link");

        Assert.Equal(expected, string.Join(' ', _found.Files.Select(file => $"{file.Path}>{file.Target}")));
    }

    [Fact]
    public void Tree_comes_in_order_with_hidden_files_and_one_of_the_largest_size()
    {
        Array.ForEach(["/opt/z", "/opt/.a", "/opt/b/c"], path => _machine.Write(path, ""));
        _machine.Write("/single", new string('x', FileCollection.MaxFileBytes));
        Directory.CreateDirectory(_machine.Files.Locate("/empty"));

        Array.ForEach(["/opt", "/single", "/empty", "/gone"], _found.AddTree);

        Assert.Equal("/opt /opt/.a /opt/b /opt/b/c /opt/z /single /empty", Paths);
        Assert.Empty(_found.LeftOut);
        Assert.Null(_found.AddWayTo("/opt/b"));
    }

    [Fact]
    public void Folder_with_too_many_files_is_cut_and_that_is_said()
    {
        Array.ForEach([.. Enumerable.Range(0, 1001)], number => _machine.Write($"/opt/{number}", ""));

        _found.AddTree("/opt");

        Assert.Equal(1000, _found.Files.Count(file => file.Kind == SavedKind.File));
        Findings.Name("1000", _found.LeftOut);
    }
}
