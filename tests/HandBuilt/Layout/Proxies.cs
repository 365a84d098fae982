using static Daytwo.HandBuilt.Traits.Trait;

namespace Daytwo.HandBuilt.Layout;

/// <summary>Puts TCP proxies in front of the apiservers.</summary>
internal static class Proxies
{
    public const string Haproxy = "/usr/sbin/haproxy";
    public const string Unknown = "/opt/api-proxy/api-proxy";

    public static void Add(Blueprint cluster)
    {
        foreach (var balancer in cluster.Balancers)
        {
            Add(cluster, balancer, $":{cluster.BalancerPort}");
        }

        if (!cluster.Has(LocalProxies))
        {
            return;
        }

        // An apiserver that listens on all addresses has the port on the loopback itself.
        Server[] clients = cluster.Has(BoundApiServer) ? [.. cluster.Controllers, cluster.Worker] : [cluster.Worker];
        foreach (var client in clients)
        {
            Add(cluster, client, $"127.0.0.1:{cluster.ApiPort(client)}");
        }
    }

    public static void Add(Blueprint cluster, Server server, string listen)
    {
        var backends = cluster.Controllers.Select(api => $"  server {api.Name} {api.Address}:{cluster.ApiPort(api)} check");
        var text = $"""
            global
              maxconn 1000
            defaults
              mode tcp
              option redispatch 1
              timeout connect 2s
              timeout client 1h
              timeout server 1h
            listen api
              bind {listen}
            {string.Join('\n', backends)}

            """;

        // A lab has no other proxy than HAProxy. Under another name it is as unknown to Daytwo as nginx.
        var path = cluster.Has(UnknownProxy) ? Unknown : Haproxy;
        var name = Path.GetFileName(path);
        server.Programs[path] = "haproxy";
        string[] words = [path, "-W", "-f", server.Write($"/etc/{name}/{name}.cfg", text)];
        new Units(cluster, server).Add(new Service(name, name + ".service", "root", words));
    }
}
