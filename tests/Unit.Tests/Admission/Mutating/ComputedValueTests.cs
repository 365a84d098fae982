using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Daytwo.Admission.Mutating;
using static Daytwo.Unit.Tests.Admission.Mutating.InlineMutation;

namespace Daytwo.Unit.Tests.Admission.Mutating;

/// <summary>What an expression computed becomes JSON or a patch, or is refused.</summary>
public sealed class ComputedValueTests
{
    [Theory]
    [InlineData("null", "null")]
    [InlineData("-9223372036854775807", "-9223372036854775807")]
    [InlineData("18446744073709551615u", "18446744073709551615")]
    [InlineData("optional.of(9223372036854775807)", "9223372036854775807")]
    [InlineData("b'abc'", "\"YWJj\"")]
    [InlineData("duration('90s')", "\"90s\"")]
    [InlineData("timestamp('2026-01-02T03:04:05Z')", "\"2026-01-02T03:04:05Z\"")]
    [InlineData("{'a': [dyn(0.5), dyn(false), dyn('x'), dyn(null)], 'b': []}", """{"a": [0.5, false, "x", null], "b": []}""")]
    [InlineData("{ip('10.0.0.1'): 1}", """{"10.0.0.1": 1}"""), InlineData("{optional.of('k'): 1}", """{"k": 1}""")]
    [InlineData("[optional.none()] + [optional.of(1)]", "[null, 1]"), InlineData("[type(1)] + [type(2)]", """["int", "int"]""")]
    public void Value_becomes_JSON_without_loss(string expression, string json)
    {
        Assert.True(JsonConversion.TryConvert(Computed(expression), out var node));
        PolicyCase.Same(JsonNode.Parse(json), node);
    }

    [Theory]
    [InlineData("optional.none()")]
    [InlineData("[0.0 / 0.0]")]
    [InlineData("{1: 2}")]
    [InlineData("type(1)")]
    public void Value_that_JSON_cannot_hold_is_refused(string expression)
    {
        Assert.False(JsonConversion.TryConvert(Computed(expression), out var node));
        Assert.Null(node);
    }

    [Theory]
    [InlineData("", "")]
    [InlineData("JSONPatch{op: 'remove', path: '/a'}", "{op: remove, path: /a}")]
    [InlineData("JSONPatch{op: 'remove', path: '/a', from: ''}", "{op: remove, path: /a}")]
    [InlineData("JSONPatch{op: 'move', path: '/a', from: '/'}", "{op: move, path: /a, from: /}")]
    [InlineData("JSONPatch{op: 'add', path: '/a', value: null}", "{op: add, path: /a, value: null}")]
    [InlineData("JSONPatch{op: 'add', path: '/a', value: Object.a{b: Object.a.b{}}}", "{op: add, path: /a, value: {b: {}}}")]
    [InlineData("JSONPatch{op: 'test', value: 1}, JSONPatch{path: '/b'}", "{op: test, path: '', value: 1}, {op: '', path: /b}")]
    public void Operations_have_the_members_that_were_given(string operations, string json)
    {
        var patch = PatchReader.Read(Computed($"[{operations}]"), out var error);

        Assert.Null(error);
        PolicyCase.Same(Json($"patch: [{json}]")["patch"], patch);
    }

    [Theory]
    [InlineData("JSONPatch{op: 'remove', path: '/a'}", "array")]
    [InlineData("[{'op': 'remove', 'path': '/a'}]", "of JSONPatch")]
    [InlineData("[dyn(JSONPatch{op: 'remove', path: '/a'}), dyn(Object{})]", "of JSONPatch")]
    [InlineData("[JSONPatch{op: 'add', path: '/a', value: Object.a{b: Object.wrong{}}}]", "Object.wrong")]
    [InlineData("[JSONPatch{op: 'add', path: '/a', value: {1: 2}}, JSONPatch{op: 'remove', path: '/a'}]", "marshal")]
    public void One_wrong_operation_refuses_the_patch(string expression, string cause)
    {
        Assert.Null(PatchReader.Read(Computed(expression), out var error));
        Assert.Contains(cause, error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("1", "")]
    [InlineData("{'a': Object.any{}}", "")]
    [InlineData("Object{a: [Object.a{b: Object.a.b{}}, Object.a{}]}", "")]
    [InlineData("Object{a: {'key': Object.a{b: Object.a.b{}}}}", "")]
    [InlineData("Object{a: {'key': Object.a.key{}}}", "Object.a.key Object.a")]
    [InlineData("Object{a: [dyn(Object.a{}), dyn(Object.x{})]}", "Object.x Object.a")]
    [InlineData("Object{a: Object.x{}, b: Object.b{c: Object.y{}}}", "Object.x Object.a Object.y Object.b.c")]
    public void Initializer_is_named_after_its_field_and_not_after_keys_or_indexes(string expression, string foundAndExpected)
    {
        var error = ObjectInitializers.Check(Computed(expression));

        Assert.Equal(foundAndExpected == "", error is null);
        Assert.Equal(foundAndExpected, string.Join(' ', Regex.Matches(error ?? "", @"Object\.[\w.]+").Select(name => name.Value)));
    }
}
