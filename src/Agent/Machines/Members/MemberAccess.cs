using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Machines.Processes;
using Daytwo.AgentApi.Members;
using Daytwo.Etcd.Tls;

namespace Daytwo.Agent.Machines.Members;

/// <summary>Finds the <see cref="EtcdAccess"/> of a machine in its profile and in its programs' flags.</summary>
internal static class MemberAccess
{
    /// <summary>Of a machine that Daytwo looks after.</summary>
    public static EtcdAccess Of(MachineFiles files)
    {
        var profile = ProfileFile.Read(files);
        return profile is { Adopted: true } ? Found(files) : profile?.Etcd ?? EtcdAccess.Usual;
    }

    /// <summary>The same, also for a machine that has noted nothing, and as far as the certificates that others made allow.</summary>
    /// <remarks>The owner may have changed the flags since the installation, so the profile counts only where they are unknown.</remarks>
    public static EtcdAccess Found(MachineFiles files)
    {
        var profile = ProfileFile.Read(files);
        if (profile is { Adopted: false } || ClusterProcesses.FlagsOf("etcd", files) is not { } etcd)
        {
            return profile?.Etcd ?? EtcdAccess.Usual;
        }

        var access = profile?.Etcd;
        var api = ClusterProcesses.FlagsOf("kube-apiserver", files);
        var lacksApi = api is null && profile?.Components.Any(component => component.Program == "kube-apiserver") == true;
        if (access is null || (etcd.ContainsKey("listen-client-urls") && !lacksApi))
        {
            access = EtcdAccess.Find(etcd, api) ?? access;
        }

        if (access is { Authority: "", Certificate: "" } && access.Address.StartsWith("https:", StringComparison.Ordinal))
        {
            // The member speaks only TLS, and the apiserver has no login for it.
            access = EtcdAccess.Find(etcd, null) ?? access;
        }

        return access is null ? EtcdAccess.Usual : new MemberCertificates(files, etcd).Fit(access);
    }

    /// <summary>Reads the files; one that is not needed is left out.</summary>
    public static EtcdTls? Tls(EtcdAccess access, MachineFiles files)
    {
        return access.Scheme() == Uri.UriSchemeHttp
            ? null
            : EtcdTls.FromFiles(Located(access.Authority), Located(access.Certificate), Located(access.Key));

        string? Located(string path) => path.Length == 0 ? null : files.Locate(path);
    }
}
