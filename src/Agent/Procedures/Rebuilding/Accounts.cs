using System.Globalization;
using Daytwo.Agent.Machines.Commands;
using Daytwo.Agent.Machines.Files;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Rebuilding;

namespace Daytwo.Agent.Procedures.Rebuilding;

/// <summary>The local users and groups of a machine, as its files have them now.</summary>
internal sealed class Accounts(MachineFiles files)
{
    private readonly string[][] _users = Entries(files.Read("/etc/passwd"));
    private readonly string[][] _groups = Entries(files.Read("/etc/group"));

    public string UserName(uint id) => NameOf(_users, id);

    public string GroupName(uint id) => NameOf(_groups, id);

    public uint UserId(string name) => IdOf(_users, name);

    public uint GroupId(string name) => IdOf(_groups, name);

    /// <summary>These users with all their groups, and these groups. Root and what has no entry are left out.</summary>
    /// <param name="users">Names or numbers, as are <paramref name="groups"/>.</param>
    public SavedAccount[] Describe(IEnumerable<string> users, IEnumerable<string> groups)
    {
        SavedAccount[] found = [.. Named(_users, users).Select(user => new SavedAccount(user[0], Id(user[2]), GroupsOf(user)))];
        var needed = Named(_groups, groups.Concat(found.SelectMany(user => user.Groups!)));
        return [.. needed.Select(group => new SavedAccount(group[0], Id(group[2]), null)), .. found];

        string[] GroupsOf(string[] user) =>
            [GroupName(Id(user[3])), .. _groups.Where(group => group[3].Split(',').Contains(user[0])).Select(group => group[0])];
    }

    /// <summary>Creates an account that is missing, without a login. It gets its old number where that is free.</summary>
    public async Task Create(SavedAccount account, CancellationToken ct)
    {
        var entries = account.Groups is null ? _groups : _users;
        if (entries.Any(entry => entry[0] == account.Name))
        {
            return;
        }

        var id = account.Id.ToString(CultureInfo.InvariantCulture);
        var isFree = entries.All(entry => entry[2] != id);
        if (account.Groups is not [var primary, .. var others])
        {
            await Command.Run("groupadd", ["--system", .. isFree ? ["--gid", id] : Array.Empty<string>(), "--", account.Name], ct);
            return;
        }

        List<string> options = ["--system", "--no-create-home", "--shell", "/usr/sbin/nologin", "--gid", primary];
        options.AddRange(isFree ? ["--uid", id] : []);
        options.AddRange(others.Length > 0 ? ["--groups", string.Join(',', others)] : []);
        await Command.Run("useradd", [.. options, "--", account.Name], ct);
    }

    private static IEnumerable<string[]> Named(string[][] entries, IEnumerable<string> names)
    {
        HashSet<string> wanted = [.. names];
        return entries.Where(entry => entry[2] != "0" && (wanted.Contains(entry[0]) || wanted.Contains(entry[2])));
    }

    private static string NameOf(string[][] entries, uint id) =>
        entries.FirstOrDefault(entry => Id(entry[2]) == id)?[0] ?? id.ToString(CultureInfo.InvariantCulture);

    private static uint IdOf(string[][] entries, string name) => Id(entries.FirstOrDefault(entry => entry[0] == name)?[2] ?? name);

    private static uint Id(string text) =>
        uint.TryParse(text, CultureInfo.InvariantCulture, out var id) ? id : throw new HostException($"there is no user or group {text}");

    private static string[][] Entries(string? text) =>
        [.. (text ?? "").Split('\n').Select(line => line.Split(':')).Where(fields => fields.Length > 3 && uint.TryParse(fields[2], out _))];
}
