using System.Globalization;
using Microsoft.Extensions.Logging;

namespace Daytwo.Simulation.Scheduling;

/// <summary>All that happens in a run, line by line, with its virtual time.</summary>
/// <param name="folder">Differs from run to run, so it is cut out of each line.</param>
/// <param name="log">Gets every line at once, so that a run that does not end shows why.</param>
internal sealed class Journal(Scheduler scheduler, string folder, TextWriter log)
{
    private readonly List<string> _outline = [];

    /// <summary>A process has logged a warning or an error. Its exception is passed on if only a mistake in the code causes it.</summary>
    public event Action<Exception?>? TroubleLogged;

    /// <summary>What people did and saw, and what happened to machines.</summary>
    public IEnumerable<string> Outline => _outline;

    public void Tell(object who, string what) => Add(isDetail: false, who, what);

    public void Detail(object who, string what) => Add(isDetail: true, who, what);

    public ILoggerFactory LoggersOf(Process process) => new Logger(this, process);

    private void Note(LogLevel level, Exception? exception)
    {
        var isBug = exception is NullReferenceException or IndexOutOfRangeException or InvalidCastException or KeyNotFoundException;
        if (isBug || level >= LogLevel.Warning)
        {
            TroubleLogged?.Invoke(isBug ? exception : null);
        }
    }

    private void Add(bool isDetail, object who, string what)
    {
        var time = scheduler.Now.ToString(@"hh\:mm\:ss\.fff", CultureInfo.InvariantCulture);
        var text = what.Replace(folder, "", StringComparison.Ordinal).TrimEnd().ReplaceLineEndings("\n               ");
        var line = $"{time} {who}: {text}";
        log.WriteLine(line);
        if (!isDetail)
        {
            _outline.Add(line);
        }
    }

    private sealed class Logger(Journal journal, Process process) : ILoggerFactory, ILogger
    {
        public ILogger CreateLogger(string categoryName) => this;

        public bool IsEnabled(LogLevel logLevel) => logLevel >= LogLevel.Information;

        public void Log<TState>(
            LogLevel logLevel, EventId eventId, TState state, Exception? exception, Func<TState, Exception?, string> formatter)
        {
            if (IsEnabled(logLevel))
            {
                journal.Detail(process, $"{formatter(state, exception)} {(logLevel >= LogLevel.Error ? exception : exception?.Message)}");
                journal.Note(logLevel, exception);
            }
        }

        public IDisposable? BeginScope<TState>(TState state)
            where TState : notnull => null;

        public void AddProvider(ILoggerProvider provider) => throw new NotSupportedException();

        public void Dispose()
        {
        }
    }
}
