namespace Daytwo.Unit.Tests.Structure;

internal static class Findings
{
    /// <summary>Prints every finding in full, which <c>Assert.Empty</c> does not.</summary>
    public static void AssertNone<T>(string heading, IEnumerable<T> findings)
    {
        var text = string.Join('\n', findings);
        Assert.True(text.Length == 0, $"{heading}:\n{text}");
    }
}
