using System.Diagnostics.CodeAnalysis;

namespace Daytwo.ApiModel.Faults;

/// <summary>A value, or the refusal that came instead.</summary>
public readonly struct Answer<T>
{
    private readonly T? _value;
    private readonly Fault? _fault;

    private Answer(T? value, Fault? fault) => (_value, _fault) = (value, fault);

    /// <summary>True with the refusal when there is no value.</summary>
    public bool Refused([NotNullWhen(false)] out T? value, [NotNullWhen(true)] out Fault? fault)
    {
        value = _value;
        fault = _fault;
        return fault is not null;
    }

    public static implicit operator Answer<T>(T value) => new(value, null);

    public static implicit operator Answer<T>(Fault fault) => new(default, fault);
}
