using System.Runtime.InteropServices;
using Daytwo.Releases;
using Daytwo.Streams;

namespace Daytwo.Agent.Procedures.Ssh;

/// <summary>
/// What an agent replies, without what came before: the greeting of the user's shell, and the question for the program if the machine
/// lacks it.
/// </summary>
/// <param name="sendProgram">Answers that question.</param>
internal sealed class AgentReplies(TextReader lines, Func<Architecture, Task> sendProgram) : TextReader
{
    /// <summary>As the script on the machine asks; its architecture follows.</summary>
    public const string Question = "daytwo: send the program for ";

    private const int MaxGreetingCharacters = 1 << 20;

    private static readonly SizeLimit Greeting = new(
        "what the shell prints at login", MaxGreetingCharacters, "let the shell's startup files be silent without a terminal");

    private bool _begun;
    private long _greeted;

    public override async ValueTask<string?> ReadLineAsync(CancellationToken cancellationToken)
    {
        while (true)
        {
            var line = await lines.ReadLineAsync(cancellationToken);
            if (_begun || line is null || line.StartsWith('{'))
            {
                _begun = true;
                return line;
            }

            _greeted += line.Length + 1;
            Greeting.Check(_greeted);
            if (line.StartsWith(Question, StringComparison.Ordinal) && Architectures.Parse(line[Question.Length..]) is { } architecture)
            {
                await sendProgram(architecture);
            }
        }
    }
}
