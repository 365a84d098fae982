using System.Text;
using Daytwo.Cel.Json;

namespace Daytwo.Unit.Tests.Cel;

/// <summary>Texts with as many values as fit into a review.</summary>
public sealed class LargeJsonTests
{
    private const int ValueBytes = 16;

    [Theory]
    [InlineData("0", 1)]
    [InlineData("{}", 1)]
    [InlineData("[0,0,0]", 4)]
    [InlineData("""{"a":[1]}""", 4)]
    public void Each_value_is_held_twice_at_most(string element, int values)
    {
        var count = (3 << 20) / (element.Length + 1);
        var text = Encoding.ASCII.GetBytes($$"""{"list":[{{string.Join(',', Enumerable.Repeat(element, count))}}],"last":[7]}""");
        var before = GC.GetAllocatedBytesForCurrentThread();

        var read = JsonInput.Read(text);

        // The rest is for the first guess at the size, and the arrays of the pool.
        Assert.InRange(GC.GetAllocatedBytesForCurrentThread() - before, 0, (2L * ValueBytes * values * count) + (8 << 20));
        Assert.Equal((count, 7), (read.ValueAt(0).Count, read.ValueAt(1)[0].AsInt));
    }
}
