using Daytwo.AgentApi.State;
using Daytwo.Bootstrap.Spec;

namespace Daytwo.Bootstrap.Rendering;

/// <summary>
/// HAProxy in front of the apiservers. It passes TLS through, and asks each apiserver for <c>/readyz</c>. What handles connections has no
/// rights and sees no files.
/// </summary>
/// <remarks>
/// An apiserver that is frozen or has no working etcd member keeps its connections and lets each request time out, so HAProxy has to cut
/// them. A failed <c>/readyz</c> is no reason for that: it also fails on a busy machine, at a planned stop, and everywhere when etcd has no
/// quorum. So readiness only steers new connections. Those that exist are cut when, for ten seconds, no good answer has arrived, however
/// long it took; the port is not closed; and most apiservers have worked throughout the last seven. Where fewer work, the cluster may
/// be overloaded, and one cut would bring on the next: then it takes thirty seconds, which is still before a Node counts as lost.
/// </remarks>
internal static class Balancer
{
    private const string Configuration = "/etc/haproxy/haproxy.cfg";
    private const string Authority = "/etc/haproxy/kubernetes-ca.crt";

    /// <summary>An abstract socket takes no port, and can be reached from inside the chroot.</summary>
    private const string Verdict = "abns@daytwo-verdict";

    private const string Probe = "abns@daytwo-probe";

    public static HostState Render(ClusterSpec spec, string? authority) => new(spec.Balancer.Name)
    {
        Files = [new WantedFile(Authority, authority) { Once = true }, new WantedFile(Configuration, Text(spec))],
        Services = [new WantedService("haproxy.service", [Authority, Configuration]) { Reloads = true }],
    };

    private static string Text(ClusterSpec spec)
    {
        var servers = string.Join('\n', spec.Controllers.Select(controller => $"  server {controller.Name} {controller.Address}:6443"));
        return $$"""
            # Written by daytwo.
            global
              log /dev/log local0
              user haproxy
              group haproxy
              chroot /var/lib/haproxy
            defaults
              mode tcp
              log global
              option dontlognull
              timeout connect 5s
              timeout client 1h
              timeout server 1h
              timeout check 2s
              retries 2
              option redispatch 1
            frontend kubernetes
              bind {{spec.Balancer.Address}}:6443
              default_backend apiservers

            # Follows the verdict. 200: gets new connections. 404: keeps those it has. 503 for seven seconds: they are cut.
            backend apiservers
              balance leastconn
              option httpchk
              http-check send meth GET uri-lf /%[srv_name]
              http-check disable-on-404
              default-server check addr {{Verdict}} inter 500ms fall 15 rise 1 on-marked-down shutdown-sessions
            {{servers}}
            frontend verdict
              mode http
              no log
              bind {{Verdict}}
              acl works path,word(1,/),in_table(working) -m bool
              acl worked path,word(1,/),in_table(worked) -m bool
              acl some-work table_cnt(working) gt 0
              acl most-work table_cnt(working) ge {{Majority(spec.Controllers.Count)}}
            {{Answers(spec, "404 if some-work", "closed")}}
              http-request return status 503 if most-work !works || some-work !worked
            {{Answers(spec, "200 if", "ready")}}
              http-request return status 200 if works { nbsrv(ready) eq 0 }
              http-request return status 404

            backend ready
              option httpchk GET /readyz
              http-check expect status 200
              default-server check check-ssl verify required ca-file {{Authority}} inter 2s fastinter 500ms fall 2 rise 2
            {{servers}}

            # Waits as long as an apiserver needs, and remembers a good answer: for 3 seconds here, for 23 in "worked".
            listen working
              mode http
              no log
              bind {{Probe}}
              timeout connect 15s
              timeout server 15s
              retries 0
              http-reuse always
              stick-table type string len 256 size 100 expire 3s
              http-request set-var(txn.server) path,word(1,/)
              http-request set-uri /readyz?exclude=shutdown&exclude=etcd-readiness
              use-server %[var(txn.server)] if TRUE
              http-response track-sc0 srv_name if { status 200 }
              http-response track-sc1 srv_name table worked if { status 200 }
              default-server ssl verify required ca-file {{Authority}}
            {{servers}}
            backend worked
              stick-table type string len 256 size 100 expire 23s

            # Asks through "working". DOWN is normal here. UP: the port is closed, as while an apiserver finishes its last requests.
            backend closed
              no log
              timeout check 12s
              option httpchk
              http-check send meth GET uri-lf /%[srv_name] ver HTTP/1.1 hdr host kubernetes
              http-check expect status 503
              default-server check addr {{Probe}} inter 1s fall 1 rise 1
            {{servers}}
              # Gets no connections. Without it HAProxy would raise an alarm about a backend without servers.
              server _unused {{Probe}} no-check

            """;
    }

    /// <summary>Of two apiservers, the other one is enough.</summary>
    private static int Majority(int apiservers) => apiservers == 2 ? 1 : (apiservers / 2) + 1;

    /// <summary>Rules that give an answer for each apiserver that is up in the backend.</summary>
    private static string Answers(ClusterSpec spec, string answer, string backend) => string.Join(
        '\n',
        spec.Controllers.Select(controller =>
            $$"""  http-request return status {{answer}} { path /{{controller.Name}} } { srv_is_up({{backend}}/{{controller.Name}}) }"""));
}
