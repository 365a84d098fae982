using System.Net;
using System.Net.Http.Headers;
using System.Text.Json.Nodes;
using Daytwo.Agent.Machines;
using Daytwo.Agent.Machines.Keys;
using Daytwo.Agent.Machines.Services;
using Daytwo.AgentApi;
using Daytwo.Pki.Keys;
using Daytwo.Pki.Trust;
using Daytwo.Platforms;
using Daytwo.Waiting;

namespace Daytwo.Agent.Procedures.KeyRotation;

/// <summary>This machine's apiserver, with an administrator's certificate that only exists in memory.</summary>
/// <remarks>The machine has the CA's key anyway, and no account in the cluster needs a standing right to all Secrets.</remarks>
internal sealed class LocalApi : IDisposable
{
    public const string UpgradeUser = "daytwo:upgrade";

    private readonly KeyedCertificate _identity;
    private readonly SocketsHttpHandler _handler = new() { UseProxy = false, AllowAutoRedirect = false };
    private readonly HttpClient _http;
    private readonly Poll _retries;

    /// <param name="user">As the audit log shows it.</param>
    public LocalApi(Machine machine, ApiServerSetup setup, string user = "daytwo:key-rotation")
    {
        _identity = BriefLogin.Issue(machine.Files, machine.Time, user, "system:masters");
        // The port is on this machine, no secret is sent, and etcd proves the result.
        ServerTrust.Anyone().ApplyTo(_handler.SslOptions);
        _handler.SslOptions.ClientCertificateContext = _identity.Context;
        var address = HealthAddress.Of("kube-apiserver", setup.Server.Flags, machine.Files.Read);
        _http = Platform.Current.HttpClient(_handler, TimeSpan.FromSeconds(20));
        _http.BaseAddress = address;
        _retries = new Poll(machine.Time, TimeSpan.FromSeconds(1)) { MostTries = 3 };
    }

    public async Task<string> Get(string path, CancellationToken ct, string accept = "*/*") =>
        await Send(HttpMethod.Get, path, accept, null, ct) ?? throw new HostException($"kube-apiserver does not serve {path}");

    /// <summary>Sends a merge patch. An object that is gone is no error.</summary>
    public Task Patch(string path, string patch, CancellationToken ct) => Send(HttpMethod.Patch, path, "application/json", patch, ct);

    public void Dispose()
    {
        _http.Dispose();
        _handler.Dispose();
        _identity.Dispose();
    }

    /// <returns>Null when it is not found.</returns>
    private async Task<string?> Send(HttpMethod method, string path, string accept, string? patch, CancellationToken ct)
    {
        try
        {
            return await _retries.Retry(Try, IsFault, ct);
        }
        catch (Exception e) when (IsFault(e))
        {
            throw new HostException($"{method} {path} failed: {e.Message}", e);
        }

        bool IsFault(Exception e) => e is HttpRequestException || (e is OperationCanceledException && !ct.IsCancellationRequested);

        async Task<string?> Try()
        {
            using var request = new HttpRequestMessage(method, new Uri(path, UriKind.Relative));
            request.Headers.TryAddWithoutValidation("Accept", accept);
            request.Content = patch is null ? null : new StringContent(patch, new MediaTypeHeaderValue("application/merge-patch+json"));
            using var answer = await _http.SendAsync(request, ct);
            var body = await answer.Content.ReadAsStringAsync(ct);
            if (answer.IsSuccessStatusCode)
            {
                return body;
            }

            var status = body.StartsWith('{') ? JsonNode.Parse(body) : null;
            if (answer.StatusCode != HttpStatusCode.NotFound)
            {
                throw new HttpRequestException($"{(int)answer.StatusCode} {status?["message"]}");
            }

            // Objects stay in etcd when the finalizer of their Namespace is removed by force.
            var (kind, name) = ($"{status?["details"]?["kind"]}", $"{status?["details"]?["name"]}");
            return kind == "namespaces" && path.Contains($"/namespaces/{name}/", StringComparison.Ordinal)
                ? throw new HttpRequestException($"it has outlived its Namespace, and cannot be written until 'kubectl create namespace {name}'")
                : null;
        }
    }
}
