using System.CommandLine;
using Daytwo.ApiModel.Offline;
using Daytwo.Objects.Reading;

namespace Daytwo.Cli.Objects;

/// <summary>The words and options that select objects, as kubectl takes them: <c>TYPE,TYPE NAME…</c> or <c>TYPE/NAME…</c>.</summary>
internal sealed class SelectionWords
{
    private readonly Argument<string[]> _words;
    private readonly Option<string?> _namespace = new("--namespace", "-n") { Description = "The namespace (default: all)", HelpName = "NAME" };
    private readonly Option<string?> _labels = new("--selector", "-l")
    {
        Description = "Only objects with these labels, such as app=web,tier!=test",
        HelpName = "LABELS",
    };

    private readonly bool _isRequired;

    /// <param name="required">Whether words or labels must be given.</param>
    public SelectionWords(bool required)
    {
        _isRequired = required;
        var others = required ? ", or release/NAME for a Helm release (with -l alone: of every kind)" : " (default: everything)";
        _words = new Argument<string[]>("objects")
        {
            Description = "TYPE[,TYPE…] [NAME…] or TYPE/NAME…, as for 'kubectl get'" + others,
            Arity = ArgumentArity.ZeroOrMore,
        };
    }

    public void AddTo(Command command)
    {
        command.Arguments.Add(_words);
        command.Options.Add(_namespace);
        command.Options.Add(_labels);
        command.Options.Add(new Option<bool>("--all-namespaces", "-A") { Description = "As for kubectl; without -n this is the default" });
        command.Validators.Add(result =>
        {
            var hasLabels = result.GetResult(_labels)?.Tokens.Any(token => !string.IsNullOrWhiteSpace(token.Value)) == true;
            if (_isRequired && !hasLabels && result.GetResult(_words) is not { Tokens.Count: > 0 })
            {
                result.AddError("name the objects, as in namespace/shop, release/shop -n shop, or -l app=shop");
            }
        });
    }

    /// <summary>The namespace that was given; null for none.</summary>
    public string? Namespace(ParseResult parsed) => parsed.GetValue(_namespace);

    /// <exception cref="CliException">The words are no selection.</exception>
    public ObjectSelection Of(ParseResult parsed) => new()
    {
        Wanted = Parse(parsed.GetValue(_words) ?? []),
        Namespace = parsed.GetValue(_namespace),
        Filter = parsed.GetValue(_labels) is { } labels ? Labels(labels) : null,
    };

    internal static IReadOnlyList<WantedObjects> Parse(string[] words)
    {
        if (words.Length == 0 || words is ["all"])
        {
            return [];
        }

        if (!words[0].Contains('/', StringComparison.Ordinal))
        {
            var types = words[0].Split(',', StringSplitOptions.RemoveEmptyEntries);
            return words.Length == 1
                ? [.. types.Select(type => new WantedObjects(type))]
                : [.. types.SelectMany(type => words.Skip(1).Select(name => new WantedObjects(type, name)))];
        }

        return
        [
            .. words.Select(word => word.Split('/') is [{ Length: > 0 } type, { Length: > 0 } name]
                ? new WantedObjects(type, name)
                : throw new CliException($"'{word}' is not TYPE/NAME, as the words before it are", ExitCode.Usage)),
        ];
    }

    private Predicate<System.Text.Json.Nodes.JsonObject> Labels(string text)
    {
        try
        {
            return LabelFilter.Parse(text);
        }
        catch (FormatException e)
        {
            throw new CliException($"{_labels.Name}: {e.Message}", ExitCode.Usage, e);
        }
    }
}
