using System.Security.Cryptography;
using System.Text.Json;
using System.Text.Json.Nodes;
using Daytwo.Agent.Procedures.Protocol;
using Daytwo.Agent.Tasks;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Keys;
using Daytwo.Crds.Hosts;
using Daytwo.Crds.Upgrades;
using Daytwo.Pki.Issuing;

namespace Daytwo.Unit.Tests.Agent.Tasks;

public sealed class TaskStepTests : IAsyncLifetime
{
    private static readonly string Parcel = new SealedKeys([1], [2], [3]).ToBase64();

    private readonly TestMachine _machine = new();
    private readonly List<string> _asked = [];
    private readonly Dictionary<string, string> _answers = new()
    {
        ["find-updates"] = """{"packages": {"a": "2"}}""",
        ["rewrite-objects"] = """{"left": 2, "revision": 9}""",
        ["prepare-key"] = """{"c1": "box"}""",
        ["try-settings"] = "\"unknown flag: --a\"",
        ["undo-trial"] = """["no-leader"]""",
        ["find-release"] = """{"address": "file", "sha256": "sum"}""",
    };

    private HostSession _session = null!;
    private (string? Verb, bool IsBusy) _refusal;

    private static CancellationToken Ct => CancellationToken.None;

    public async ValueTask InitializeAsync() => _session = StandInAgent.Before(await _machine.Connect(), (verb, content) =>
    {
        _asked.Add(string.Join(' ', [verb, .. Values(content)]));
        return verb == _refusal.Verb
            ? throw new HostException("refused") { Busy = _refusal.IsBusy }
            : Task.FromResult(JsonNode.Parse(_answers.GetValueOrDefault(verb, "{}")));
    });

    [Theory]
    [InlineData(SystemStep.Check, null, null, null, ""), InlineData(SystemStep.Check, null, true, null, "check-reboot; check-packages")]
    [InlineData(SystemStep.Check, SystemUpdates.Security, true, null, "check-reboot; find-updates True 1")]
    [InlineData(SystemStep.Check, SystemUpdates.All, false, true, "find-updates False 1; test-machine True")]
    [InlineData(SystemStep.Update, null, true, null, "install-updates 1; check-reboot")]
    [InlineData(SystemStep.Update, null, null, null, "install-updates 1")]
    [InlineData(SystemStep.Test, null, true, null, "test-machine False")]
    public async Task Machine_is_checked_for_what_is_ahead(SystemStep step, SystemUpdates? updates, bool? reboots, bool? dns, string asked)
    {
        var result = await Do(new() { Step = step, Updates = updates, Reboots = reboots, Test = dns is null ? null : new() { Dns = dns } });

        Assert.Equal((asked, true, updates is null ? null : "2"), (Asked(), result.Succeeded, result.System?.Packages?["a"]));
        Assert.Equal(step == SystemStep.Update ? 2 : 0, result.At.ToUnixTimeSeconds());
    }

    [Theory]
    [InlineData("true", true), InlineData("false", null)]
    public async Task Refused_update_fails_and_nothing_follows(string said, bool? needsCheck)
    {
        _answers["install-updates"] = $$"""{"refusal": "held", "needsCheck": {{said}}}""";
        var refused = new SystemResult { Refused = true, NeedsCheck = needsCheck };

        var result = await Do(new() { Step = SystemStep.Update, Reboots = true, Test = new() });

        Assert.Equal(("install-updates 1", false, refused), (Asked(), result.Succeeded, result.System));
    }

    [Theory]
    [InlineData(SystemOrder.MaxPackages, null), InlineData(SystemOrder.MaxPackages + 1, typeof(HostException))]
    public async Task Check_finds_no_more_updates_than_an_order_can_name(int count, Type? failure)
    {
        var packages = string.Join(',', Enumerable.Range(0, count).Select(number => $"\"p{number}\": \"2\""));
        _answers["find-updates"] = $$"""{"packages": { {{packages}} } }""";

        var error = await Record.ExceptionAsync(() => Do(new() { Step = SystemStep.Check, Updates = SystemUpdates.All }));

        Assert.Equal(failure, error?.GetType());
    }

    [Theory]
    [InlineData(SystemStep.Check, true), InlineData(SystemStep.Update, null)]
    public async Task What_the_machine_notes_about_its_packages_is_reported(SystemStep step, bool? outdated)
    {
        _answers["find-updates"] = _answers["install-updates"] = """{"packages": {}, "isOutdated": true, "note": "held"}""";

        var result = await Do(new() { Step = step, Updates = SystemUpdates.All, Test = new() { ApiService = "metrics", Dns = false } });

        Assert.Equal(("held", outdated, "test-machine metrics False"), (result.System!.Note, result.System.Outdated, _asked[^1]));
    }

    [Theory]
    [InlineData(SystemStep.Update, "check-reboot"), InlineData(SystemStep.Update, "test-machine")]
    [InlineData(SystemStep.Check, "check-reboot"), InlineData(SystemStep.Check, "check-packages")]
    public async Task Failed_check_fails_the_task_and_nothing_follows(SystemStep step, string check)
    {
        _refusal = (check, IsBusy: false);

        var refused = await Assert.ThrowsAsync<HostException>(() => Do(new() { Step = step, Reboots = true, Test = new() }));

        Assert.Contains("c0: refused", refused.Message, StringComparison.Ordinal);
        Assert.StartsWith(check, _asked[^1], StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(KeyStep.Prepare, "prepare-key Encryption pem"), InlineData(KeyStep.Receive, "receive-key AQ== Ag== Aw==")]
    [InlineData(KeyStep.Trust, "trust-key Encryption k 7"), InlineData(KeyStep.Use, "use-key Encryption k 7")]
    [InlineData(KeyStep.Rewrite, "rewrite-objects"), InlineData(KeyStep.RenewTokens, "renew-tokens a/b")]
    [InlineData(KeyStep.Drop, "drop-key Encryption k 7")]
    public async Task Step_of_a_key_reaches_the_machine_as_ordered(KeyStep step, string asked)
    {
        var order = new KeyOrder { Name = KeyName.Encryption, Step = step, Id = "k", Revision = 7, Sealed = Parcel, Tokens = ["a/b"] };

        var result = await KeySteps.Do(_session, order with { Receivers = Map("c1", "pem") }, Done, Ct);

        Assert.Equal((asked, step == KeyStep.Prepare ? "box" : null), (Asked(), result.Sealed?["c1"]));
        Assert.Equal(step == KeyStep.Rewrite ? new() { Left = 2, Revision = 9 } : null, result.Rewrite);
    }

    [Theory]
    [InlineData(AuthorityStep.Prepare, "prepare-authority Etcd"), InlineData(AuthorityStep.Receive, "receive-authority AQ== Ag== Aw==")]
    [InlineData(AuthorityStep.Trust, "trust Etcd pem cross"), InlineData(AuthorityStep.Sign, "switch-authority Etcd new")]
    public async Task Step_of_an_authority_reaches_the_machine_as_ordered(AuthorityStep step, string asked)
    {
        var order = new AuthorityOrder { Step = step, Sealed = Parcel, Certificates = ["pem"], Cross = "cross", Signer = "new" };
        await AuthoritySteps.Do(_session, order with { Name = AuthorityName.Etcd }, Ct);

        Assert.Equal(asked, Asked());
    }

    [Theory]
    [InlineData("c1", "daytwo:controllers", true), InlineData("c2", "daytwo:controllers", false), InlineData("c1", "daytwo:hosts", false)]
    public async Task Key_of_an_authority_is_sealed_only_for_the_named_controller(string owner, string group, bool isSealed)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        using var authority = CertificateAuthority.Create("ca", DateTimeOffset.UnixEpoch, TimeSpan.FromDays(2));
        var wanted = new CertificateProfile { CommonName = "daytwo:host:" + owner, Organizations = [group], Client = true }.Request(key);
        var to = Map("c1", authority.Sign(RequestedCertificate.Read(wanted), TimeSpan.FromDays(1), DateTimeOffset.UnixEpoch));

        var error = await Record.ExceptionAsync(async () =>
            Assert.Equal(["c1"], (await AuthoritySteps.Do(_session, new() { Step = AuthorityStep.Prepare, Receivers = to }, Ct))!.Keys));

        Assert.Equal(isSealed ? (null, 2) : (typeof(HostException), 1), (error?.GetType(), _asked.Count));
    }

    [Theory]
    [InlineData(null, "Flag/kubelet/a", 1), InlineData("try-settings", "Release/v1 Release/v2", 0)]
    public async Task Settings_are_tried_with_each_release_and_only_the_next_one_is_kept(string? refused, string findings, int files)
    {
        _refusal = (refused, false);
        var order = new SettingsOrder { Programs = ["kubelet"], Releases = ["v1", "v2"] };

        var (result, digests) = await SettingsStep.Do(_session, order, Map("file", "sum"), Ct);

        Assert.Equal((findings, files), (string.Join(' ', result.Findings.Select(one => one.Name)), digests.Count));
        Assert.Equal(["try-settings kubelet v1 False sum True", "try-settings kubelet v2 False sum False"], [_asked[1], _asked[3]]);
        _refusal = ("try-settings", IsBusy: true);
        await Assert.ThrowsAsync<HostException>(() => SettingsStep.Do(_session, order, null, Ct));
    }

    [Fact]
    public async Task Settings_that_were_interrupted_by_the_end_of_the_agent_give_no_finding()
    {
        using var stop = new CancellationTokenSource();
        await using var session = StandInAgent.Before(await _machine.Connect(), async (_, _) =>
        {
            await stop.CancelAsync();
            throw new HostException("refused");
        });
        var order = new SettingsOrder { Programs = ["kubelet"], Releases = ["v1"] };

        await Assert.ThrowsAsync<HostException>(() => SettingsStep.Do(session, order, null, stop.Token));
    }

    [Fact]
    public async Task Status_gets_the_first_hundred_findings_and_each_once()
    {
        string[] names = [.. Enumerable.Range(0, 101).Select(number => $"f{number}")];
        string[] said = [names[0], .. names];
        _answers["check-kubeadm"] = $"[{string.Join(',', said.Select(name => $$"""{"name": "{{name}}", "message": "of {{name}}"}"""))}]";
        _answers["try-settings"] = $"\"{string.Join("; ", said.Select(name => "unknown flag: --" + name))}\"";
        var order = new SettingsOrder { Programs = ["kubelet"], Releases = ["v1", "v2"] };

        var ofKubeadm = await SettingsStep.OfKubeadm(_session, order, Ct);
        var (tried, digests) = await SettingsStep.Do(_session, order, null, Ct);

        Assert.Equal(("check-kubeadm v1 v2", 0), (_asked[0], digests.Count));
        Assert.Equal(names[..^1].Select(name => new RehearsalFinding { Name = name, Message = "of " + name }), ofKubeadm.Findings);
        Assert.Equal(names[..^1].Select(name => "Flag/kubelet/" + name), tried.Findings.Select(one => one.Name));
    }

    [Theory]
    [InlineData(TrialStep.Begin, "etcd", "begin-trial t etcd sum v2", "v2")]
    [InlineData(TrialStep.Undo, "etcd", "undo-trial t etcd", "no-leader")]
    [InlineData(TrialStep.Commit, "etcd", "commit-trial t etcd", "v2"), InlineData(TrialStep.Commit, null, "commit-trial t", null)]
    public async Task Step_of_a_trial_reaches_the_machine_as_ordered(TrialStep step, string? program, string asked, string? named)
    {
        var said = await TrialSteps.Do(_session, new() { Id = "t", Step = step, Program = program, Version = "v2" }, "sum", Ct);

        Assert.Equal(asked, Asked().TrimEnd());
        Assert.Equal(named is not null, said.Contains(named ?? "v2", StringComparison.Ordinal));
    }

    /// <param name="text">No base64, and that of the JSON value null.</param>
    [Theory]
    [InlineData("?"), InlineData("bnVsbA==")]
    public async Task Key_that_no_machine_has_sealed_fails_the_task(string text)
    {
        await Assert.ThrowsAsync<HostException>(() => KeySteps.Do(_session, new() { Step = KeyStep.Receive, Sealed = text }, Done, Ct));
        await Assert.ThrowsAsync<HostException>(() =>
            AuthoritySteps.Do(_session, new() { Step = AuthorityStep.Receive, Sealed = text }, Ct));

        Assert.Empty(_asked);
    }

    public async ValueTask DisposeAsync()
    {
        await _session.DisposeAsync();
        _machine.Dispose();
    }

    private static TaskResult Done(string message) => new("1", true, message, default);

    private static Dictionary<string, string> Map(string key, string value) => new() { [key] = value };

    private static IEnumerable<string> Values(JsonElement json) => json.ValueKind switch
    {
        JsonValueKind.Object => json.EnumerateObject().SelectMany(field => Values(field.Value)),
        JsonValueKind.Array => json.EnumerateArray().SelectMany(Values),
        _ => [json.ToString()],
    };

    private string Asked() => string.Join("; ", _asked);

    private Task<TaskResult> Do(SystemOrder order) =>
        new SystemSteps(_session, new HurriedClock(DateTimeOffset.UnixEpoch), Done).Do(order with { Packages = Map("a", "1") }, Ct);
}
