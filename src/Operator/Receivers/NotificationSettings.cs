using System.Text.RegularExpressions;
using Daytwo.Crds;
using Daytwo.Kubernetes.Configuration;

namespace Daytwo.Operator.Receivers;

/// <summary>What the installation and a running operator agree on about notifications.</summary>
public static partial class NotificationSettings
{
    /// <summary>Names the Secret with the URL.</summary>
    public const string Option = "--notify-secret";

    /// <summary>Gives the operator the value where the option is absent.</summary>
    public const string Variable = "DAYTWO_NOTIFY_SECRET";

    public const string Off = "off";

    /// <summary>The ConfigMap that records what was sent.</summary>
    public const string LedgerName = "daytwo-notifications";

    public const string LedgerSelector = "app.kubernetes.io/part-of=daytwo,app.kubernetes.io/component=notifications";

    /// <returns>The name of the Secret; null for none.</returns>
    /// <exception cref="ConfigurationException">It is no name. The message does not repeat it, as it may be the URL.</exception>
    public static string? ParseSecret(string? value)
    {
        if (value is null or Off)
        {
            return null;
        }

        return SecretName().IsMatch(value)
            ? value
            : throw new ConfigurationException(
                $"{Option} takes the name of a Secret (lower-case letters, digits, hyphens and dots) or '{Off}', and no URL. Create one with "
                + $"'kubectl -n {Kinds.SecretsNamespace} create secret generic NAME --from-file={SecretKeys.Url}=FILE'");
    }

    [GeneratedRegex(@"^[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?\z")]
    private static partial Regex SecretName();
}
