namespace Daytwo.Unit.Tests.SecondOpinion;

internal static class Choices
{
    public static T OneOf<T>(this Random random, params T[] values) => values[random.Next(values.Length)];

    public static bool OneIn(this Random random, int cases) => random.Next(cases) == 0;

    public static List<T> UpTo<T>(this Random random, int count, Func<T> make) =>
        [.. Enumerable.Range(0, random.Next(count + 1)).Select(_ => make())];
}
