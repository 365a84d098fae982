namespace Daytwo.Unit.Tests.Placement;

/// <summary>Lines of a story about a small cluster, another one for every seed. All pods of an app have the same rules.</summary>
internal static class RandomStory
{
    private static readonly string[] Zones = ["a", "b", "c"];

    public static string[] Lines(int seed)
    {
        var random = new Random(seed);
        string[] pools = [.. Pools(random)];
        return [.. pools, .. Coming(random, pools), .. Machines(random), .. Daemons(random), .. Pods(random)];
    }

    private static IEnumerable<string> Pools(Random random)
    {
        for (var pool = random.Next(1, 4); pool > 0; pool--)
        {
            yield return $"pool p{pool} weight={random.Next(2)}{Maybe(random, 4, " taint=dedicated")}{Maybe(random, 4, " label=disk:fast")}"
                + $"{Maybe(random, 4, $" machines={random.Next(1, 4)}")}{Maybe(random, 4, $" cpu={random.Next(2, 20)}")}"
                + Maybe(random, 6, $" memory={random.Next(8, 99)}Gi") + Maybe(random, 6, $" price=0.{random.Next(1, 9)}");
            foreach (var cpu in new[] { 1, 2, 4, 8 }.Where(_ => random.Next(3) > 0))
            {
                var zones = Zones.Where(_ => random.Next(3) > 0).DefaultIfEmpty("a");
                yield return $"offer type{cpu} zones={string.Join(',', zones)} price=0.{random.Next(cpu * 8, cpu * 12):00}"
                    + $" cpu={cpu} memory={cpu * random.Next(2, 9)}Gi pods={random.Next(3, 9)}{Maybe(random, 4, " label=arch:arm64")}";
            }
        }
    }

    /// <summary>A machine of some offerings.</summary>
    private static IEnumerable<string> Coming(Random random, string[] pools)
    {
        var pool = "";
        foreach (var (line, i) in pools.Select((line, i) => (line.Split(' '), i)))
        {
            pool = line[0] == "pool" ? line[1] : pool;
            if (line[0] == "offer" && random.Next(6) == 0)
            {
                yield return $"coming c{i} pool={pool} type={line[1]} zone={Any(random, line[2]["zones=".Length..].Split(','))}";
            }
        }
    }

    private static IEnumerable<string> Daemons(Random random)
    {
        for (var daemon = random.Next(3); daemon > 0; daemon--)
        {
            yield return $"daemonset d{daemon} cpu={random.Next(1, 9)}00m{Maybe(random, 3, " tolerates=dedicated")}{Maybe(random, 3, " select=disk:fast")}"
                + (daemon == 1 ? Maybe(random, 3, " port=80") : "");
        }

        yield return $"volume data where=zone:In:{Any(random, Zones)}";
    }

    private static IEnumerable<string> Machines(Random random)
    {
        for (var node = random.Next(5); node > 0; node--)
        {
            yield return $"node n{node} zone={Any(random, Zones)} cpu={random.Next(1, 6)} memory={random.Next(4, 20)}Gi pods=12"
                + Maybe(random, 5, " cordoned") + Maybe(random, 5, " taint=dedicated") + Maybe(random, 4, " label=disk:fast");
            if (random.Next(3) == 0)
            {
                yield return $"running d1-n{node} on=n{node} cpu=100m port=80 of=d1";
            }

            foreach (var app in Apps(random))
            {
                yield return $"running {app}-n{node} on=n{node} app={app} cpu=100m{Maybe(random, 6, $" apart={Any(random, "web", "db", "log")}@host")}";
            }
        }
    }

    private static IEnumerable<string> Pods(Random random)
    {
        foreach (var app in Apps(random).Append("job"))
        {
            var rules = Maybe(random, 4, $" spread={app}@zone@{random.Next(1, 3)}") + Maybe(random, 4, $" spread={app}@host@{random.Next(1, 3)}")
                + Maybe(random, 5, $" near={Any(random, app, "web", "db")}@{Any(random, "zone", "host")}")
                + Maybe(random, 5, $" apart={Any(random, app, "log", "db")}@{Any(random, "zone", "host", "host")}")
                + Maybe(random, 6, $" select=zone:{Any(random, Zones)}") + Maybe(random, 6, " where=zone:NotIn:a") + Maybe(random, 6, " where=arch:Exists")
                + Maybe(random, 6, " select=disk:fast") + Maybe(random, 2, " tolerates=dedicated") + Maybe(random, 8, " port=80")
                + Maybe(random, 8, " claim=data");
            for (var size = random.Next(1, 3); size > 0; size--)
            {
                yield return $"pod {app}{size} x{random.Next(1, 6)} app={app} cpu={random.Next(1, 30)}00m memory={random.Next(1, 60)}00Mi{rules}"
                    + Maybe(random, 4, " priority=5");
            }
        }
    }

    private static IEnumerable<string> Apps(Random random) => new[] { "web", "db", "log" }.Where(_ => random.Next(2) > 0);

    private static string Any(Random random, params string[] values) => values[random.Next(values.Length)];

    private static string Maybe(Random random, int oneIn, string words) => random.Next(oneIn) == 0 ? words : "";
}
