using System.Text.Json;
using System.Text.Json.Serialization;
using Daytwo.Crds;

namespace Daytwo.Entities;

/// <summary>
/// Hands a spec or a status to <see cref="CrdsJson"/>. KubernetesClient would write five minutes as <c>PT5M</c>, which the API refuses.
/// </summary>
/// <remarks>It is not generic, because an attribute cannot name a type parameter.</remarks>
internal sealed class CrdsJsonConverter : JsonConverter<object>
{
    public override bool CanConvert(Type typeToConvert) => CrdsJson.Default.GetTypeInfo(typeToConvert) is not null;

    public override object? Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
        JsonSerializer.Deserialize(ref reader, typeToConvert, CrdsJson.Default);

    public override void Write(Utf8JsonWriter writer, object value, JsonSerializerOptions options) =>
        JsonSerializer.Serialize(writer, value, value.GetType(), CrdsJson.Default);
}
