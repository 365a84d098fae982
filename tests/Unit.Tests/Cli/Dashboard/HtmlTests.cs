using Daytwo.Display;

namespace Daytwo.Unit.Tests.Cli.Dashboard;

public sealed class HtmlTests
{
    [Fact]
    public void Values_stay_text_wherever_they_stand()
    {
        const string hostile = "\"><script>alert('x')</script>&";

        Assert.Equal(
            "<b title=\"&quot;&gt;&lt;script&gt;alert(&#39;x&#39;)&lt;/script&gt;&amp;\">&quot;&gt;&lt;script&gt;alert(&#39;x&#39;)&lt;/script&gt;&amp;</b>",
            Html.Of($"<b title=\"{hostile}\">{hostile}</b>"));
    }

    [Fact]
    public void Part_that_was_written_before_is_not_encoded_again() =>
        Assert.Equal("<p><i>a &amp; b</i></p>", Html.Of($"<p>{new Html().Add($"<i>{"a & b"}</i>")}</p>"));
}
