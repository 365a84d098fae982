using System.Reflection;
using Daytwo.AgentApi.Tasks;
using Daytwo.Crds.Hosts;

namespace Daytwo.Unit.Tests.Crds.Hosts;

public sealed class TaskKindTests
{
    private static readonly string[] OfEveryKind =
        [nameof(HostTaskSpec.Holder), nameof(HostTaskSpec.Digests), nameof(HostTaskSpec.RestoreEpoch)];

    public static TheoryData<string> Fields() => [.. typeof(HostTaskSpec).GetProperties().Select(one => one.Name).Except(OfEveryKind)];

    [Theory, MemberData(nameof(Fields))]
    public void Each_kind_of_task_and_each_of_its_steps_has_a_row(string field)
    {
        var property = typeof(HostTaskSpec).GetProperty(field)!;
        var events = new List<TaskEvents>();
        foreach (var order in Orders(property))
        {
            var spec = new HostTaskSpec();
            property.SetValue(spec, order);

            var kind = TaskKind.Of(spec);

            Assert.True(kind is not null, $"TaskKind.Of has no row for {order}");
            Assert.NotEqual(kind.Events.Succeeded, kind.Events.Failed);
            events.Add(kind.Events);
        }

        // Equal events would become one.
        Assert.Equal(events.Distinct(), events);
    }

    [Fact]
    public void Task_of_a_later_release_has_no_row_and_can_still_be_followed()
    {
        Assert.Null(TaskKind.Of(new HostTaskSpec()));
        Assert.Equal("TaskFailed", TaskKind.OfAny(new HostTaskSpec()).Events.Failed);
    }

    private static IEnumerable<object> Orders(PropertyInfo field)
    {
        if (field.PropertyType == typeof(string))
        {
            yield return "v1.36.3";
            yield break;
        }

        var step = field.PropertyType.GetProperty("Step");
        foreach (var value in step is null ? [null] : Enum.GetValues(step.PropertyType).Cast<object?>())
        {
            var order = Activator.CreateInstance(field.PropertyType)!;
            step?.SetValue(order, value);
            yield return order;
        }
    }
}
