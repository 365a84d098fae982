using System.Text.RegularExpressions;
using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Machines.Members;
using Daytwo.Agent.Machines.Processes;
using Daytwo.Agent.Machines.Units;
using Daytwo.AgentApi;
using Daytwo.Pki.Keys;
using Daytwo.Pki.Trust;
using Daytwo.Platforms;
using Daytwo.Streams;

namespace Daytwo.Agent.Machines.Services;

/// <summary>Asks the programs of a cluster on this machine whether they do their work, without any other machine's help.</summary>
internal static partial class LocalHealth
{
    /// <summary>While a program is stopped, any local user can listen on its port.</summary>
    private const int MaxAnswerBytes = 1 << 20;

    /// <summary>Of a program that has not started yet.</summary>
    private static readonly Dictionary<string, string> Unknown = [];

    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(5);

    /// <returns>What is wrong; null when nothing is.</returns>
    public static async Task<ServiceFault?> Fault(string service, MachineFiles files, TimeProvider time, CancellationToken ct)
    {
        try
        {
            var program = ProfileFile.ProgramOf(service, files);
            if (program == "etcd")
            {
                // Before a cluster is adopted nobody knows how to log in there.
                if (ProfileFile.Read(files) is not null || files.Exists(MemberAccess.Of(files).Certificate))
                {
                    await LocalMember.Use(files, time, member => member.Works(ct));
                }
            }
            else if (HealthAddress.Of(program, ClusterProcesses.FlagsOf(program, files) ?? Unknown, files.Read) is { } address)
            {
                return await Check(address, ct);
            }

            return null;
        }
        catch (Exception e) when (e is HostException || IsNoAnswer(e, ct))
        {
            return Describe(e);
        }
    }

    /// <returns>Null when the health endpoint is content.</returns>
    public static async Task<ServiceFault?> Check(Uri address, CancellationToken ct, KeyedCertificate? login = null)
    {
        try
        {
            return (await Read(address, login, ct)).Fault;
        }
        catch (Exception e) when (IsNoAnswer(e, ct))
        {
            return new ServiceFault(e.Message);
        }
    }

    /// <summary>Names the checks that a health endpoint lists as failed.</summary>
    internal static ServiceFault Describe(string path, int status, string body)
    {
        var failed = FailedCheck().Matches(body).Select(check => check.Groups["name"].Value).ToArray();
        var checks = failed.Length > 0 ? $" ({string.Join(", ", failed.Take(5))})" : "";
        var fault = new ServiceFault($"{path} answers {status}{checks}") { Status = status, FailedChecks = failed };
        return fault.IsStarting ? fault with { Message = "it is still starting: " + fault.Message } : fault;
    }

    internal static ServiceFault Describe(Exception failure) =>
        new(failure.Message) { IsCertificateExpired = failure.GetBaseException() is UntrustedServerException { HasExpired: true } };

    internal static async Task<string> Get(Uri address, CancellationToken ct, KeyedCertificate? login = null)
    {
        var (body, fault) = await Read(address, login, ct);
        return fault is null ? body : throw new HttpRequestException(fault.Message);
    }

    private static bool IsNoAnswer(Exception e, CancellationToken ct) =>
        e is HttpRequestException || (e is OperationCanceledException && !ct.IsCancellationRequested);

    private static async Task<(string Body, ServiceFault? Fault)> Read(Uri address, KeyedCertificate? login, CancellationToken ct)
    {
        using var handler = new SocketsHttpHandler { UseProxy = false, AllowAutoRedirect = false };
        // The port is on this machine, and nothing secret is sent to it.
        ServerTrust.Anyone().ApplyTo(handler.SslOptions);
        handler.SslOptions.ClientCertificateContext = login?.Context;
        using var client = Platform.Current.HttpClient(handler, Timeout);
        client.MaxResponseContentBufferSize = MaxAnswerBytes;
        using var answer = await Ask(client, address, ct);
        var body = await answer.Content.ReadAsStringAsync(ct);
        return (body, answer.IsSuccessStatusCode ? null : Describe(address.AbsolutePath, (int)answer.StatusCode, body));
    }

    private static async Task<HttpResponseMessage> Ask(HttpClient client, Uri address, CancellationToken ct)
    {
        try
        {
            return await client.GetAsync(address, ct);
        }
        catch (HttpRequestException e) when (e.HttpRequestError == HttpRequestError.ConfigurationLimitExceeded)
        {
            var limit = new SizeLimit($"the answer of {address}", MaxAnswerBytes, "check what listens on that port");
            throw new HttpRequestException(limit.Refusal().Message, e);
        }
    }

    [GeneratedRegex(@"^\[-\](?<name>[\w/-]{1,100}) ", RegexOptions.Multiline)]
    private static partial Regex FailedCheck();
}
