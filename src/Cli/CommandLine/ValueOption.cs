using System.CommandLine;

namespace Daytwo.Cli.CommandLine;

/// <summary>An option that takes a value.</summary>
internal sealed class ValueOption<T> : Option<T>
{
    /// <param name="placeholder">What the help calls the value, such as <c>FILE</c>.</param>
    public ValueOption(string name, string placeholder, string description)
        : base(name) => (HelpName, Description) = (placeholder, description);

    /// <param name="fallback">The value when the option is not given.</param>
    public ValueOption(string name, string placeholder, string description, T fallback)
        : this(name, placeholder, description) => DefaultValueFactory = _ => fallback;
}
