using Daytwo.Cli.Objects;

namespace Daytwo.Unit.Tests.Cli.Objects;

public sealed class FieldTextTests
{
    private const string Image = "registry.eu-central.example.com/platform-team/storefront/web-frontend";

    [Theory]
    [InlineData("green", "red", "f: green → red")]
    [InlineData(Image + ":1.41.0", Image + ":1.42.0", "f: …ont/web-frontend:1.41.0 → …ont/web-frontend:1.42.0")]
    [InlineData("a\nb = 1\nc\nd = 1\n", "a\nb = 2\nc\nd = 2\n", "f:|  - b = 1|  + b = 2|  - d = 1|  + d = 2")]
    [InlineData("a\nc\n", "a\nb\u001b\nc\n", @"f:|  + b\x1b")]
    public void Part_that_differs_is_shown(string before, string after, string expected) =>
        Assert.Equal(expected, string.Join('|', FieldText.Of("f", before, after)));

    [Fact]
    public void Number_is_told_from_its_text() => Assert.Equal(["f: 80 → \"80\""], FieldText.Of("f", 80, "80"));
}
