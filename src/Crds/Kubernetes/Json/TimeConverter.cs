using System.Globalization;
using System.Text.Json;
using System.Text.Json.Serialization;

namespace Daytwo.Kubernetes.Json;

/// <summary>Times as <c>metav1.Time</c>: RFC 3339 in UTC, to the second.</summary>
/// <remarks>
/// In custom resources the API accepts times that .NET cannot read: in lower case, in the year 0, or with an offset of 99 hours. They are
/// read as closely as possible, because one such object would otherwise break every list and watch of its kind.
/// </remarks>
public sealed class TimeConverter : JsonConverter<DateTimeOffset>
{
    public override DateTimeOffset Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
        reader.TryGetDateTimeOffset(out var date) ? date : Closest(reader.GetString()!);

    public override void Write(Utf8JsonWriter writer, DateTimeOffset value, JsonSerializerOptions options) =>
        writer.WriteStringValue(Format(value));

    internal static string Format(DateTimeOffset value) => value.UtcDateTime.ToString("yyyy-MM-ddTHH:mm:ssZ", CultureInfo.InvariantCulture);

    /// <exception cref="JsonException">The text does not begin with a day, so the API would refuse it, too.</exception>
    internal static DateTimeOffset Closest(string text)
    {
        var upper = text.ToUpperInvariant();
        if (upper.StartsWith("0000-", StringComparison.Ordinal))
        {
            return DateTimeOffset.MinValue;
        }

        if (TryRead(upper, "yyyy-MM-dd'T'HH:mm:ss.FFFFFFFK", out var time) || TryRead(upper.Split('T')[0], "yyyy-MM-dd", out time))
        {
            return time;
        }

        // Without a message, the serializer names the field.
        throw new JsonException();

        static bool TryRead(string part, string format, out DateTimeOffset time) =>
            DateTimeOffset.TryParseExact(part, format, CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal, out time);
    }
}

/// <summary>Times as <c>metav1.MicroTime</c>: RFC 3339 in UTC, to the microsecond. The API refuses other precisions there.</summary>
public sealed class MicroTimeConverter : JsonConverter<DateTimeOffset>
{
    public override DateTimeOffset Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
        reader.TryGetDateTimeOffset(out var date) ? date : TimeConverter.Closest(reader.GetString()!);

    public override void Write(Utf8JsonWriter writer, DateTimeOffset value, JsonSerializerOptions options) =>
        writer.WriteStringValue(value.UtcDateTime.ToString("yyyy-MM-ddTHH:mm:ss.ffffffZ", CultureInfo.InvariantCulture));
}
