using System.Text.Json;
using System.Text.Json.Nodes;
using Daytwo.ApiModel.CustomResources;
using Daytwo.ApiModel.Protobuf;

namespace Daytwo.ApiModel.Offline;

/// <summary>Reads objects as kube-apiserver keeps them in etcd: most built-in kinds as protobuf, the others as JSON.</summary>
public static class StoredFormat
{
    /// <summary>Says that what follows describes itself.</summary>
    private static ReadOnlySpan<byte> CborTag => [0xd9, 0xd9, 0xf7];

    /// <summary>
    /// The object in the version it is stored in, shaped as the API shows it. A version that is no longer served becomes v1.
    /// </summary>
    /// <exception cref="FormatException">The bytes are no object, or one of a kind that no known version of Kubernetes has.</exception>
    public static JsonObject Decode(ReadOnlySpan<byte> stored)
    {
        if (!stored.StartsWith(ProtobufBody.Magic))
        {
            return Json(stored);
        }

        if (ProtobufBody.Decode(stored) is not { } value)
        {
            var (apiVersion, kind) = ProtobufBody.TypeOf(stored);
            throw new FormatException($"objects of kind {kind} in {apiVersion} are not known here");
        }

        RetiredVersions.Upgrade(value);
        WireShape.Normalize(value, (string)value["apiVersion"]!, (string)value["kind"]!);
        return value;
    }

    private static JsonObject Json(ReadOnlySpan<byte> stored)
    {
        if (stored.StartsWith(CborTag))
        {
            throw new FormatException("it is stored as CBOR, which is an alpha feature of kube-apiserver (CBORServingAndStorage)");
        }

        try
        {
            var reader = new Utf8JsonReader(stored);
            var value = JsonNode.Parse(ref reader) as JsonObject ?? throw new FormatException("the value is not an object");
            if ((string?)value["apiVersion"] == StoredDefinition.Group + "/v1beta1")
            {
                StoredDefinition.Upgrade(value);
            }

            return value;
        }
        catch (JsonException e)
        {
            throw new FormatException("the value is neither protobuf nor JSON", e);
        }
    }
}
