namespace Daytwo.Soak.Tests;

public sealed class ArgumentsTests
{
    [Theory]
    [InlineData("", "77 60")]
    [InlineData("5", "5 60")]
    [InlineData("5 20 3 4", "5 20 3 4")]
    public void Words_repeat_the_run(string given, string repeating) =>
        Assert.Equal(repeating.Split(' '), Arguments.Parse(given.Split(' ', StringSplitOptions.RemoveEmptyEntries), newSeed: 77).Words);

    [Theory]
    [InlineData("lab", "SEED is 'lab'; give a number from 0 to")]
    [InlineData("5 0", "MINUTES is '0'; give a number from 1 to 1440")]
    [InlineData("5 20 999", "STEP is '999'; give a number from 1 to")]
    public void Wrong_word_is_named(string given, string message) =>
        Assert.StartsWith(message, Assert.Throws<FormatException>(() => Arguments.Parse(given.Split(' '), newSeed: 77)).Message);
}
