namespace Daytwo.Lab.Tests;

/// <summary>A machine rehearses an upgrade beside the only apiserver, while clients read and write.</summary>
[Collection(TestLab.OfTheirOwn), Trait("tier", "long")]
public sealed class RehearsalTests
{
    private const string Upgrade = "version: v1.37.1, rehearse: true";

    [Fact]
    public async Task Clean_cluster_passes_and_a_finding_blocks_the_upgrade_until_it_is_acknowledged()
    {
        await using var lab = new TestLab("try", "--controllers", "1", "--workers", "1", "--kubernetes", "v1.36.3");
        await LabStore.Start(lab, "{}");
        await AssertRefusedWithoutNamespaces(lab);
        await AssertEditOfUnitIsTried(lab);
        await using var load = new ClientLoad(lab.File("kubeconfig"));

        Assert.Matches("^v1.37.1 has read [0-9]{3} objects of .* on c0; findings: 0\n$", (await lab.Daytwo("upgrade", "rehearse", "v1.37.1")).Good());
        (await load.End()).AssertNothingFailed();

        await lab.Apply(
            """
            apiVersion: admissionregistration.k8s.io/v1
            kind: ValidatingWebhookConfiguration
            metadata: {name: guard}
            webhooks:
            - name: a.example.com
              clientConfig: {url: "https://127.0.0.1:1"}
              rules: [{apiGroups: ["*"], apiVersions: ["*"], operations: ["*"], resources: [clusterroles]}]
              sideEffects: None
              admissionReviewVersions: [v1]
            """);
        (await lab.Daytwo("backup", "now", "--backup", "lab")).Good();
        await SystemUpdateTests.Apply(lab, Upgrade);
        await TestLab.Until(() => lab.Lab("ssh", "c0", "--", "systemctl is-active daytwo-rehearsal"), _ => true, TimeSpan.FromMinutes(3));
        var caps = await lab.Ssh("c0", "systemctl show -p CPUQuotaPerSecUSec -p MemoryMax daytwo-rehearsal");
        Assert.Matches(@"^(\w+=\d+s?\n){2}$", caps);
        await lab.Ssh("c0", "systemctl kill --signal=KILL daytwo-agent");
        await lab.Until("nodeupgrade/os", "{.status.rehearsal.interruptions}", count => count == "1");
        var outcome = await lab.Until("nodeupgrade/os", "{.status.blockers[*].name}{.status.startedAt}", text => text != "");
        Assert.True(outcome == "Webhook/guard/a.example.com", outcome);
        Assert.Contains("has not passed its rehearsal", (await lab.Daytwo("status")).Output, StringComparison.Ordinal);
        Assert.Equal("", await lab.Ssh("c0", "pgrep -u 61100; ls -A /var/lib/daytwo/sandbox"));

        (await lab.Kubectl("delete", "validatingwebhookconfiguration", "guard")).Good();
        await SystemUpdateTests.Apply(lab, $"{Upgrade}, acknowledge: [Webhook/guard/a.example.com]");
        await SystemUpdateTests.Await(lab, "", "", phase: "Complete");
        Assert.Contains("v1.37.1", (await lab.Kubectl("get", "--raw", "/version")).Good(), StringComparison.Ordinal);
    }

    private static async Task AssertEditOfUnitIsTried(TestLab lab)
    {
        const string Unit = "/etc/systemd/system/kube-apiserver.service";
        await lab.Ssh("c0", $"sed -i 's/=NodeRestriction/&,Mistyped/' {Unit}");
        var failed = await lab.Daytwo("upgrade", "rehearse", "v1.37.1");
        Assert.Matches($"(?s)^1 .*{Unit}, which was edited.*Mistyped", $"{failed.Code} {failed.Output}{failed.Error}");
        await SystemUpdateTests.Apply(lab, "version: v1.37.1, paused: true");
        await lab.Until("nodeupgrade/os", "{.status.blockers[*].name}", names => names == "Edited/kube-apiserver/c0", minutes: 2);
        await lab.Ssh("c0", $"sed -i 's/,Mistyped//' {Unit}");
        await lab.Until("nodeupgrade/os", "{.status.blockers[*].name}", names => names == "", minutes: 2);
        (await lab.Kubectl("delete", "nodeupgrade", "os")).Good();
    }

    private static async Task AssertRefusedWithoutNamespaces(TestLab lab)
    {
        const string DropIns = "/run/systemd/system/daytwo-rehearsal.service.d";
        await lab.Ssh("c0", $"mkdir {DropIns} && cat > {DropIns}/strict.conf && systemctl daemon-reload", "[Service]\nRestrictNamespaces=yes\n");

        var refused = await lab.Daytwo("upgrade", "rehearse", "v1.37.1");

        Assert.True(refused.Code == 1 && refused.Error.Contains("creating a network namespace was refused", StringComparison.Ordinal), refused.Error);
        await lab.Ssh("c0", $"rm -r {DropIns} && systemctl daemon-reload");
    }
}
