using System.Security.Cryptography.X509Certificates;
using Daytwo.Simulation.Scheduling;

namespace Daytwo.Simulation.Networking;

/// <summary>Checks certificates as TLS does, by the clock of the simulated process that checks.</summary>
internal static class Trust
{
    public const string UnknownAuthority = "unknown ca";

    private static readonly Dictionary<(string Leaf, string Root), bool> Signed = [];
    private static readonly Dictionary<string, X509Certificate2Collection> Parsed = [];

    /// <summary>The certificates of a PEM text. The first has its key, if that is given.</summary>
    public static X509Certificate2Collection Read(string? certificates, string? key = null)
    {
        if (!Parsed.TryGetValue(certificates + key, out var all))
        {
            Parsed[certificates + key] = all = [];
            all.ImportFromPem(certificates);
            if (key is not null && all.Count > 0)
            {
                all[0] = X509Certificate2.CreateFromPem(certificates, key);
            }
        }

        return all;
    }

    /// <summary>Reading a key draws random numbers, so a run must not depend on what an earlier one has read.</summary>
    public static void Forget()
    {
        Signed.Clear();
        Parsed.Clear();
    }

    /// <returns>The alert of TLS; null if the certificate is accepted.</returns>
    public static string? Refusal(X509Certificate2Collection shown, X509Certificate2Collection roots, Process checker, object owner)
    {
        if (shown is not [var leaf, ..])
        {
            return "certificate required";
        }

        var isTrusted = roots.Any(root => IsSignedBy(shown, root));
        checker.World.Safety.Verifying(checker, owner, leaf, isTrusted);
        if (!isTrusted)
        {
            return UnknownAuthority;
        }

        var now = checker.GetUtcNow();
        return now < leaf.NotBefore || now > leaf.NotAfter ? "certificate expired" : null;
    }

    private static bool IsSignedBy(X509Certificate2Collection shown, X509Certificate2 root)
    {
        var pair = (shown[0].Thumbprint + shown.Count, root.Thumbprint);
        if (!Signed.TryGetValue(pair, out var isSigned))
        {
            using var chain = new X509Chain();
            chain.ChainPolicy = new X509ChainPolicy
            {
                TrustMode = X509ChainTrustMode.CustomRootTrust,
                RevocationMode = X509RevocationMode.NoCheck,
                DisableCertificateDownloads = true,
                VerificationFlags = X509VerificationFlags.IgnoreNotTimeValid,
            };
            chain.ChainPolicy.CustomTrustStore.Add(root);
            chain.ChainPolicy.ExtraStore.AddRange(shown);
            Signed[pair] = isSigned = chain.Build(shown[0]);
        }

        return isSigned;
    }
}
