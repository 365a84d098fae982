using Daytwo.Cel.Syntax;
using Daytwo.Cel.Values;

namespace Daytwo.Cel.Partial;

/// <summary>
/// Answers what expressions give while only a part of their input is known: what can be computed is, the rest is followed through
/// <c>&amp;&amp;</c>, <c>||</c>, <c>!</c>, <c>? :</c>, comparisons, loops and definitions. Not thread-safe.
/// </summary>
/// <param name="definitions">The name of a variable whose fields stand for expressions, such as
/// <c>variables</c>; the environment must not declare it.</param>
internal sealed class PartialEvaluation(CelEnvironment environment, PartialInput input, string definitions)
{
    private readonly CelEnvironment _environment = environment.With(new CelVariable(definitions, Types.CelType.Dyn));
    private readonly Dictionary<string, PartialExpression?> _defined = [];
    private readonly ComputedMap _values = new();

    internal PartialInput Input { get; } = input;

    /// <summary>Lets a field of the definitions stand for an expression, which may use those before it.</summary>
    public PartialEvaluation Define(string name, string expression)
    {
        var defined = Read(expression);
        _defined[name] = defined;
        if (defined?.Value() is { IsError: false } value)
        {
            _values.Set(CelValue.Of(name), value);
        }

        return this;
    }

    /// <summary>What a condition gives; <see cref="CelProspect.Unclear"/> when it does not compile.</summary>
    public CelProspect Prospect(string condition) => Read(condition)?.Prospect() ?? CelProspect.Unclear;

    /// <summary>The objects that an expression may make; none when it does not compile.</summary>
    public IReadOnlyList<CelMadeObject> MadeObjects(string expression) => Read(expression)?.MadeObjects() ?? [];

    /// <summary>Whether a path leads into a definition whose value is known.</summary>
    internal bool KnowsDefinition(IReadOnlyList<string> path) =>
        path.Count > 1 && path[0] == definitions && !_values.Find(0, CelValue.Of(path[1])).IsUnset;

    /// <summary>The definition that a path names, without anything below it.</summary>
    internal PartialExpression? DefinitionAt(IReadOnlyList<string>? path) =>
        path is [var root, var name] && root == definitions ? _defined.GetValueOrDefault(name) : null;

    /// <summary>The definition that a path leads into.</summary>
    internal PartialExpression? DefinitionAbove(IReadOnlyList<string> path) => path.Count > 1 ? DefinitionAt([path[0], path[1]]) : null;

    internal CelActivation Activation()
    {
        var activation = new CelActivation(_environment).Set(definitions, new CelValue(_values, 0));
        Input.CopyTo(activation);
        return activation;
    }

    private PartialExpression? Read(string expression) =>
        _environment.Compile(expression) is { Checked: { } tree }
            ? new PartialExpression(this, _environment, tree, new SourceText(expression))
            : null;
}
