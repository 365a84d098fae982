using System.Globalization;
using System.Net;
using Daytwo.Agent.Machines.Processes;

namespace Daytwo.Agent.Machines.Services;

/// <summary>Where a program says whether it works, by the flags and the configuration file that it runs with.</summary>
internal static class HealthAddress
{
    /// <param name="flags">Of the running program.</param>
    /// <param name="read">Reads a file; null when it is missing.</param>
    /// <returns>Null for a program that says nothing, or is set up to say nothing.</returns>
    public static Uri? Of(string program, IReadOnlyDictionary<string, string> flags, Func<string, string?> read)
    {
        return program switch
        {
            "kube-apiserver" => At("https", flags.GetValueOrDefault("bind-address"), flags.GetValueOrDefault("secure-port") ?? "6443", "readyz"),
            "kube-controller-manager" =>
                At("https", flags.GetValueOrDefault("bind-address"), flags.GetValueOrDefault("secure-port") ?? "10257", "healthz"),
            "kube-scheduler" =>
                At("https", flags.GetValueOrDefault("bind-address"), flags.GetValueOrDefault("secure-port") ?? "10259", "healthz"),
            "kubelet" => At(
                "http",
                flags.GetValueOrDefault("healthz-bind-address") ?? Field("healthzBindAddress"),
                flags.GetValueOrDefault("healthz-port") ?? Field("healthzPort") ?? "10248",
                "healthz"),
            // With a file it ignores its other flags.
            "kube-proxy" => Proxy(flags.ContainsKey("config") ? Field("healthzBindAddress") : flags.GetValueOrDefault("healthz-bind-address")),
            _ => null,
        };

        string? Field(string name) => ProgramConfiguration.Field(name, flags, read);
    }

    /// <summary>On kubelet's port for logs and exec.</summary>
    /// <param name="settings">Its flags, and its configuration as <c>config.NAME</c>.</param>
    public static Uri? OfKubeletApi(IReadOnlyDictionary<string, string> settings)
    {
        return At("https", Setting("address"), Setting("port") ?? "10250", "healthz");

        string? Setting(string name) => settings.GetValueOrDefault(name) ?? settings.GetValueOrDefault("config." + name);
    }

    private static Uri? Proxy(string? address) => IPEndPoint.TryParse(address ?? "", out var both) && both.Port > 0
        ? At("http", both.Address.ToString(), both.Port.ToString(CultureInfo.InvariantCulture), "livez")
        : At("http", address, "10256", "livez");

    private static Uri? At(string scheme, string? address, string port, string path)
    {
        var listens = IPAddress.TryParse(address ?? "", out var given) ? given : IPAddress.Any;
        var host = listens.Equals(IPAddress.Any) || listens.Equals(IPAddress.IPv6Any) ? IPAddress.Loopback : listens;
        return port == "0" ? null : new Uri($"{scheme}://{new IPEndPoint(host, int.Parse(port, CultureInfo.InvariantCulture))}/{path}");
    }
}
