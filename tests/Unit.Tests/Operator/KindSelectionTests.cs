using Daytwo.Crds;
using Daytwo.Operator;

namespace Daytwo.Unit.Tests.Operator;

public sealed class KindSelectionTests
{
    [Theory]
    [InlineData("EtcdBackup", "EtcdBackup,EtcdSnapshot")]
    [InlineData("etcdsnapshot", "EtcdBackup,EtcdSnapshot")]
    [InlineData("admissionrule, ETCDBACKUP", "AdmissionRule,EtcdBackup,EtcdSnapshot,RuleException")]
    [InlineData("Host", "Host,HostTask,NodeClaim")]
    [InlineData("NodePool", "Host,HostTask,NodeClaim,NodePool")]
    [InlineData("CertRotation,NodeUpgrade", "CertRotation,Host,HostTask,NodeClaim,NodeUpgrade")]
    public void Kind_comes_with_those_that_it_cannot_do_without(string names, string selected)
    {
        var kinds = KindSelection.Parse(names);

        Assert.Equal(selected, kinds.ToString());
        Assert.Equal(selected, KindSelection.Parse(selected).ToString());
        Assert.False(kinds.IsAll);
    }

    [Theory, InlineData("EtcdBackup,Backup", "Backup"), InlineData("", ""), InlineData("EtcdBackup,", "")]
    public void Unknown_kind_is_refused_with_a_list_of_the_known_ones(string names, string unknown)
    {
        var refusal = Assert.Throws<FormatException>(() => KindSelection.Parse(names));

        Assert.Equal(
            $"there is no kind '{unknown}'; there are: AdmissionRule, CertRotation, EtcdBackup, EtcdSnapshot, Host, HostTask, NodeClaim, "
                + "NodePool, NodeUpgrade, RuleException",
            refusal.Message);
    }

    [Fact]
    public void All_has_every_kind_that_has_a_definition()
    {
        Assert.Equal(
            CrdManifests.All.Select(definition => definition.Name),
            KindSelection.All.Types.Select(type => $"{type.Plural}.{type.Group}").Order(StringComparer.Ordinal));
        Assert.True(KindSelection.Parse(KindSelection.All.ToString()).IsAll);
    }
}
