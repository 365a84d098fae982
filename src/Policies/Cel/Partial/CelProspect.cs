namespace Daytwo.Cel.Partial;

/// <summary>What a condition gives for all the inputs that agree with what is known.</summary>
internal enum CelProspect
{
    /// <summary>It depends on the input in a way that cannot be followed.</summary>
    Unclear,

    /// <summary>True, whatever the rest of the input is.</summary>
    True,

    /// <summary>False, whatever the rest of the input is.</summary>
    False,

    /// <summary>An error, whatever the rest of the input is.</summary>
    Fails,

    /// <summary>Not true for some inputs.</summary>
    Varies,
}
