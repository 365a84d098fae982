using System.Globalization;
using System.Security.Cryptography;
using System.Text.Json;
using Daytwo.Agent.Machines;
using Daytwo.Agent.Machines.Processes;
using Daytwo.Agent.Machines.State;
using Daytwo.AgentApi;
using Daytwo.AgentApi.KeyRotation;
using Daytwo.Pki;

namespace Daytwo.Agent.Procedures.KeyRotation;

/// <summary>Reads which shared keys a machine uses and trusts, and who depends on them.</summary>
internal sealed class KeyFactsReader(Machine machine)
{
    private const string StaleTokens = "serviceaccount_stale_tokens_total ";
    private const int HoldersPerKey = 10;
    private const int MostKeys = 10;

    public async Task<KeyFacts[]> Read(CancellationToken ct)
    {
        var found = await machine.ReadProcesses(ct);
        var setup = ApiServerSetup.Of(machine.Files, found);
        var kubelet = found.Services.Concat(found.Stopped).FirstOrDefault(service => service.Name == "kubelet");
        var tokens = await Try(SharedKey.ServiceAccounts, async () =>
        {
            var facts = setup is null ? new KeyFacts(SharedKey.ServiceAccounts) : Of(setup, SharedKey.ServiceAccounts);
            facts = facts is { Next: not null, RestartPending: false } ? await WithClients(facts, setup!, ct) : facts;
            var pods = TokenHolders.Mounted(machine.Files, kubelet?.Flags.GetValueOrDefault("root-dir") ?? "/var/lib/kubelet");
            var network = TokenHolders.OfPodNetwork(machine.Files, machine.Time.GetUtcNow());
            return facts with { Holders = Sample((facts.Holders ?? []).Union(pods).Union(network)) };
        });
        return setup is null ? [tokens] : [tokens, await Try(SharedKey.Encryption, () => Task.FromResult(Of(setup, SharedKey.Encryption)))];
    }

    private KeyFacts Of(ApiServerSetup setup, SharedKey key)
    {
        var (present, prepared) = (setup.FilesOf(key), new KeyChange(machine).Prepared(key));
        return new KeyFacts(key)
        {
            Active = present.Active.Id,
            ActiveSince = present.Active.Id == KeyFacts.PlainText
                ? null
                : File.GetLastWriteTimeUtc(machine.Files.Locate(present.ActiveFile)),
            Trusted = present.Trusted,
            Previous = prepared?.Previous.Id,
            Next = prepared?.Next.Id,
            LeftAlone = present is EncryptionFiles { LeftAlone: [_, ..] resources } ? resources : null,
            // After the files, because a change is noted before it is made.
            RestartPending = new RestartJournal(machine.Files).Read().Overlaps(setup.Readers(key)),
        };
    }

    /// <summary>Only during a rotation, because the apiserver has to go through all Secrets.</summary>
    private async Task<KeyFacts> WithClients(KeyFacts facts, ApiServerSetup setup, CancellationToken ct)
    {
        using var api = new LocalApi(machine, setup);
        var stale = (await api.Get("/metrics", ct)).Split('\n').FirstOrDefault(line => line.StartsWith(StaleTokens, StringComparison.Ordinal));
        return facts with
        {
            Holders = [.. await TokenHolders.Legacy(api, ct)],
            StaleTokens = stale is null ? 0 : (long)double.Parse(stale[StaleTokens.Length..], CultureInfo.InvariantCulture),
            Jwks = IsPublishedElsewhere(setup.Server.Arguments) ? await api.Get("/openid/v1/jwks", ct) : null,
        };
    }

    /// <summary>An issuer that is not the API itself serves a copy of the keys.</summary>
    internal static bool IsPublishedElsewhere(string[] arguments) => ProgramFlags.Each(arguments).Any(flag =>
        flag.Name == "service-account-jwks-uri"
        || (flag.Name == "service-account-issuer" && Uri.TryCreate(flag.Value, UriKind.Absolute, out var issuer)
            && issuer is { Scheme: "https", IsDefaultPort: true, Host: not "kubernetes" }
            && !issuer.Host.StartsWith("kubernetes.default", StringComparison.Ordinal)));

    private static TokenHolder[] Sample(IEnumerable<TokenHolder> holders) =>
    [
        .. holders.OrderBy(holder => holder.Name, StringComparer.Ordinal)
            .GroupBy(holder => holder.KeyId)
            .OrderByDescending(key => key.Count())
            .Take(MostKeys)
            .SelectMany(key => key.Take(HoldersPerKey)),
    ];

    /// <summary>A key that cannot be read must not keep the machine from reporting.</summary>
    private static async Task<KeyFacts> Try(SharedKey key, Func<Task<KeyFacts>> read)
    {
        try
        {
            return await read();
        }
        catch (Exception e) when (
            e is HostException or PkiException or IOException or UnauthorizedAccessException or CryptographicException or JsonException)
        {
            return new KeyFacts(key) { Obstacle = e.Message };
        }
    }
}
