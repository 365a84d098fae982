using Daytwo.AgentApi.Renewal;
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

    /// <summary>The reason of a rotation whose <c>validity</c> a machine does not take.</summary>
    public const string ValidityTooShort = "ValidityTooShort";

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
        var hosts = seen.Hosts.Where(host => spec.Hosts?.Contains(host.Metadata.Name) != false).ToArray();
        var all = hosts
            .SelectMany(ExpiringCertificate.Of)
            .Select(one => Known.Of(one, authorities, use.Of(one.Certificate), spec, wall))
            .OfType<Known>()
            .ToArray();
        var certificates = all.Where(certificate => certificate.Obstacle is null).ToArray();
        var due = all.Where(certificate => certificate.DueAt <= wall).ToArray();
        var next = certificates.Min(certificate => (DateTimeOffset?)certificate.DueAt);
        var nextFault = all.Where(one => one.Obstacle is not null && one.DueAt > wall).Min(one => (DateTimeOffset?)one.DueAt);
        var status = seen.Rotation.Status with { Certificates = certificates.Length, Due = due.Length, NextRenewalAt = next };
        var orders = certificates.Where(one => RenewsAt(one, spec) <= wall)
            .GroupBy(one => one.Host, one => one.Path)
            .Select(group => Order(group.Key, group, spec));
        var wakeAt = certificates.Min(certificate => (DateTimeOffset?)RenewsAt(certificate, spec));
        var hasFailed = status.LastFailure is not null && due.Any(certificate => certificate.Obstacle is null);
        return new RotationPlan(status, [.. orders], Moments.Earliest(wakeAt > wall ? wakeAt : null, nextFault))
        {
            Fault = TooShort(hosts, spec) ?? Fault(certificates, due, hasFailed, wall) ?? Unknown(hosts),
            Pending = $"{due.Length} certificates are due",
            Settled = $"{certificates.Length} certificates are managed, and none is due",
        };
    }

    private static bool Refuses(Host host, CertRotationSpec spec) =>
        spec.Validity < ShortestValidity.Of(host.Status.MinCertificateValidity);

    /// <summary>Too short a validity holds a renewal back only until the last day: the stall must not stop the cluster.</summary>
    private static DateTimeOffset RenewsAt(Known certificate, CertRotationSpec spec)
    {
        var lastDay = certificate.ExpiresAt.AddSafely(-ShortestValidity.Default);
        return Refuses(certificate.Host, spec) && lastDay > certificate.DueAt ? lastDay : certificate.DueAt;
    }

    private static MachineEffect.Order Order(Host host, IEnumerable<string> paths, CertRotationSpec spec)
    {
        var validity = Refuses(host, spec) ? ShortestValidity.Default : spec.Validity;
        return new(host, new HostTaskSpec { Renew = new RenewOrder { Certificates = [.. paths.Take(MaxPerOrder)], Validity = validity } });
    }

    private static (string Reason, string Message)? TooShort(Host[] hosts, CertRotationSpec spec)
    {
        var refusing = hosts.Where(host => host.Status.Certificates is [_, ..] && Refuses(host, spec));
        if (refusing.MinBy(host => host.Metadata.Name, StringComparer.Ordinal) is not { } first)
        {
            return null;
        }

        var shortest = ShortestValidity.Of(first.Status.MinCertificateValidity);
        return (ValidityTooShort, ShortestValidity.Refusal("spec.validity", spec.Validity!.Value, first.Metadata.Name, shortest));
    }

    private static (string Reason, string Message)? Unknown(Host[] hosts) =>
        hosts.Min(host => host.Metadata.Unreadable) is { } fault ? ("MachineNotReady", $"Certificates are unknown: {fault}") : null;

    private static (string Reason, string Message)? Fault(Known[] certificates, Known[] due, bool hasFailed, DateTimeOffset wall)
    {
        if (certificates.Length + due.Length == 0)
        {
            return ("NoCertificates", "No agent reports a certificate; 'daytwo install --spec' installs agents");
        }

        if (certificates.Where(certificate => certificate.ExpiresAt <= wall).ToArray() is [_, ..] expired)
        {
            return ("Expired", $"{List(expired)} expired");
        }

        // This lasts until somebody acts, and must not hide why the renewal of the others has failed.
        if (!hasFailed && due.FirstOrDefault(certificate => certificate.Obstacle is not null)?.Obstacle is { } obstacle)
        {
            return ("NotRenewable", $"{List([.. due.Where(one => one.Obstacle == obstacle)])} is due and cannot be renewed: {obstacle}");
        }

        return due.Length == 0 && certificates.Where(certificate => certificate.IsUsed == false).ToArray() is [_, ..] unused
            ? ("NotInUse", $"{List(unused)} was renewed and its service uses the old one; 'daytwo restart HOST SERVICE' loads the new one")
            : null;
    }

    private static string List(IReadOnlyList<Known> certificates) =>
        string.Join(", ", certificates.Take(3).Select(certificate => $"{certificate.Path} of {certificate.Host.Metadata.Name}"))
        + (certificates.Count > 3 ? $" and {certificates.Count - 3} more" : "");

    /// <summary>A certificate that the rotation looks after.</summary>
    private sealed record Known(Host Host, string Path, DateTimeOffset DueAt, DateTimeOffset ExpiresAt, bool? IsUsed, string? Obstacle)
    {
        /// <param name="authorities">Until when they are valid, by their names. A certificate is worth nothing after that.</param>
        public static Known? Of(
            ExpiringCertificate expiring,
            Dictionary<string, DateTimeOffset> authorities,
            bool? isUsed,
            CertRotationSpec spec,
            DateTimeOffset wall)
        {
            var (host, certificate, obstacle) = expiring;
            if (certificate is not { ValidFrom: { } begin, ExpiresAt: { } end })
            {
                return null;
            }

            if (authorities.TryGetValue(certificate.Issuer ?? "", out var last) && last < end && last > begin)
            {
                end = last;
            }

            var dueAt = begin.AddSafely((end - begin) * (spec.RenewAfterPercent / 100.0));
            // Taking one of Daytwo's for older than it is would renew it again and again. Any other is renewed only once.
            var isBackdated = certificate.SerialNumber is not { } serial || CertificateAuthority.MayHaveIssued(serial);
            var issuedAt = isBackdated ? begin.AddSafely(CertificateAuthority.Backdating) : begin;
            var isOld = spec.RenewIssuedBefore is { } moment && moment <= wall && issuedAt < moment && !expiring.IsSelfMade;
            return new Known(
                host,
                certificate.Path,
                isOld ? begin : ApiTime.Of(dueAt),
                end,
                isUsed,
                obstacle);
        }
    }
}
