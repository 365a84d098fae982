using System.Security.Cryptography;
using System.Text;
using Daytwo.Display;

namespace Daytwo.Status.Dashboard.Rendering;

/// <summary>
/// The page as one file that needs nothing from elsewhere. Its policy allows only the style and the script that it was made with.
/// </summary>
public static class PageDocument
{
    private static readonly string Style = Resource("page.css");
    private static readonly string Script = Resource("page.js");

    /// <summary>What a browser may load and run: nothing that a cluster wrote, and nothing from another server.</summary>
    public static string Policy { get; } =
        $"default-src 'none'; style-src {Hash(Style)}; script-src {Hash(Script)}; img-src data:; connect-src 'self'; base-uri 'none'; form-action 'none'";

    /// <summary>The overview. Its script fetches the other pages, and what changes.</summary>
    public static string Live(ClusterView view, DateTimeOffset now) => Of(view, now, savedPages: "");

    /// <summary>All pages, as they stay.</summary>
    public static string Saved(ClusterView view, bool mayCompress) => Of(view, view.Now, SavedPages.Of(view, mayCompress));

    private static string Of(ClusterView view, DateTimeOffset now, string savedPages)
    {
        var html = new StringBuilder(64 * 1024);
        html.Append("<!doctype html>\n<html lang=\"en\"><head><meta charset=\"utf-8\">")
            .Append(Html.Of($"<meta http-equiv=\"Content-Security-Policy\" content=\"{Policy}\"><title>{view.Input.Cluster}: Daytwo</title>"))
            .Append("""
                <meta name="viewport" content="width=device-width"><meta name="color-scheme" content="light dark"><meta name="referrer" content="no-referrer">
                <link rel="icon" href="data:image/svg+xml,%3Csvg xmlns='http://www.w3.org/2000/svg' viewBox='0 0 16 16'%3E%3Ccircle cx='8' cy='8' r='6' fill='%2317806d'/%3E%3C/svg%3E">
                <style>
                """)
            .Append(Style).Append("</style></head>\n")
            .Append(Html.Of($"""
                <body data-now="{now.ToUnixTimeMilliseconds()}">
                <aside><a class="brand" href="#/">Daytwo <small>{view.Input.Cluster}</small></a>{Menu.Of(view)}</aside>
                <div id="content"><header>
                <input type="search" id="search" placeholder="Search this page" aria-label="Search" aria-keyshortcuts="/" autocomplete="off" spellcheck="false">
                <button type="button" id="attention" aria-pressed="false">Needs attention</button>
                <button type="button" id="zone" aria-pressed="false">UTC</button>
                <output id="live">As of {now}</output></header>
                {PageRendering.Of(view, "")}<p id="none" class="calm" hidden>Nothing matches.</p></div>
                """));
        return html.Append(savedPages).Append("\n<script>").Append(Script).Append("</script></body></html>\n").ToString();
    }

    private static string Hash(string text) => $"'sha256-{Convert.ToBase64String(SHA256.HashData(Encoding.UTF8.GetBytes(text)))}'";

    private static string Resource(string name)
    {
        using var reader = new StreamReader(typeof(PageDocument).Assembly.GetManifestResourceStream("dashboard/" + name)!, Encoding.UTF8);
        return reader.ReadToEnd();
    }
}
