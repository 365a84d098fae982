namespace Daytwo.Blockers;

/// <summary>Something that is in the way. Code reads <see cref="Reason"/> and <see cref="Subject"/>, and never the text.</summary>
/// <param name="Problem">What is the matter, without the subject.</param>
/// <param name="Remedy">What to do. It follows a colon, or a full stop if it begins with a capital letter.</param>
public sealed record Blocker(string Problem, string? Remedy = null)
{
    /// <summary>A name like those in conditions, such as <c>Restored</c>; null where no code tells this blocker from others.</summary>
    public string? Reason { get; init; }

    /// <summary>What it is about, such as a machine; null for the cluster as a whole.</summary>
    public string? Subject { get; private init; }

    /// <summary>Problem and remedy, for places that show the subject by themselves.</summary>
    public string Message => Remedy switch
    {
        null => Problem,
        [>= 'A' and <= 'Z', ..] => $"{Problem}. {Remedy}",
        _ => $"{Problem}: {Remedy}",
    };

    private string AfterSubject { get; init; } = "";

    /// <summary>Reads as "c0: its clock is wrong".</summary>
    public static Blocker On(string subject, string problem, string? remedy = null) =>
        new(problem, remedy) { Subject = subject, AfterSubject = ": " };

    /// <summary>Reads as "c0 has no room".</summary>
    public static Blocker That(string subject, string problem, string? remedy = null) =>
        new(problem, remedy) { Subject = subject, AfterSubject = " " };

    public override string ToString() => Subject + AfterSubject + Message;
}
