using Daytwo.Storage;

namespace Daytwo.Unit.Tests.Storage;

public sealed class RetentionLockTests
{
    [Theory]
    [InlineData("2027-01-31T00:00:00Z", "locked until 2027-01-31 00:00:00Z")]
    [InlineData("9999-12-31T23:59:59Z", "locked until its legal hold is lifted")]
    public void Lock_is_described_with_its_end(string until, string text) =>
        Assert.Equal(text, LockText.Of(DateTimeOffset.Parse(until, System.Globalization.CultureInfo.InvariantCulture)));
}
