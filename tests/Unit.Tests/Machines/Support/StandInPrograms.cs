using Daytwo.Agent.Machines.Commands;

namespace Daytwo.Unit.Tests.Machines.Support;

/// <summary>Answers in the place of every program and Unix socket, for the test that has made it. Other tests get the real ones.</summary>
internal sealed class StandInPrograms
{
    private static readonly AsyncLocal<StandInPrograms?> OfTest = new();
    private static readonly Kernel Shared = new Routed();

    public StandInPrograms() => (Kernel.Current, OfTest.Value) = (Shared, this);

    public static bool AreInUse => OfTest.Value is not null;

    /// <summary>Each command, without the folder of its program.</summary>
    public List<string> Ran { get; } = [];

    public Func<string, (int Code, string Output, string Error)> Answer { get; set; } = _ => (0, "", "");

    /// <summary>Gets the path and the request.</summary>
    public Func<string, string, CancellationToken, Task<string>> Socket { get; set; } = (_, _, _) => Task.FromResult("");

    private sealed class Routed : Kernel
    {
        public override Task<(int Code, string Output, string Error)> Run(
            string program, IEnumerable<string> arguments, Stream? input, CancellationToken ct)
        {
            if (OfTest.Value is not { } programs)
            {
                return base.Run(program, arguments, input, ct);
            }

            programs.Ran.Add(string.Join(' ', arguments.Prepend(Path.GetFileName(program))));
            return Task.FromResult(programs.Answer(programs.Ran[^1]));
        }

        public override Task<string> AskSocket(string path, string request, CancellationToken ct) =>
            OfTest.Value?.Socket(path, request, ct) ?? base.AskSocket(path, request, ct);
    }
}
