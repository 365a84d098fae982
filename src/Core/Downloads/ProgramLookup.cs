namespace Daytwo.Downloads;

/// <summary>The result of looking for a program.</summary>
/// <param name="Found">Null when no copy will do.</param>
/// <param name="PassedOver">A sentence for each copy that is damaged or has the wrong version.</param>
public sealed record ProgramLookup(FoundProgram? Found, IReadOnlyList<string> PassedOver)
{
    /// <summary>Takes the first copy that is whole, and that there is no objection to.</summary>
    public static ProgramLookup First(IEnumerable<FoundProgram> copies, Func<FoundProgram, string?> objection)
    {
        var passedOver = new List<string>();
        foreach (var copy in copies)
        {
            if ((ProgramDamage.Of(copy) ?? objection(copy)) is not { } reason)
            {
                return new ProgramLookup(copy, passedOver);
            }

            passedOver.Add(reason);
        }

        return new ProgramLookup(null, passedOver);
    }

    /// <summary>Takes the first copy on a <c>PATH</c> that is new enough.</summary>
    /// <param name="oldest">Null when any version will do.</param>
    /// <param name="ask">Returns the version of a copy; null when it tells none.</param>
    public static ProgramLookup OnPath(string name, string? path, Version? oldest, Func<FoundProgram, Version?> ask)
    {
        var copies = (path ?? "").Split(':').Where(Path.IsPathFullyQualified).Distinct()
            .Select(folder => new FoundProgram(name, Path.Combine(folder, name), ProgramOrigin.Installed))
            .Where(copy => File.Exists(copy.Path));
        return First(copies, copy => oldest is null ? null : Objection(copy, ask(copy), oldest));
    }

    /// <summary>Looks in another place if this one had no copy that will do.</summary>
    public ProgramLookup Or(Func<ProgramLookup> lookElsewhere)
    {
        if (Found is not null)
        {
            return this;
        }

        var other = lookElsewhere();
        return other with { PassedOver = [.. PassedOver, .. other.PassedOver] };
    }

    /// <returns>Null when the copy is new enough.</returns>
    public static string? Objection(FoundProgram copy, Version? version, Version oldest)
    {
        if (version is null)
        {
            return $"{copy.Path} does not tell its version, and {oldest} or later is needed";
        }

        return version < oldest ? $"{copy.Path} is {version}, and {oldest} or later is needed" : null;
    }
}
