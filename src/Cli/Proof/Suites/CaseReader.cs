using System.Text.Json.Nodes;
using Daytwo.Admission.Requests;
using Daytwo.ApiModel.Offline;
using Daytwo.Cel.Json;
using Daytwo.Cli.Proof.Files;
using Daytwo.Cli.Proof.Judging;
using Daytwo.Kubernetes.Naming;

namespace Daytwo.Cli.Proof.Suites;

/// <summary>Reads a case of a suite; what is left out follows from the object.</summary>
internal static class CaseReader
{
    private static readonly string[] Known =
    [
        "name", "rule", "object", "oldObject", "operation", "resource", "subresource", "user", "groups", "namespace", "params", "expect",
        "message", "result",
    ];

    private static readonly string[] Objects = ["object", "oldObject", "result"];

    /// <param name="rules">The rules under test.</param>
    /// <param name="where">File and number, for messages.</param>
    /// <exception cref="ProofException">A member is unknown, missing or of a wrong kind.</exception>
    public static SuiteCase Read(JsonNode? node, RuleSet rules, OfflineApi api, string where)
    {
        if (node is not JsonObject json)
        {
            throw new ProofException($"{where}: a case is a map with object and expect");
        }

        if (json.Select(member => member.Key).FirstOrDefault(name => !Known.Contains(name)) is { } unknown)
        {
            throw new ProofException(
                $"{where}: unknown field '{unknown}'{(NearestWord.To(unknown, Known) is { } near ? $"; did you mean {near}?" : $"; a case has {string.Join(", ", Known)}")}");
        }

        string[] unquoted =
        [
            .. from member in Objects
               where json[member] is JsonObject
               from warning in UnquotedLabels.Quote(json[member]!.AsObject())
               select $"{member}: {warning}",
        ];
        var (value, old) = (json["object"] as JsonObject, json["oldObject"] as JsonObject);
        var subject = value ?? old ?? throw new ProofException($"{where}: give object, oldObject or both");
        if (!Enum.TryParse<Expectation>(json.Text("expect"), ignoreCase: true, out var expect))
        {
            var given = json["expect"]?.ToString() is { Length: > 0 } text ? $"'{text}'" : "missing";
            throw new ProofException($"{where}: expect is {given}; write allow, deny or warn");
        }

        var ns = json["namespace"] is JsonObject labelled
            ? labelled.Text("name") ?? "default"
            : subject.Text("metadata", "namespace") ?? json.Text("namespace") ?? "default";
        var maps = (json["params"] as JsonArray ?? []).OfType<JsonObject>().ToList();
        var resource = CaseResource.Of(json, subject, api, rules.Rules, where);
        var (newer, older) = (value is null ? null : resource.Read(api, value, ns), old is null ? null : resource.Read(api, old, ns));
        var result = json["result"] is JsonObject wanted ? resource.Read(api, wanted, ns) : null;
        return new SuiteCase(
            json.Text("name") ?? where,
            json.Text("rule"),
            expect,
            json.Text("message"),
            result?.Json,
            Request(json, resource, newer?.Json, older?.Json, subject, ns, where),
            newer?.Json,
            new GivenCluster([GuessedResource.Namespace(ns, json.At("namespace", "labels") as JsonObject)], maps))
        {
            Type = resource.Type,
            Refusals =
            [
                .. Refusals("object", newer, resource, api),
                .. Refusals("oldObject", older, resource, api),
                .. Refusals("result", result, resource, api),
            ],
            Warnings = [.. unquoted, .. Unknown("object", newer), .. Unknown("oldObject", older), .. Unknown("result", result)],
            Complete = changed => resource.Read(api, changed, ns),
        };
    }

    /// <summary>Cases may leave out what they are not about, also required fields.</summary>
    private static IEnumerable<string> Refusals(string member, ObjectReading? read, CaseResource resource, OfflineApi api) =>
        read is null
            ? []
            : (read.Refusals.Count > 0 || resource.Subresource.Length > 0 ? read.Refusals : api.Check(read, isPartial: true)).Select(
                refusal => $"{member}: an API would reject it: {refusal}");

    private static IEnumerable<string> Unknown(string member, ObjectReading? read) =>
        (read?.Unknown ?? []).Select(field => $"{member}: evaluated without {field}");

    private static AdmissionRequest Request(
        JsonObject json, CaseResource resource, JsonObject? value, JsonObject? old, JsonObject subject, string ns, string where)
    {
        var type = resource.Type;
        var (group, version) = subject.Text("apiVersion")!.Split('/') is [var g, var v] ? (g, v) : ("", subject.Text("apiVersion")!);
        var operation = json.Text("operation") is { } named
            ? OperationNames.Parse(named)
                ?? throw new ProofException($"{where}: operation is '{named}'; write CREATE, UPDATE, DELETE or CONNECT")
            : resource.Operation(value, old);
        return new AdmissionRequest
        {
            Kind = new(group, version, subject.Text("kind")!),
            Resource = new(type.Group, type.Version, type.Plural),
            Subresource = resource.Subresource,
            Name = subject.Text("metadata", "name") ?? "",
            Namespace =
                type is { Group: "", Plural: "namespaces" } ? subject.Text("metadata", "name") ?? ""
                : type.Namespaced ? ns
                : "",
            Operation = operation,
            User = new(json.Text("user") ?? "test")
            {
                // The API adds this group to everybody who has logged in.
                Groups = [.. (json["groups"] as JsonArray ?? []).Select(item => item?.ToString() ?? "").Append("system:authenticated").Distinct()],
            },
            Object = JsonInput.Read(value),
            OldObject = JsonInput.Read(old),
        };
    }
}
