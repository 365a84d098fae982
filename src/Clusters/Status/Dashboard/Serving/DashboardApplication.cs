using System.Net;
using System.Text;
using Daytwo.Status.Dashboard.Rendering;
using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;

namespace Daytwo.Status.Dashboard.Serving;

/// <summary>
/// Answers browsers. Short questions instead of an open stream: a browser keeps six connections to a server, for all its tabs.
/// </summary>
internal sealed class DashboardApplication(LivePage page, Entrance entrance) : IHttpApplication<HttpContext>
{
    public const int LargestBody = 1024;

    private const string Html = "text/html; charset=utf-8";

    /// <summary>A page that only asks for the code, or only leads on.</summary>
    private const string PlainPolicy = "default-src 'none'; style-src 'unsafe-inline'; form-action 'self'; base-uri 'none'; frame-ancestors 'none'";

    public HttpContext CreateContext(IFeatureCollection contextFeatures) => new DefaultHttpContext(contextFeatures);

    public void DisposeContext(HttpContext context, Exception? exception)
    {
    }

    public async Task ProcessRequestAsync(HttpContext context)
    {
        var (request, headers) = (context.Request, context.Response.Headers);
        headers.CacheControl = "no-store";
        headers.XContentTypeOptions = "nosniff";
        headers["Referrer-Policy"] = "no-referrer";
        headers["Cross-Origin-Resource-Policy"] = "same-origin";
        headers["Cross-Origin-Opener-Policy"] = "same-origin";
        // Another site can point its own name at this address; its scripts would then count as ours.
        if (!IsLoopback(request.Host.Host))
        {
            await Answer(context, StatusCodes.Status421MisdirectedRequest, "text/plain", "ask for 127.0.0.1 or localhost");
            return;
        }

        // Cookies are for all ports of an address, so that each dashboard needs a name of its own.
        var cookie = $"daytwo-{context.Connection.LocalPort}";
        if (request is { Method: "POST", Path.Value: "/enter" or "/" })
        {
            await Enter(context, cookie);
        }
        else if (request.Method != "GET" || request.Path.Value is not ("/" or "/changes"))
        {
            await Answer(context, StatusCodes.Status404NotFound, "text/plain", "all pages are at /, such as /#/machines");
        }
        else if (!entrance.Admits(request.Cookies[cookie]))
        {
            await AskForCode(context, StatusCodes.Status401Unauthorized, "");
        }
        else if (request.Path.Value == "/")
        {
            headers.ContentSecurityPolicy = $"{PageDocument.Policy}; frame-ancestors 'none'";
            await Answer(context, StatusCodes.Status200OK, Html, page.Document());
        }
        else if (page.Changes(request.Query["page"].ToString(), request.Query["since"]) is (var html, var revision))
        {
            headers["Daytwo-Revision"] = revision;
            await Answer(context, StatusCodes.Status200OK, Html, html);
        }
        else
        {
            context.Response.StatusCode = StatusCodes.Status204NoContent;
        }
    }

    private static bool IsLoopback(string host) =>
        host == "localhost" || (IPAddress.TryParse(host.Trim('[', ']'), out var address) && IPAddress.IsLoopback(address));

    private async Task Enter(HttpContext context, string cookie)
    {
        var form = context.Request.HasFormContentType ? await context.Request.ReadFormAsync(context.RequestAborted) : FormCollection.Empty;
        if (entrance.KeyFor(form["code"]) is not { } key)
        {
            await AskForCode(context, StatusCodes.Status403Forbidden, "This is not the code. It is in the terminal where the dashboard was started.");
            return;
        }

        context.Response.Headers.SetCookie = $"{cookie}={key}; Path=/; HttpOnly; SameSite=Strict";
        if (context.Request.Path.Value == "/")
        {
            // The browser keeps the part of its address after the #, so a link to a page outlasts the login.
            (context.Response.StatusCode, context.Response.Headers.Location) = (StatusCodes.Status303SeeOther, "/");
            return;
        }

        // No redirect: this form comes from a file, and browsers would then withhold the strict cookie.
        await Plain(context, StatusCodes.Status200OK, "<meta http-equiv=\"refresh\" content=\"0; url=/\"><p><a href=\"/\">Open the dashboard</a></p>");
    }

    private static Task AskForCode(HttpContext context, int status, string fault) => Plain(context, status, Display.Html.Of($"""
        <form method="post"><h1>Daytwo</h1><p>{(fault.Length > 0 ? fault : "The terminal where the dashboard was started shows a code.")}</p>
        <input name="code" type="password" aria-label="Code" placeholder="Code" autocomplete="off" autofocus required> <button>Open</button></form>
        """));

    private static Task Plain(HttpContext context, int status, string body)
    {
        context.Response.Headers.ContentSecurityPolicy = PlainPolicy;
        return Answer(context, status, Html, $$"""
            <!doctype html><html lang="en"><meta charset="utf-8"><meta name="viewport" content="width=device-width"><meta name="color-scheme" content="light dark">
            <title>Daytwo</title><style>body{font:16px/1.5 system-ui,sans-serif;max-width:24rem;margin:18vh auto;padding:0 1rem}h1{font-size:1.4rem}input,button{font:inherit;padding:.4rem .7rem}</style>
            {{body}}</html>
            """);
    }

    private static async Task Answer(HttpContext context, int status, string type, string text)
    {
        var bytes = Encoding.UTF8.GetBytes(text);
        (context.Response.StatusCode, context.Response.ContentType, context.Response.ContentLength) = (status, type, bytes.Length);
        await context.Response.Body.WriteAsync(bytes, context.RequestAborted);
    }
}
