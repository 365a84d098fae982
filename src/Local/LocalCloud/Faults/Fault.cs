using System.Net;

namespace Daytwo.LocalCloud.Faults;

/// <summary>What goes wrong with a request.</summary>
internal abstract record Fault
{
    private Fault()
    {
    }

    /// <summary>Too many requests.</summary>
    public static Fault Throttled { get; } =
        new Refused("RequestLimitExceeded", "Request limit exceeded.", HttpStatusCode.ServiceUnavailable);

    /// <summary>An error of EC2's own.</summary>
    public static Fault Internal { get; } =
        new Refused("InternalError", "An internal error has occurred", HttpStatusCode.InternalServerError);

    /// <summary>Nothing happened, and there is no answer.</summary>
    public static Fault RequestLost { get; } = new Lost(TakesEffect: false);

    /// <summary>What was asked for happened, but there is no answer.</summary>
    public static Fault AnswerLost { get; } = new Lost(TakesEffect: true);

    /// <param name="Code">As EC2 names it, such as <c>UnauthorizedOperation</c>.</param>
    public sealed record Refused(string Code, string Message, HttpStatusCode Status = HttpStatusCode.BadRequest) : Fault;

    internal sealed record Lost(bool TakesEffect) : Fault;
}
