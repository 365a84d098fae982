using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Crds.Rotations;
using Daytwo.Kubernetes.Objects;
using Daytwo.Operator.Hosts;
using Daytwo.Operator.Scheduling;
using Daytwo.Pki.Issuing;

namespace Daytwo.Operator.CertRotations;

/// <summary>Plans the renewal of certificates whose time is running out.</summary>
internal static class LeafPlan
{
    /// <summary>The API refuses a task with more. The others follow in the next one.</summary>
    public const int MaxPerOrder = 50;

    public static RotationPlan Of(RotationSeen seen, DateTimeOffset wall)
    {
        var spec = seen.Rotation.Spec;
        var use = new CertificateUse(seen.Hosts);
        // Machines report the authorities that their programs trust among their certificates.
        var authorities = seen.Hosts
            .SelectMany(host => host.Status.Certificates ?? [])
            .Where(certificate => certificate.Renewable != true && certificate is { Subject: not null, ExpiresAt: not null })
            .GroupBy(certificate => certificate.Subject!, certificate => certificate.ExpiresAt!.Value)
            .ToDictionary(authority => authority.Key, authority => authority.Max(), StringComparer.Ordinal);
        var certificates = seen.Hosts
            .Where(host => spec.Hosts?.Contains(host.Metadata.Name) != false)
            .SelectMany(host => (host.Status.Certificates ?? [])
                .Select(certificate => Known.Of(host, certificate, authorities, use.Of(certificate), spec, wall)))
            .OfType<Known>()
            .ToArray();
        var due = certificates.Where(certificate => certificate.DueAt <= wall).ToArray();
        var next = certificates.Length == 0 ? (DateTimeOffset?)null : certificates.Min(certificate => certificate.DueAt);
        var status = seen.Rotation.Status with { Certificates = certificates.Length, Due = due.Length, NextRenewalAt = next };
        var orders = due.GroupBy(certificate => certificate.Host, certificate => certificate.Path).Select(group =>
            new MachineEffect.Order(
                group.Key,
                new HostTaskSpec { Renew = new RenewOrder { Certificates = [.. group.Take(MaxPerOrder)], Validity = spec.Validity } }));
        return new RotationPlan(status, [.. orders], next > wall ? next : null)
        {
            Fault = Fault(certificates, due.Length, wall),
            Pending = $"{due.Length} certificates are due",
            Settled = $"{certificates.Length} certificates are managed, and none is due",
        };
    }

    private static (string Reason, string Message)? Fault(Known[] certificates, int due, DateTimeOffset wall)
    {
        if (certificates.Length == 0)
        {
            return ("NoCertificates", "No agent reports a certificate; 'daytwo install --spec' installs agents");
        }

        if (certificates.Where(certificate => certificate.ExpiresAt <= wall).ToArray() is [_, ..] expired)
        {
            return ("Expired", $"{List(expired)} expired");
        }

        return due == 0 && certificates.Where(certificate => certificate.IsUsed == false).ToArray() is [_, ..] unused
            ? ("NotInUse", $"{List(unused)} was renewed and its program uses the old one; 'daytwo restart HOST SERVICE' loads the new one")
            : null;
    }

    private static string List(IReadOnlyList<Known> certificates) =>
        string.Join(", ", certificates.Take(3).Select(certificate => $"{certificate.Path} of {certificate.Host.Metadata.Name}"))
        + (certificates.Count > 3 ? $" and {certificates.Count - 3} more" : "");

    /// <summary>A certificate that the rotation looks after.</summary>
    private sealed record Known(Host Host, string Path, DateTimeOffset DueAt, DateTimeOffset ExpiresAt, bool? IsUsed)
    {
        /// <param name="authorities">Until when they are valid, by their names. A certificate is worth nothing after that.</param>
        public static Known? Of(
            Host host,
            HostCertificate certificate,
            Dictionary<string, DateTimeOffset> authorities,
            bool? isUsed,
            CertRotationSpec spec,
            DateTimeOffset wall)
        {
            if (certificate is not { Renewable: true, ValidFrom: { } begin, ExpiresAt: { } end })
            {
                return null;
            }

            if (authorities.TryGetValue(certificate.Issuer ?? "", out var last) && last < end && last > begin)
            {
                end = last;
            }

            var dueAt = begin.AddSafely((end - begin) * (spec.RenewAfterPercent / 100.0));
            var isOld = spec.RenewIssuedBefore is { } moment && moment <= wall && begin.AddSafely(CertificateAuthority.Backdating) < moment;
            return new Known(
                host,
                certificate.Path,
                isOld ? begin : ApiTime.Of(dueAt),
                end,
                isUsed);
        }
    }
}
