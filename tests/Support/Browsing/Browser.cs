using System.Diagnostics;
using System.Net.WebSockets;
using System.Text.Json.Nodes;
using Daytwo.Tests.Support.RealPrograms;

namespace Daytwo.Tests.Support.Browsing;

/// <summary>Debian's chromium without a window, driven over its DevTools protocol.</summary>
internal sealed class Browser : IAsyncDisposable
{
    private readonly HttpClient _http = new();
    private readonly string _profile = Directory.CreateTempSubdirectory("daytwo-browser-").FullName;
    private readonly List<Tab> _tabs = [];
    private Process? _process;

    /// <summary>Skips the test where there is no browser.</summary>
    public static async Task<Browser> Start(CancellationToken ct)
    {
        var program = Programs.Require("chromium");
        var browser = new Browser();
        browser._process = Process.Start(new ProcessStartInfo(
            program.Path,
            [
                "--headless", "--disable-gpu", "--hide-scrollbars", "--no-first-run", "--disable-background-networking", "--disable-sync",
                "--disable-component-update", "--remote-debugging-port=0", $"--user-data-dir={browser._profile}", "about:blank",
                // It refuses to start its sandbox as root.
                .. Environment.IsPrivilegedProcess ? ["--no-sandbox"] : Array.Empty<string>(),
            ])
        {
            RedirectStandardError = true,
            RedirectStandardOutput = true,
        })!;
        const string mark = "DevTools listening on ws://";
        while (await browser._process.StandardError.ReadLineAsync(ct) is { } line)
        {
            if (line.StartsWith(mark, StringComparison.Ordinal))
            {
                browser._http.BaseAddress = new Uri($"http://{line[mark.Length..].Split('/')[0]}/");
                // It goes on to write, and would stop when nobody reads.
                browser._process.BeginOutputReadLine();
                _ = browser._process.StandardError.ReadToEndAsync(CancellationToken.None);
                return browser;
            }
        }

        throw new InvalidOperationException("chromium ended");
    }

    public async Task<Tab> Open(string address, CancellationToken ct)
    {
        using var answer = await _http.PutAsync(new Uri($"json/new?{Uri.EscapeDataString(address)}", UriKind.Relative), null, ct);
        var target = await answer.Content.ReadFromJsonAsync<JsonObject>(ct);
        var socket = new ClientWebSocket();
        await socket.ConnectAsync(new Uri((string)target!["webSocketDebuggerUrl"]!), ct);
        var tab = new Tab(socket);
        _tabs.Add(tab);
        return tab;
    }

    public async ValueTask DisposeAsync()
    {
        _tabs.ForEach(tab => tab.Dispose());
        _http.Dispose();
        if (_process is not null)
        {
            _process.Kill(entireProcessTree: true);
            await _process.WaitForExitAsync(CancellationToken.None);
            _process.Dispose();
        }

        Directory.Delete(_profile, recursive: true);
    }
}
