using Daytwo.Agent.Machines;
using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Machines.Processes;
using Daytwo.Agent.Procedures.Services;
using Daytwo.AgentApi;
using Daytwo.AgentApi.KeyRotation;

namespace Daytwo.Agent.Procedures.KeyRotation;

/// <summary>How this machine's apiserver is set up, whether it runs or not.</summary>
internal sealed record ApiServerSetup(MachineFiles Files, ServiceProcess Server, IReadOnlyList<ServiceProcess> Services)
{
    public const string EncryptionFlag = "encryption-provider-config";

    /// <summary>New files get its owner and mode: the apiserver can read it, and it is just as secret.</summary>
    public string SecretFile => Server.Flags.GetValueOrDefault("service-account-signing-key-file")
        ?? Server.Flags.GetValueOrDefault("tls-private-key-file")
        ?? throw new HostException("kube-apiserver has no --service-account-signing-key-file");

    /// <summary>Where the EncryptionConfiguration is, or will be.</summary>
    public string EncryptionFile =>
        Server.Flags.GetValueOrDefault(EncryptionFlag) ?? Path.GetDirectoryName(SecretFile) + "/daytwo-encryption.yaml";

    /// <returns>Null on machines without an apiserver.</returns>
    public static ApiServerSetup? Of(MachineFiles files, ClusterProcesses found)
    {
        ServiceProcess[] services = [.. found.Services, .. found.Stopped.Where(service => !found.Disabled.Contains(service.Unit))];
        return services.FirstOrDefault(service => service.Name == "kube-apiserver") is { } server ? new(files, server, services) : null;
    }

    public static async Task<ApiServerSetup> Read(Machine machine, CancellationToken ct) =>
        Of(machine.Files, await machine.ReadProcesses(ct))
        ?? throw new HostException("this machine runs no kube-apiserver, so it has no shared keys");

    /// <summary>For work that needs the apiserver or its etcd. After a power cut the agent resumes its task before they answer.</summary>
    public async Task AwaitServer(Machine machine, CancellationToken ct)
    {
        if (await new ServiceHealth(machine).Await(Server.Unit, ct) is { } fault)
        {
            throw new HostException($"{Server.Unit} does not work: {fault}");
        }
    }

    public IKeyFiles FilesOf(SharedKey key) => key == SharedKey.Encryption ? Encryption() : new ServiceAccountFiles(Files, Services);

    public EncryptionFiles Encryption()
    {
        if (!EncryptionFile.StartsWith('/') || (Server.Flags.ContainsKey(EncryptionFlag) && !Files.Exists(EncryptionFile)))
        {
            throw new HostException(
                $"--{EncryptionFlag} of kube-apiserver names {EncryptionFile}: give it the full path of a file that exists");
        }

        var keys = new EncryptionFiles(Files, EncryptionFile);
        var overrides = ProgramFlags.Each(Server.Arguments).Where(flag => flag.Name == "etcd-servers-overrides");
        foreach (var entry in overrides.SelectMany(flag => flag.Value.Split(',')))
        {
            // GROUP/RESOURCE#SERVERS; mostly for events, which few encrypt.
            if (entry.Split('#')[0].Split('/') is [var group, var resource] && keys.PrefixOf(group, resource) is not null)
            {
                throw new HostException(
                    $"--etcd-servers-overrides of kube-apiserver keeps {resource} in a second etcd, where Daytwo does not check their "
                    + "encryption: move them to the etcd of --etcd-servers, and take them out of that flag");
            }
        }

        return keys;
    }

    /// <summary>The units that read a key when they start, in the order of their restarts.</summary>
    public IEnumerable<string> Readers(SharedKey key) => Services
        .Where(service => key == SharedKey.ServiceAccounts && service.Name == "kube-controller-manager")
        .Select(service => service.Unit)
        .Prepend(Server.Unit);
}
