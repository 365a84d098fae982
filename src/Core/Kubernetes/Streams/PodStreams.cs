using System.Net.WebSockets;
using System.Text;
using System.Text.Json.Nodes;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Transport;

namespace Daytwo.Kubernetes.Streams;

/// <summary>What goes into pods and comes out of them: commands, and connections to their ports.</summary>
public sealed class PodStreams(HttpApiTransport transport)
{
    private const byte Output = 1;
    private const byte Status = 3;

    /// <summary>Runs a command in a pod with one container.</summary>
    /// <returns>What it printed on standard output.</returns>
    /// <exception cref="ApiUnreachableException">It cannot be run, or fails; the message says why.</exception>
    /// <exception cref="IOException">The pod sends too much.</exception>
    public async Task<string> Exec(string ns, string pod, IEnumerable<string> command, CancellationToken ct)
    {
        var words = string.Concat(command.Select(word => "&command=" + Uri.EscapeDataString(word)));
        using var socket = await transport.OpenWebSocket(
            $"{Pod.Resource.Type.Path(ns, pod, "exec")}?stdout=true&stderr=true{words}", "v5.channel.k8s.io", ct).ConfigureAwait(false);
        var output = new StringBuilder();
        var messages = new PodMessages(socket, pod);
        while (await messages.Read(ct).ConfigureAwait(false) is [var channel, .. var content])
        {
            if (channel == Output)
            {
                output.Append(Encoding.UTF8.GetString(content));
            }
            else if (channel == Status && JsonNode.Parse(content) is { } status && (string?)status["status"] != "Success")
            {
                throw new ApiUnreachableException($"the command failed in pod {pod}: {(string?)status["message"]}");
            }
        }

        return output.ToString();
    }

    /// <summary>Sends bytes to a port of a pod, and returns what comes back until the pod ends the connection.</summary>
    /// <exception cref="IOException">The pod sends too much.</exception>
    public async Task<string> Exchange(string ns, string pod, int port, string request, CancellationToken ct)
    {
        using var socket = await transport.OpenWebSocket(
            $"{Pod.Resource.Type.Path(ns, pod, "portforward")}?ports={port}", "v4.channel.k8s.io", ct).ConfigureAwait(false);
        byte[] message = [0, .. Encoding.UTF8.GetBytes(request)];
        await socket.SendAsync(message, WebSocketMessageType.Binary, true, ct).ConfigureAwait(false);
        var answer = new StringBuilder();
        var isFirst = true;
        var messages = new PodMessages(socket, pod);
        while (await messages.Read(ct).ConfigureAwait(false) is [var channel, .. var content])
        {
            // Each channel begins with the number of the port.
            if (channel == 0 && !isFirst)
            {
                answer.Append(Encoding.UTF8.GetString(content));
            }
            else if (channel == 1 && content.Length > 2)
            {
                throw new ApiUnreachableException($"port {port} of pod {pod}: {Encoding.UTF8.GetString(content)}");
            }

            isFirst &= channel != 0;
        }

        return answer.ToString();
    }
}
