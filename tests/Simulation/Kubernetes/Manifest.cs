using System.Text.RegularExpressions;
using Daytwo.Simulation.Machines;

namespace Daytwo.Simulation.Kubernetes;

/// <summary>The manifest of a static pod, in the form that kubeadm writes.</summary>
internal sealed partial record Manifest(string Text)
{
    public const string Folder = "/etc/kubernetes/manifests";

    public static string[] Programs { get; } = ["etcd", "kube-apiserver", "kube-controller-manager", "kube-scheduler"];

    /// <summary>kubelet makes it from the text, so an edit gives a new pod.</summary>
    public string Uid => DownloadSite.Digest(Text)[..32];

    public string[] Command => [.. Word().Matches(Text).Select(word => word.Value)];

    public string Version => Tag().Match(Text).Value;

    public static string PathOf(string program) => $"{Folder}/{program}.yaml";

    /// <returns>Null while it is not in kubelet's folder.</returns>
    public static Manifest? Read(Disk disk, string program) => disk.Read(PathOf(program)) is { } text ? new Manifest(text) : null;

    public static Manifest Of(string program, string version, IEnumerable<string> arguments) => new(
        $$$"""
        apiVersion: v1
        kind: Pod
        metadata: {name: {{{program}}}, namespace: kube-system}
        spec:
          hostNetwork: true
          containers:
          - name: {{{program}}}
            image: registry.k8s.io/{{{program}}}:v{{{version}}}
            volumeMounts: [{name: etc, mountPath: /etc}, {name: var, mountPath: /var}]
            command:
        {{{string.Join('\n', arguments.Prepend(program).Select(word => "    - " + word))}}}
          volumes: [{name: etc, hostPath: {path: /etc}}, {name: var, hostPath: {path: /var}}]

        """);

    public Manifest With(string version) => new(Tag().Replace(Text, version));

    [GeneratedRegex("(?<=^    - ).+", RegexOptions.Multiline)]
    private static partial Regex Word();

    [GeneratedRegex(@"(?<=image: \S+:v)\S+")]
    private static partial Regex Tag();
}
