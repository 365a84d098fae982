using System.CommandLine;
using Daytwo.Operator;

namespace Daytwo.Cli.CommandLine;

/// <summary><c>--kinds KIND,...</c>.</summary>
internal static class KindsOption
{
    /// <summary>The kinds with all that belongs to them; null when the option was not given.</summary>
    public static Option<KindSelection?> Create(string description)
    {
        var option = new Option<KindSelection?>("--kinds")
        {
            Description = description,
            HelpName = "KIND,...",
            CustomParser = argument =>
            {
                try
                {
                    var names = argument.Tokens[0].Value;
                    return names.Equals("all", StringComparison.OrdinalIgnoreCase) ? KindSelection.All : KindSelection.Parse(names);
                }
                catch (FormatException e)
                {
                    argument.AddError($"--kinds: {e.Message}");
                    return null;
                }
            },
        };
        option.CompletionSources.Add([.. KindSelection.All.Types.Select(type => type.Kind)]);
        return option;
    }
}
