using System.Text;
using System.Text.RegularExpressions;
using Daytwo.AgentApi.Joining;

namespace Daytwo.Operator.NodePools.Joining;

/// <summary>What an instance runs when it boots for the first time.</summary>
/// <param name="Url">Where the instance gets Daytwo's program from, unless its image has it.</param>
/// <param name="Digest">Its SHA-256.</param>
internal sealed partial record UserData(JoinOrder Order, string Url, string Digest, string? Setup)
{
    private const string Folder = "/var/lib/daytwo";
    private const string Program = "/usr/local/bin/daytwo";

    /// <summary>
    /// The script. Root runs it, so nothing in it can become a further command: texts are base64, and the few words beside them have no
    /// characters that mean something to a shell.
    /// </summary>
    /// <exception cref="JoinException">One of these words has other characters.</exception>
    public string ToScript() =>
        $"""
        #!/bin/sh
        # Makes this machine a worker of a Kubernetes cluster. Written by daytwo.
        set -eu
        umask 077
        mkdir -p {Folder}
        cd {Folder}
        echo {Base64(Order.ToJson())} | base64 -d > join.json
        {(Setup is null ? "" : $"echo {Base64(Setup)} | base64 -d > setup\nsh ./setup")}
        if ! [ -x {Program} ]; then
          echo {Base64(Order.Authority)} | base64 -d > join.crt
          echo 'header = "Authorization: Bearer {Word(Order.Token, "the token")}"' > join.curl
          url='{Word(Url, "the address of the program")}'
          until curl --silent --show-error --fail --config join.curl --cacert join.crt --output join.program "$url"; do sleep 2; done
          echo '{Word(Digest, "the digest of the program")}  join.program' | sha256sum --check --quiet
          chmod 755 join.program
          mv join.program {Program}
          rm join.curl join.crt
        fi
        exec {Program} agent join {Folder}/join.json

        """;

    private static string Base64(string text) => Convert.ToBase64String(Encoding.UTF8.GetBytes(text));

    /// <param name="what">For the message, which does not repeat the text: it may be the token.</param>
    private static string Word(string text, string what) =>
        Plain().IsMatch(text) ? text : throw new JoinException($"{what} has characters that may not be in the script of a new machine");

    [GeneratedRegex(@"^[A-Za-z0-9_.:/\[\]-]+\z")]
    private static partial Regex Plain();
}
