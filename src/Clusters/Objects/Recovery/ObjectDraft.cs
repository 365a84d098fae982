using System.Text.Json.Nodes;
using Daytwo.Objects.Comparison;

namespace Daytwo.Objects.Recovery;

/// <summary>An object on its way from the snapshot to the API, and what the plan says about it.</summary>
internal sealed class ObjectDraft(JsonObject former)
{
    private readonly List<string> _notes = [];
    private readonly List<Announcement> _announced = [];

    /// <summary>As it was saved. It stays unchanged.</summary>
    public JsonObject Former { get; } = former;

    /// <summary>What will be sent.</summary>
    public JsonObject Body { get; } = (JsonObject)former.DeepClone();

    public JsonObject? Metadata => Body.Map("metadata");

    public JsonObject? Spec => Body.Map("spec");

    public IReadOnlyList<string> Notes => _notes;

    public IReadOnlyList<Announcement> Announced => _announced;

    /// <inheritdoc cref="RecoveryStep.HasLostVolume"/>
    public bool HasLostVolume { get; set; }

    /// <summary>Adds a note to the plan.</summary>
    /// <param name="fields">What will differ for this reason. Any other difference makes the recovery fail.</param>
    public void Say(string note, params IEnumerable<string> fields)
    {
        if (!_notes.Contains(note))
        {
            _notes.Add(note);
        }

        _announced.AddRange(fields.Select(field => new Announcement(field, note)));
    }
}

/// <summary>A difference that the plan has told of.</summary>
/// <param name="Field">With all that is below it. <c>[*]</c> stands for any entry of a list, and the empty text for all fields.</param>
internal sealed record Announcement(string Field, string Reason)
{
    public bool Covers(FieldChange change) => Field.Length == 0 || FieldPath.IsBelow(change.Path, Field);
}
