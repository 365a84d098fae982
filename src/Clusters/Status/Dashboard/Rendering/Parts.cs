using Daytwo.Display;

namespace Daytwo.Status.Dashboard.Rendering;

/// <summary>Blocks that several pages have.</summary>
internal static class Parts
{
    /// <summary>A section with a title; nothing when there is no body.</summary>
    public static Html Section(this Html html, string id, Html? title, Html? body) =>
        body is null ? html : html.Add($"<section id=\"{id}\"><h2>{title}</h2>{body}</section>\n");

    /// <summary>Labels with their values. Those without a value are left out.</summary>
    public static Html? Facts(params (string Label, Html? Value)[] facts)
    {
        var html = new Html();
        foreach (var (label, value) in facts)
        {
            if (value is not null)
            {
                html.Add($"<div><dt>{label}</dt><dd>{value}</dd></div>");
            }
        }

        return html.IsEmpty ? null : Html.From($"<dl>{html}</dl>");
    }

    public static Html Command(string command) =>
        Html.From($"<span class=\"command\"><code>{command}</code><button type=\"button\" aria-label=\"Copy the command\"></button></span>");

    /// <summary>Commands with what they are for.</summary>
    public static Html Commands(this Html html, params (string Purpose, string Command)[] commands)
    {
        var list = Html.From($"<ul class=\"commands\">");
        foreach (var (purpose, command) in commands)
        {
            list.Add($"<li data-i>{purpose} {Command(command)}</li>");
        }

        return html.Section("commands", "Commands", list.Add($"</ul>"));
    }

    public static Html Calm(string text) => Html.From($"<p class=\"calm\">{text}</p>");

    /// <summary>The one line of a section that has nothing to show, with the command that leads to more.</summary>
    public static Html Empty(string text, string? command = null) =>
        Html.From($"<p class=\"empty\">{text} {(command is null ? null : Command(command))}</p>");

    /// <summary>Says why objects are not shown that there may be; null when all were read.</summary>
    public static Html? Unread<T>(Listed<T> objects, string what) => objects switch
    {
        { Missing: { } answer } => Html.From($"<p class=\"missing\">You may not read {what}: {answer}</p>"),
        { IsRead: false } => Html.From($"<p class=\"missing\">The API has not listed {what} yet.</p>"),
        _ => null,
    };

    /// <summary>What stands in place of a list that was not read or is empty; null when there are objects.</summary>
    public static Html? Lack<T>(Listed<T> objects, string what, string advice, string command) => objects switch
    {
        { IsInstalled: false } => Empty($"The CRD for {what} is not installed. See how to add it:", "daytwo install --help"),
        { Items.Count: 0 } => Unread(objects, what) ?? Empty(advice, command),
        _ => null,
    };

    /// <summary>The attributes of what search and filter hide or show.</summary>
    public static Html Item(bool isBad) => isBad ? Html.From($"data-i data-bad") : Html.From($"data-i");

    /// <summary>An object in a list, with a link to its page.</summary>
    public static Html Card(this Html html, ClusterView view, string kind, string name, Html state, Html? body) =>
        html.Add($"<article id=\"{kind}-{name}\" {Item(view.NeedsAttention(kind, name))}><h3>{view.Link(kind, name)} {state}</h3>{body}</article>");

    /// <summary>Says that a list goes on elsewhere.</summary>
    public static Html More(this Html html, int hidden, string command) =>
        hidden <= 0 ? html : html.Add($"<p class=\"more\">And {Show.Number(hidden)} more: {Command(command)}</p>");
}
