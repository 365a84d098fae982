using Daytwo.Kubernetes.Results;
using Daytwo.Kubernetes.Transport;

namespace Daytwo.Bootstrap.Objects;

/// <summary>Tells an API that does not work from one that refuses its caller.</summary>
public static class ApiOutage
{
    /// <summary>No answer, or an error of the server. 401, 403 and 429 come from an API that works.</summary>
    public static bool Is(Exception failure) => failure is ApiUnreachableException or ApiErrorException { Error.Code: >= 500 };

    /// <summary>
    /// For a caller whose requests were allowed before it restarted an apiserver. An apiserver that starts refuses everybody outside
    /// <c>system:masters</c> until it has read the roles, and kubeadm's administrator is outside.
    /// </summary>
    public static bool IsAfterRestart(Exception failure) =>
        Is(failure) || failure is ApiErrorException { Error.Kind: ApiErrorKind.Forbidden };
}
