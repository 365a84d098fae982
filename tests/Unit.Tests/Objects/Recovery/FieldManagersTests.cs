using System.Text.Json.Nodes;
using Daytwo.Objects.Recovery;
using static Daytwo.Unit.Tests.Objects.Recovery.Given;

namespace Daytwo.Unit.Tests.Objects.Recovery;

public sealed class FieldManagersTests
{
    private const string Old = """'k:{"uid":"old"}': {}""", New = """'k:{"uid":"new"}': {}""", Gone = """'k:{"uid":"gone"}': {}""";
    private const string Owners = "{'f:metadata': {'f:ownerReferences': {";

    [Theory]
    [InlineData("[{manager: helm, operation: Update}]", "helm")]
    [InlineData("[{manager: helm, operation: Apply}]", null)]
    [InlineData("[{manager: helm, operation: Update, subresource: status}]", null)]
    [InlineData("[{operation: Update}]", null)]
    [InlineData("[{manager: helm, operation: Update}, {manager: kubectl, operation: Update}]", null)]
    [InlineData("[]", null)]
    public void Only_a_single_updater_of_the_object_itself_can_create_it(string entries, string? expected) =>
        Assert.Equal(expected, FieldManagers.Only(Managed(entries)));

    [Theory]
    [InlineData("[]", "[{manager: daytwo-recover, operation: Update, apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {}}]")]
    [InlineData("[{manager: helm}]", "null")]
    public void Replacement_brings_a_manager_only_where_the_object_has_none(string entries, string expected)
    {
        var replacement = Saved("Secret a");

        FieldManagers.StartTracking(replacement, Managed(entries));

        AssertJson(expected, At(replacement, "metadata.managedFields"));
    }

    [Theory]
    [InlineData("{'f:data': {}}", "{'f:data': {}}")]
    [InlineData(Owners + Old + "}}}", Owners + New + "}}}")]
    [InlineData(Owners + "'.': {}}}}", Owners + "'.': {}}}}")]
    [InlineData(Owners + "'.': {}, " + Old + ", " + Gone + "}}}", Owners + "'.': {}, " + New + "}}}")]
    [InlineData(Owners + Gone + "}, 'f:labels': {}}}", "{'f:metadata': {'f:labels': {}}}")]
    [InlineData(Owners + "'.': {}, " + Gone + "}}, 'f:data': {}}", "{'f:data': {}}")]
    public void Fields_name_owners_by_their_new_uids_and_none_that_is_gone(string fields, string expected) =>
        AssertJson($"[{{manager: helm, fieldsV1: {expected}}}]", Renewed($"[{{manager: helm, fieldsV1: {fields}}}]"));

    [Theory]
    [InlineData("[]", "[{}]")]
    [InlineData("[{manager: daytwo-recover}]", "[{}]")]
    [InlineData("[{manager: linker, fieldsV1: " + Owners + Gone + "}}}}]", "[{}]")]
    [InlineData("[{manager: daytwo-recover}, {manager: helm}, {manager: idle, fieldsV1: {}}]", "[{manager: helm}]")]
    public void Recovery_and_managers_of_nothing_are_forgotten(string entries, string expected) => AssertJson(expected, Renewed(entries));

    private static JsonObject Managed(string entries) =>
        Saved($"Secret a | metadata: {{ownerReferences: [{{uid: old}}, {{uid: gone}}], managedFields: {entries}}}");

    private static JsonArray Renewed(string entries) =>
        FieldManagers.Renewed(Managed(entries), new Dictionary<string, string> { ["old"] = "new" });
}
