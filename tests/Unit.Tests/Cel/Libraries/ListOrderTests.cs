using System.Text;
using Daytwo.Cel;
using Daytwo.Cel.Admission;
using Daytwo.Cel.Json;
using Daytwo.Unit.Tests.Cel.Recorded;

namespace Daytwo.Unit.Tests.Cel.Libraries;

public sealed class ListOrderTests
{
    /// <summary>The apiserver's sort is not stable, and its order of equal keys is part of what an expression returns.</summary>
    [Fact]
    public void Elements_with_equal_keys_are_ordered_as_by_the_apiserver()
    {
        var environment = AdmissionEnvironment.Create();
        var sort = environment.Compile("object.split(',').sortBy(x, int(x) / 100).join(',')").Program!;

        RecordedCases.Agree(
            "Libraries/sorted.jsonl",
            cells =>
            {
                var list = JsonInput.Read(Encoding.UTF8.GetBytes(cells[0].GetRawText()));
                return sort.Evaluate(new CelActivation(environment).Set("object", list)).Value.AsString;
            });
    }
}
