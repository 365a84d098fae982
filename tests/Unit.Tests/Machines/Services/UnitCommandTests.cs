using Daytwo.Agent.Machines.Units;

namespace Daytwo.Unit.Tests.Machines.Services;

public sealed class UnitCommandTests
{
    [Theory]
    [InlineData("/usr/bin/etcd --name=a", "/usr/bin/etcd --name=a")]
    [InlineData("/usr/bin/etcd --data-dir=/var/lib/${FOLDER} --name=${NAME}", "/usr/bin/etcd --data-dir=/var/lib/etcd --name=m 1")]
    [InlineData("/usr/bin/etcd --data-dir=${ETCD_FOLDER} $OPTIONS", "/usr/bin/etcd --data-dir=/srv/etcd --name=b --debug")]
    [InlineData("/usr/bin/etcd $NOTHING --name=$$a${NOTHING}", "/usr/bin/etcd --name=$a")]
    [InlineData("/bin/bash -c \"GOMAXPROCS=2 exec /usr/bin/etcd --data-dir=\\\"${ETCD_FOLDER}\\\"\"", "/usr/bin/etcd --data-dir=/srv/etcd")]
    public void Variables_have_their_values(string words, string expected)
    {
        var shown =
            $$"""
            ExecStart={ path=/usr/bin/etcd ; argv[]={{words.Replace("\\\"", "\"", StringComparison.Ordinal)}} ; ignore_errors=no ; start_time=[n/a] }
            Environment=FOLDER=etcd "NAME=m 1" ETCD_FOLDER=/var/lib/other
            EnvironmentFiles=/etc/default/etcd (ignore_errors=yes)
            EnvironmentFiles=/etc/missing (ignore_errors=yes)
            """;
        const string file = "# where the data is\nETCD_FOLDER=\"/srv/etcd\"\nOPTIONS='--name=b --debug'\n";

        Assert.Equal(expected, string.Join(' ', UnitCommand.Read(shown, path => path == "/etc/default/etcd" ? file : null).Words));
    }

    [Fact]
    public void Unit_that_does_not_exist_has_no_command() => Assert.Empty(UnitCommand.Read("ExecStart=\nUser=\n", _ => null).Words);
}
