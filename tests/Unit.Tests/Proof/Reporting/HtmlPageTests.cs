using System.Xml.Linq;
using Daytwo.Cli.Proof.Reporting;

namespace Daytwo.Unit.Tests.Proof.Reporting;

public sealed class HtmlPageTests
{
    [Fact]
    public void Text_from_a_cluster_stays_text_and_is_not_cut()
    {
        var version = "<script>&" + new string('x', 5000);
        var environment = new RunEnvironment("EPYC", 2, 23.5, "Linux", ".NET", version, ["etcd"]);

        var page = HtmlPage.Write(new ComparisonReport(DateTimeOffset.UnixEpoch, 2.4, environment, [], [], [], []));

        var body = XElement.Parse(page[page.IndexOf("<body>", StringComparison.Ordinal)..page.IndexOf("</html>", StringComparison.Ordinal)]);
        Assert.Equal(
            $"1970-01-01 00:00:00Z, 2 s; Kubernetes {version}; etcd; EPYC, 2 cores, 23.5 GiB; Linux; .NET", body.Elements("p").Last().Value);
    }
}
