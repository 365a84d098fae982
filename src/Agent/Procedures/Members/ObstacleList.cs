using System.Security.Cryptography;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Facts;
using Daytwo.Pki;

namespace Daytwo.Agent.Procedures.Members;

/// <summary>What is wrong with a unit; null when nothing is. A job gives it time to start, and a mere check asks once.</summary>
internal delegate Task<string?> UnitFault(string unit, CancellationToken ct);

/// <summary>What keeps a job from beginning. One check that fails does not hide what the next one finds.</summary>
internal sealed class ObstacleList
{
    private readonly List<string> _sentences = [];

    public IReadOnlyList<string> Sentences => [.. _sentences.Distinct()];

    /// <param name="sentences">Cause and remedy; null for a check that found nothing.</param>
    public void Add(params IEnumerable<string?> sentences) => _sentences.AddRange(sentences.OfType<string>());

    /// <param name="fault">Null when the service works.</param>
    public void AddFault(string unit, string? fault) =>
        Add(fault is null ? null : $"{unit} does not work ({fault}): repair it first; '{ComponentCommands.Of(unit).Log}' shows more");

    /// <summary>Notes why a check throws.</summary>
    public async Task Try(Func<Task> check)
    {
        try
        {
            await check();
        }
        catch (Exception e) when (
            e is HostException or PkiException or IOException or UnauthorizedAccessException or CryptographicException)
        {
            _sentences.Add(e.Message);
        }
    }

    /// <inheritdoc cref="Try(Func{Task})"/>
    public Task Try(Action check) => Try(() =>
    {
        check();
        return Task.CompletedTask;
    });

    /// <exception cref="HostException">There are obstacles.</exception>
    public void Refuse()
    {
        if (_sentences.Count > 0)
        {
            throw new HostException(string.Join("; ", Sentences));
        }
    }
}
