using System.Net;
using Daytwo.Aws;

namespace Daytwo.Unit.Tests.Storage.S3;

public sealed class ProxyRulesTests
{
    [Theory]
    [InlineData("10.0.0.0/8", "https://10.1.2.3:9000", true)]
    [InlineData("10.0.0.0/8", "https://11.1.2.3:9000", false)]
    [InlineData("10.9.9.9/8", "https://10.1.2.3:9000", true)]
    [InlineData("fd00::/8", "https://[fd00::1]:9000", true)]
    [InlineData("192.168.1.5", "https://192.168.1.5", true)]
    [InlineData("example.com", "https://s3.example.com", true)]
    [InlineData("example.com", "https://example.com", true)]
    [InlineData("example.com", "https://myexample.com", false)]
    [InlineData(".example.com", "https://a.b.EXAMPLE.com", true)]
    [InlineData("*.example.com", "https://s3.example.com", true)]
    [InlineData("s3.lan:9000", "https://s3.lan:9000", true)]
    [InlineData("s3.lan:9000", "https://s3.lan", false)]
    [InlineData("[::1]:9000", "http://[::1]:9000", true)]
    [InlineData("::1", "http://[::1]:9000", true)]
    [InlineData("other.lan, s3.lan", "https://s3.lan", true)]
    [InlineData("*", "https://s3.lan", true)]
    [InlineData("", "https://s3.lan", false)]
    [InlineData(null, "https://s3.lan", false)]
    public void Server_is_reached_directly_when_an_entry_covers_it(string? entries, string url, bool directly)
    {
        var proxy = new ProxyRules(new WebProxy("http://proxy.lan:3128"), entries);
        Assert.Equal(directly, proxy.IsBypassed(new Uri(url)));
        Assert.Equal(directly ? null : new Uri("http://proxy.lan:3128"), proxy.GetProxy(new Uri(url)));
    }
}
