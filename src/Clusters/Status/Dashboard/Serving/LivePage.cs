using System.Security.Cryptography;
using System.Text;
using Daytwo.Display;
using Daytwo.Status.Dashboard.Rendering;

namespace Daytwo.Status.Dashboard.Serving;

/// <summary>The pages as they are now. Each is rendered only when somebody asks for it.</summary>
internal sealed class LivePage(ClusterFeed feed, TimeProvider time)
{
    /// <summary>Time alone can make something a problem: a silent machine, a certificate about to expire.</summary>
    private static readonly TimeSpan Lasts = TimeSpan.FromSeconds(5);

    private readonly Lock _gate = new();
    private readonly Dictionary<string, (string Html, string Revision)> _rendered = new(StringComparer.Ordinal);
    private ClusterView? _view;
    private long _version;
    private long _viewedAt;

    /// <summary>What a browser loads first. It shows the overview.</summary>
    public string Document()
    {
        lock (_gate)
        {
            return PageDocument.Live(View(), time.GetUtcNow());
        }
    }

    /// <param name="address">Such as machines/c0.</param>
    /// <param name="since">The revision that a browser shows.</param>
    /// <returns>The menu and the page, with their revision; null when the browser has them.</returns>
    public (string Html, string Revision)? Changes(string address, string? since)
    {
        lock (_gate)
        {
            var view = View();
            if (!_rendered.TryGetValue(address, out var page))
            {
                var html = Html.Of($"{Menu.Of(view)}{PageRendering.Of(view, address)}");
                _rendered[address] = page = (html, Convert.ToHexString(SHA256.HashData(Encoding.UTF8.GetBytes(html)), 0, 8));
            }

            return page.Revision == since ? null : page;
        }
    }

    private ClusterView View()
    {
        var version = feed.Version;
        if (_view is null || version != _version || time.GetElapsedTime(_viewedAt) >= Lasts)
        {
            (_view, _version, _viewedAt) = (new ClusterView(feed.Read()), version, time.GetTimestamp());
            _rendered.Clear();
        }

        return _view;
    }
}
