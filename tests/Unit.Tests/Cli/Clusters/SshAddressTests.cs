using Daytwo.Cli.Clusters;

namespace Daytwo.Unit.Tests.Cli.Clusters;

public sealed class SshAddressTests
{
    [Theory]
    [InlineData("10.0.0.5", null, "10.0.0.5", null)]
    [InlineData("admin@my_alias", "admin", "my_alias", null)]
    [InlineData("admin@c0.example.com:2222", "admin", "c0.example.com", 2222)]
    public void User_and_port_may_be_left_out(string text, string? user, string host, int? port)
    {
        var address = SshAddress.Parse(text);

        Assert.Equal(new SshAddress(user, host, port), address);
        Assert.Equal(text, address!.ToString());
    }

    [Theory]
    [InlineData("")]
    [InlineData("-oProxyCommand=x")]
    [InlineData("a b")]
    public void Other_texts_are_no_addresses(string text) => Assert.Null(SshAddress.Parse(text));
}
