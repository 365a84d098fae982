using Daytwo.Agent.Procedures.Rebuilding;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Rebuilding;
using Daytwo.Unit.Tests.Machines.Support;

namespace Daytwo.Unit.Tests.Machines.Rebuilding;

public sealed class AccountsTests : IDisposable
{
    private const string AddUser = "useradd --system --no-create-home --shell /usr/sbin/nologin --gid ";

    private readonly TestMachine _machine = new();
    private readonly Accounts _accounts;

    public AccountsTests()
    {
        _machine.Write("/etc/passwd", "root:x:0:0::/:\netcd:x:900:800::/:\nweb:x:901:77::/:\nshort:x:902\n+nis:x::::\n");
        _machine.Write("/etc/group", "root:x:0:\nstore:x:800:\nkeys:x:801:web,etcd\nother:x:802:etcd2\n");
        _accounts = new Accounts(_machine.Files);
    }

    public void Dispose() => _machine.Dispose();

    [Fact]
    public void Account_without_an_entry_goes_by_its_number()
    {
        Assert.Equal(("etcd", "store", "902"), (_accounts.UserName(900), _accounts.GroupName(800), _accounts.UserName(902)));
        Assert.Equal((900u, 801u, 5u), (_accounts.UserId("etcd"), _accounts.GroupId("keys"), _accounts.UserId("5")));
        Assert.Throws<HostException>(() => _accounts.UserId("store"));
    }

    [Theory]
    [InlineData("etcd", "", "store=800 keys=801 etcd=900:store,keys"), InlineData("901", "802", "keys=801 other=802 web=901:77,keys")]
    [InlineData("root", "0", ""), InlineData("unknown", "other", "other=802")]
    public void Users_are_saved_after_all_their_groups(string user, string group, string expected) => Assert.Equal(
        expected,
        string.Join(' ', _accounts.Describe([user], [group])
            .Select(one => $"{one.Name}={one.Id}:{string.Join(',', one.Groups ?? [])}".TrimEnd(':'))));

    [Theory]
    [InlineData("store", 5, null, ""), InlineData("etcd", 5, "store", "")]
    [InlineData("etcd", 900, null, "groupadd --system --gid 900 -- etcd"), InlineData("new", 800, null, "groupadd --system -- new")]
    [InlineData("new", 800, "store", AddUser + "store --uid 800 -- new")]
    [InlineData("new", 900, "a,b,c", AddUser + "a --groups b,c -- new")]
    public async Task Missing_account_gets_its_old_number_where_that_is_free(string name, uint id, string? groups, string ran)
    {
        var programs = new StandInPrograms();

        await _accounts.Create(new SavedAccount(name, id, groups?.Split(',')), default);

        Assert.Equal(ran, string.Concat(programs.Ran));
    }
}
