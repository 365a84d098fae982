using Daytwo.Operator.Receivers;
using Daytwo.Tests.Support.Receiving;

namespace Daytwo.Unit.Tests.Operator.Receivers;

/// <summary>Where calls go. No test here could reach the addresses that it names: see <see cref="Call"/>.</summary>
public sealed class ReceiverAddressTests
{
    private const string Proxy = "http://192.0.2.8:3128";

    [Theory]
    [InlineData("http://169.254.169.254/latest")]
    [InlineData("https://169.254.169.254:8443/")]
    [InlineData("http://2852039166/")]
    [InlineData("http://0xa9.0xfe.0xa9.0xfe/")]
    [InlineData("http://hooks.example@169.254.169.254/")]
    [InlineData("http://[fe80::1]/")]
    [InlineData("http://[fe80::1%253]/")]
    [InlineData("http://[::ffff:169.254.169.254]/")]
    [InlineData("http://[fd00:ec2::254]/")]
    public async Task Link_local_url_is_refused_without_a_connection_also_through_a_proxy(string url)
    {
        foreach (var call in new[] { new Call(url), new Call(url) { Proxy = Proxy } })
        {
            Assert.Equal(ReceiverFailure.AddressRefused, await call.Post());
            Assert.Empty(call.Connections);
        }
    }

    [Theory]
    [InlineData("169.254.169.254", null)]
    [InlineData("192.0.2.1 169.254.169.254", null)]
    [InlineData("::ffff:169.254.169.254", null)]
    [InlineData("fd00:ec2::254", null)]
    [InlineData("169.254.169.254", Proxy)]
    [InlineData("192.0.2.1 fe80::1", Proxy)]
    public async Task Name_with_a_link_local_address_is_refused_without_a_connection(string addresses, string? proxy)
    {
        var call = new Call("https://hooks.example/a") { Names = { ["hooks.example"] = new([addresses]) }, Proxy = proxy };

        Assert.Equal(ReceiverFailure.AddressRefused, await call.Post());
        Assert.Empty(call.Connections);
    }

    [Theory]
    [InlineData("http://169.254.169.254:3128")]
    [InlineData("http://[fd00:ec2::254]:3128")]
    [InlineData("http://proxy.example:3128")]
    public async Task Link_local_proxy_is_refused_without_a_connection(string proxy)
    {
        var call = new Call("https://192.0.2.1/a") { Names = { ["proxy.example"] = new(["169.254.1.1"]) }, Proxy = proxy };

        Assert.Equal(ReceiverFailure.AddressRefused, await call.Post());
        Assert.Empty(call.Connections);
    }

    [Theory]
    [InlineData(null)]
    [InlineData(Proxy)]
    public async Task Name_that_cannot_be_checked_is_not_called(string? proxy)
    {
        var call = new Call("https://unknown.example/a") { Proxy = proxy };

        Assert.Equal(ReceiverFailure.NameUnresolved, await call.Post());
        Assert.Empty(call.Connections);
    }

    [Fact]
    public async Task Url_from_a_file_that_Windows_has_saved_is_understood() =>
        Assert.Equal(ReceiverFailure.NameUnresolved, await new Call("\uFEFFhttps://unknown.example/a\r\n").Post());

    [Fact]
    public async Task Connection_goes_to_the_address_that_was_checked_when_the_name_changes_meanwhile()
    {
        await using var receiver = new LoopbackReceiver();
        var call = new Call("http://hooks.example/a")
        {
            Names = { ["hooks.example"] = new(["192.0.2.1", "169.254.169.254"]) },
            Server = receiver.Port,
        };

        Assert.Null(await call.Post());

        Assert.Equal(["192.0.2.1:80"], call.Connections);
        Assert.Contains("Host: hooks.example", Assert.Single(receiver.Requests).Headers);
    }

    [Fact]
    public async Task Allowed_name_is_called_through_the_proxy()
    {
        await using var proxy = new LoopbackReceiver();
        var call = new Call("http://hooks.example/a")
        {
            Names = { ["hooks.example"] = new(["192.0.2.1"]) },
            Proxy = Proxy,
            Server = proxy.Port,
        };

        Assert.Null(await call.Post());

        Assert.Equal(["192.0.2.8:3128"], call.Connections);
        Assert.Equal("POST http://hooks.example/a HTTP/1.1", Assert.Single(proxy.Requests).Line);
    }

    [Theory]
    [InlineData(301)]
    [InlineData(302)]
    [InlineData(307)]
    [InlineData(308)]
    public async Task Redirect_is_not_followed(int status)
    {
        await using var receiver = new LoopbackReceiver();
        receiver.Answer = LoopbackReceiver.Http(status, "", $"Location: {receiver.Url}/elsewhere\r\n");

        Assert.Equal(ReceiverFailure.Redirected, await new Call(receiver.Url) { Server = receiver.Port }.Post());
        Assert.Single(receiver.Requests);
    }
}
