using System.Security.Cryptography.X509Certificates;
using Daytwo.Agent.Machines;
using Daytwo.Agent.Procedures.Protocol;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Facts;
using Daytwo.AgentApi.Keys;
using Daytwo.Kubernetes.Results;
using Daytwo.Kubernetes.Transport;
using Daytwo.Runtime;
using Microsoft.Extensions.Logging;

namespace Daytwo.Agent.Renewal;

/// <summary>Renews the certificate by which the API knows the agent, without anybody's order.</summary>
internal sealed partial class OwnRenewal(
    Machine machine, HostProfile profile, MachineRenewal renewal, AgentOptions options, RuntimeServices services)
{
    /// <summary>After a failure. There is a third of the certificate's time left.</summary>
    private static readonly TimeSpan RetryDelay = TimeSpan.FromSeconds(30);

    private readonly ILogger _logger = services.Loggers.CreateLogger("Daytwo.Agent");

    /// <summary>Renews whenever it is time, until cancelled.</summary>
    public async Task Run(CancellationToken ct)
    {
        while (true)
        {
            var isFresh = machine.Files.Read(KeyPaths.Agent) is not { } pem || !IsDue(pem, machine.Time.GetUtcNow()) || await Try(ct);
            await Task.Delay(isFresh ? options.RenewalInterval : RetryDelay, services.Time, ct);
        }
    }

    /// <summary>Whether two thirds of a certificate's time are over.</summary>
    internal static bool IsDue(string pem, DateTimeOffset now)
    {
        using var certificate = X509Certificate2.CreateFromPem(pem);
        var (begin, end) = (
            new DateTimeOffset(certificate.NotBefore.ToUniversalTime()), new DateTimeOffset(certificate.NotAfter.ToUniversalTime()));
        return now >= end - ((end - begin) / 3);
    }

    private async Task<bool> Try(CancellationToken ct)
    {
        try
        {
            await using var session = await HostSession.Here(profile.Name, machine, ct);
            await renewal.Renew(session, KeyPaths.Agent, null, ct);
            Renewed(_logger);
            return true;
        }
        catch (Exception e) when (e is HostException or ApiErrorException or ApiUnreachableException)
        {
            NotRenewed(_logger, e.Message);
            return false;
        }
    }

    [LoggerMessage(LogLevel.Information, "The certificate of this agent was renewed")]
    private static partial void Renewed(ILogger logger);

    [LoggerMessage(LogLevel.Warning, "The certificate of this agent is not renewed yet: {Fault}")]
    private static partial void NotRenewed(ILogger logger, string fault);
}
