using System.Text;

namespace Daytwo.Lab.Tests;

/// <summary>The two keys that have no certificate.</summary>
[Trait("tier", "long")]
public sealed class KeyRotationTests
{
    /// <summary>Enough to cut the power while they are written again.</summary>
    private const int Secrets = 4_000;

    private const string Clients =
        """
        apiVersion: v1
        kind: Secret
        type: kubernetes.io/service-account-token
        metadata: {name: ci, annotations: {kubernetes.io/service-account.name: default}}
        ---
        apiVersion: v1
        kind: Pod
        metadata: {name: bound}
        spec:
          automountServiceAccountToken: false
          containers: [{name: a, image: "daytwo.dev/lab/pause:1", volumeMounts: [{name: token, mountPath: /token}]}]
          volumes: [{name: token, projected: {sources: [{serviceAccountToken: {path: token, expirationSeconds: 600}}]}}]
        """;

    private static readonly string[] Controllers = ["c0", "c1", "c2"];

    [Fact]
    public async Task Both_keys_rotate_without_a_failed_request_and_the_legacy_token_is_named()
    {
        await using var lab = new TestLab("k");
        await lab.RequireUp();
        await lab.Apply(Clients);
        await lab.Until("pod/bound", "{.status.phase}", phase => phase == "Running");
        var (legacy, bound) = (await LegacyToken(lab), (await lab.Kubectl("create", "token", "default")).Good());
        Assert.True(await Works(lab, legacy));
        await using var load = new ClientLoad(lab.File("kubeconfig"));

        await Rotate(lab, "tokens", "key: ServiceAccounts", "Overlapping");
        await lab.Until(
            "certrotation/tokens",
            "{.status.key.users}",
            users => users.Contains("legacy token default/ci", StringComparison.Ordinal) && users.Contains("pod default/bound", StringComparison.Ordinal));
        Assert.True(await Works(lab, legacy) && await Works(lab, bound));
        // Their tokens last an hour. That of the other pod is renewed while the test runs.
        await RestartSystemPods(lab);
        await Rotate(lab, "secrets", "key: Encryption", "Overlapping");
        await Rotate(lab, "tokens", "key: ServiceAccounts, renewLegacyTokens: [default/ci]", "Complete");
        await Rotate(lab, "secrets", "key: Encryption", "Complete");

        var seen = await load.End();
        TestContext.Current.SendDiagnosticMessage($"{seen.Requests} requests");
        Assert.False(await Works(lab, legacy) || await Works(lab, bound));
        Assert.True(await Works(lab, await LegacyToken(lab)));
        Assert.Matches("Encryption +key-", (await lab.Daytwo("certs")).Good());
        await TestLab.Until(() => lab.Lab("verify"), _ => true, TimeSpan.FromMinutes(4));
        seen.AssertNothingFailed();
    }

    [Fact]
    public async Task Oldest_snapshot_is_readable_after_two_rotations_with_power_cuts()
    {
        await using var lab = new RestoreLab();
        await lab.RequireUp();
        (await lab.Kubectl("create", "secret", "generic", "saved", "--from-literal=a=b")).Good();
        await lab.TakeBackup();
        foreach (var (phase, machine) in new[] { ("Trusting", "c0"), ("Signing", "c1"), ("Overlapping", "c2"), ("Distrusting", "c0") })
        {
            await Rotate(lab, "first", "key: Encryption", phase);
            await CutPower(lab, machine);
        }

        await Rotate(lab, "first", "key: Encryption", "Complete");
        await Task.WhenAll(Enumerable.Range(0, Secrets).Chunk(Secrets / 4).Select(async numbers =>
        {
            var file = lab.File($"secrets-{numbers[0]}.json");
            await File.WriteAllLinesAsync(file, numbers.Select(number => $$"""{"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "s{{number}}"} }"""));
            (await lab.Kubectl("create", "--validate=false", "-f", file)).Good();
        }));
        // Preparing lasts only a moment, unless a machine is off.
        (await lab.Lab("cut-power", "c2")).Good();
        await Rotate(lab, "second", "key: Encryption", "Preparing");
        await CutPower(lab, "c1");
        await Rotate(lab, "second", "key: Encryption", "Renewing");
        await CutPower(lab, "c0");
        await Rotate(lab, "second", "key: Encryption", "Complete");
        Assert.Equal("1\n", await lab.Ssh("c1", "grep -c '\"secret\"' /etc/kubernetes/encryption.yaml"));

        string[] source = ["--from", $"file:{lab.File("backups")}", "--encryption-key", lab.File("backup.key"), "--spec", lab.File("cluster.yaml")];
        (await lab.Daytwo(["restore", "apply", .. source, "--yes"])).Good();
        await lab.Until("secrets", "{.items[*].metadata.name} {.items[*].data.a}", found => found == "saved Yg==");
    }

    [Fact]
    public async Task Service_account_key_rotates_with_a_power_cut_in_each_phase()
    {
        const string spec = "key: ServiceAccounts";
        await using var lab = new TestLab("s");
        await lab.RequireUp();
        await lab.AwaitAgents();
        var old = (await lab.Kubectl("create", "token", "default")).Good();
        // Preparing lasts only a moment, unless a machine is off.
        (await lab.Lab("cut-power", "c2")).Good();
        foreach (var (phase, machine) in new[] { ("Preparing", "c1"), ("Trusting", "c0"), ("Signing", "c1"), ("Overlapping", "c2") })
        {
            await Rotate(lab, "tokens", spec, phase);
            await CutPower(lab, machine);
        }

        Assert.True(await Works(lab, old));
        await RestartSystemPods(lab);
        await Rotate(lab, "tokens", spec, "Distrusting");
        await CutPower(lab, "c0");
        await Rotate(lab, "tokens", spec, "Complete");

        Assert.False(await Works(lab, old));
        Assert.True(await Works(lab, (await lab.Kubectl("create", "token", "default")).Good()));
    }

    [Fact]
    public async Task Retired_key_is_pruned_when_no_snapshot_needs_it()
    {
        const string ring = "/etc/kubernetes/encryption.yaml.retired";
        await using var lab = new RestoreLab();
        await lab.RequireUp();
        await lab.TakeBackup();
        await Rotate(lab, "secrets", "key: Encryption", "Complete");
        string[] prune = ["cluster", "keys", "prune", "-f", lab.File("cluster.yaml"), "--to", $"file:{lab.File("backups")}", "--yes"];

        Assert.EndsWith("keep\nno key can be deleted\n", (await lab.Daytwo(prune)).Good(), StringComparison.Ordinal);

        await Task.WhenAll(Controllers.Select(machine => lab.Ssh(machine, $"sed -i -E 's/\"[0-9]{{4}}-/\"2020-/' {ring}")));
        Assert.Contains("\ndeleted ", (await lab.Daytwo(prune)).Good(), StringComparison.Ordinal);
        var rings = await Task.WhenAll(Controllers.Select(machine => lab.Ssh(machine, "cat " + ring)));
        Assert.All(rings, text => Assert.DoesNotContain("secret", text, StringComparison.Ordinal));
    }

    /// <summary>All machines that are off start again afterwards.</summary>
    private static async Task CutPower(TestLab lab, string machine)
    {
        (await lab.Lab("cut-power", machine)).Good();
        (await lab.Lab("up", "--bare")).Good();
    }

    private static async Task RestartSystemPods(TestLab lab)
    {
        foreach (var space in new[] { "kube-system", "daytwo-system" })
        {
            await TestLab.Until(() => lab.Kubectl("rollout", "restart", "deployments", "-n", space), _ => true, TimeSpan.FromMinutes(1));
        }
    }

    private static async Task Rotate(TestLab lab, string name, string spec, string phase)
    {
        var file = lab.File("rotation.yaml");
        await File.WriteAllTextAsync(file, $"{{apiVersion: daytwo.dev/v1alpha1, kind: CertRotation, metadata: {{name: {name}}}, spec: {{{spec}}}}}");
        await TestLab.Until(() => lab.Kubectl("apply", "-f", file), _ => true, TimeSpan.FromMinutes(1));
        await lab.Until(
            "certrotation/" + name,
            "{.status.authority.phase}: {.status.conditions[*].message}",
            status => status.StartsWith(phase, StringComparison.Ordinal),
            minutes: 12);
    }

    private static async Task<string> LegacyToken(TestLab lab) =>
        Encoding.ASCII.GetString(Convert.FromBase64String(await lab.Until("secret/ci", "{.data.token}", token => token.Length > 0)));

    private static async Task<bool> Works(TestLab lab, string token)
    {
        var file = lab.File("review.yaml");
        await File.WriteAllTextAsync(file, $"apiVersion: authentication.k8s.io/v1\nkind: TokenReview\nspec: {{token: {token.Trim()}}}");
        string[] review = ["create", "-f", file, "-o", "jsonpath={.status.authenticated}"];
        return await TestLab.Until(() => lab.Kubectl(review), _ => true, TimeSpan.FromMinutes(1)) == "true";
    }
}
