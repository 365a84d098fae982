using Daytwo.Crds.Hosts;
using Daytwo.Hosts.Authorities;
using Daytwo.Pki.Issuing;

namespace Daytwo.Operator.Tests.Hosts.Gating.Model;

/// <summary>Real CAs, because plans read their certificates. They are made once for all runs.</summary>
internal static class SimulatedAuthorities
{
    private static readonly HostAuthoritySuccessor[] All = Make();

    private static readonly Dictionary<string, string> Ids =
        All.ToDictionary(one => one.Certificate, one => AuthorityId.Of(one.Certificate));

    public static string Old => All[0].Certificate;

    /// <summary>A new CA, for which the old one vouches.</summary>
    /// <param name="number">From 1. A second one is needed when the first is lost with its machine.</param>
    public static HostAuthoritySuccessor Successor(int number) => All[number];

    public static string IdOf(string certificate) => Ids[certificate];

    private static HostAuthoritySuccessor[] Make()
    {
        var (now, validity) = (SimulatedCluster.Start, TimeSpan.FromDays(3650));
        using var old = CertificateAuthority.Create("etcd", now, validity);
        return [new HostAuthoritySuccessor { Certificate = old.CertificatePem }, .. Enumerable.Range(1, 3).Select(Next)];

        HostAuthoritySuccessor Next(int number)
        {
            using var next = CertificateAuthority.Create($"etcd {number}", now, validity);
            return new HostAuthoritySuccessor { Certificate = next.CertificatePem, Cross = old.CrossSign(next, now) };
        }
    }
}
