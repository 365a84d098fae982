using static Daytwo.Unit.Tests.Admission.InlineCase;

namespace Daytwo.Unit.Tests.Admission.Validating;

public sealed class VariablesTests
{
    [Theory]
    [InlineData("[]", 1)]
    [InlineData("[{name: v, expression: '1'}]", 0)]
    public void Variables_are_declared_only_in_a_policy_that_has_some(string variables, int problems) =>
        Assert.Equal(problems, Policy($"variables: {variables}, validations: [{{expression: 'variables == variables'}}]").Problems.Count);
}
