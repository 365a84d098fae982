using Daytwo.AgentApi;

namespace Daytwo.Agent.Procedures.Protocol;

/// <summary>Reads why <c>ssh</c> has failed from its words, since it has one exit code for all failures.</summary>
internal static class SshErrors
{
    /// <summary>ssh says one of these only before it has heard from the machine, also behind a jump host or a ProxyCommand.</summary>
    private static readonly string[] BeforeLogin =
    [
        "ssh: connect to host", "kex_exchange_identification", "ssh_exchange_identification", "during banner exchange",
        "stdio forwarding failed", "Connection closed by UNKNOWN",
    ];

    private static readonly string[] Silence =
        ["No route to host", "timed out", "Connection refused", "Network is unreachable", "Host is down", "Host is unreachable"];

    /// <summary>Something answered, perhaps a jump host, and the user has to look at it.</summary>
    private static readonly string[] Refusals = ["Permission denied", "Host key verification failed", "authentication failures"];

    private static readonly string[] Replaced = ["Could not resolve hostname", "REMOTE HOST IDENTIFICATION HAS CHANGED"];

    public static HostException ConnectionLost(string host, string said, Exception? inner = null) =>
        new(host, $"the connection was lost: {said}", inner) { Reason = ReasonOf(said) };

    public static HostFailure ReasonOf(string said)
    {
        if (Says(BeforeLogin) && Says(Silence) && !Says(Refusals))
        {
            return HostFailure.NoAnswer;
        }

        return Says(Replaced) ? HostFailure.Replaced : HostFailure.Other;

        bool Says(string[] phrases) => phrases.Any(phrase => said.Contains(phrase, StringComparison.Ordinal));
    }
}
