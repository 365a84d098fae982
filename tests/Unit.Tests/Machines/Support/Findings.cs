using Daytwo.AgentApi;

namespace Daytwo.Unit.Tests.Machines.Support;

internal static class Findings
{
    /// <summary>Asserts that there is one finding for each name, in order, and no other.</summary>
    /// <param name="names">Separated by '|'; empty for no findings.</param>
    public static void Name(string names, IEnumerable<string?> findings)
    {
        var expected = names.Split('|', StringSplitOptions.RemoveEmptyEntries);
        Assert.Equal(expected, findings.OfType<string>().Select((finding, index) =>
            expected.ElementAtOrDefault(index) is { } name && finding.Contains(name, StringComparison.Ordinal) ? name : finding));
    }

    /// <summary>Asserts that work is refused with a name in its message; if the name is empty, that it is not.</summary>
    public static async Task Refusal(string name, Func<Task> work)
    {
        string? message = null;
        try
        {
            await work();
        }
        catch (HostException e)
        {
            message = e.Message;
        }

        Name(name, [message]);
    }
}
