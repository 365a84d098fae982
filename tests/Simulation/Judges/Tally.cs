namespace Daytwo.Simulation.Judges;

/// <summary>Counts the occasions on which each rule applied. A rule that is never checked, or mostly excused, proves nothing.</summary>
internal sealed class Tally
{
    private readonly Dictionary<Rule, long> _checked = [];
    private readonly Dictionary<(Rule Rule, string Why), long> _excused = [];

    public void Checked(Rule rule) => _checked[rule] = _checked.GetValueOrDefault(rule) + 1;

    public void Excused(Rule rule, string why) => _excused[(rule, why)] = _excused.GetValueOrDefault((rule, why)) + 1;

    public void Add(Tally other)
    {
        foreach (var (rule, count) in other._checked)
        {
            _checked[rule] = _checked.GetValueOrDefault(rule) + count;
        }

        foreach (var (excuse, count) in other._excused)
        {
            _excused[excuse] = _excused.GetValueOrDefault(excuse) + count;
        }
    }

    public IEnumerable<string> Table()
    {
        yield return $"{"rule",-30} {"checked",9} {"excused",8}  why";
        foreach (var rule in Enum.GetValues<Rule>())
        {
            var excuses = _excused.Where(one => one.Key.Rule == rule).OrderByDescending(one => one.Value).ToArray();
            var reasons = string.Join("; ", excuses.Select(one => $"{one.Value} {one.Key.Why}"));
            yield return $"{rule,-30} {_checked.GetValueOrDefault(rule),9} {excuses.Sum(one => one.Value),8}  {reasons}".TrimEnd();
        }
    }
}
