using Daytwo.AgentApi.Checking;
using Daytwo.AgentApi.KeyRotation;
using Daytwo.Cli.Output;
using Daytwo.Crds;
using Daytwo.Display;
using Daytwo.Operator.Hosts;

namespace Daytwo.Cli.Certificates;

/// <summary>The keys that have no certificate, and so never expire by themselves.</summary>
internal static class KeyTable
{
    private static readonly TimeSpan Old = TimeSpan.FromDays(365);

    public static IReadOnlyList<KeyRow> Rows(IEnumerable<Host> hosts) =>
    [
        .. from host in hosts
           from key in host.Status.Keys ?? []
           where key.Active is not null
           group (Host: host.Metadata.Name, key.ActiveSince) by (Name: key.Name.ToString(), key.Active) into same
           select new KeyRow(same.Key.Name, same.Key.Active!, same.Min(one => one.ActiveSince), [.. same.Select(one => one.Host)]),
    ];

    public static void Write(TextWriter text, Ink ink, IReadOnlyList<Host> hosts, DateTimeOffset now)
    {
        var keys = Rows(hosts).Select(key => (key.Name, key.Id, Age: now - key.ActiveSince, key.Hosts)).ToArray();
        if (keys.Length == 0)
        {
            return;
        }

        var table = new TextTable("KEY", "ID", "AGE", "HOSTS");
        foreach (var key in keys)
        {
            table.Add(key.Name, key.Id, key.Age is { } age ? Human.Duration(age) : "-", string.Join(", ", key.Hosts));
        }

        text.WriteLine();
        table.Write(text);
        foreach (var key in keys.Where(key => key.Age > Old || key.Id == KeyFacts.PlainText))
        {
            var fault = key.Age > Old ? $"The {key.Name} key is older than a year" : "Secrets are stored as plain text";
            var unbuilt = hosts.ObjectionTo(Jobs.Of(Enum.Parse<SharedKey>(key.Name)));
            text.WriteLine(unbuilt is null
                ? $"{ink.Bad(fault)}: apply a CertRotation with 'spec: {{key: {key.Name}}}'."
                : $"{ink.Bad(fault)}. {unbuilt}.");
        }
    }
}

/// <summary>One key in <c>certs --keys -o json</c>, by its public name.</summary>
internal sealed record KeyRow(string Name, string Id, DateTimeOffset? ActiveSince, IReadOnlyList<string> Hosts);
