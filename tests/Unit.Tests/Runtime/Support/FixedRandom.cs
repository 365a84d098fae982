using Daytwo.Runtime.Machines;

namespace Daytwo.Unit.Tests.Runtime.Support;

/// <summary>Always the same number.</summary>
internal sealed class FixedRandom(double value) : IRandom
{
    public double NextDouble() => value;
}
