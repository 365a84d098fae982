using System.IO.Compression;
using System.Text;
using Daytwo.Crds;
using Daytwo.Crds.Hosts;

namespace Daytwo.Status.Dashboard.Rendering;

/// <summary>The pages behind the overview of a report, small enough to attach to a message.</summary>
internal static class SavedPages
{
    /// <summary>In characters.</summary>
    private const int LargeReport = 200_000;

    /// <summary>How many machines keep their page in a large report that is not compressed.</summary>
    private const int MostMachines = 12;

    /// <summary>The script shows this page for every address that has none.</summary>
    private const string Unknown = "unknown";

    private const string LeftOut = $"""
        <main tabindex="-1" data-page="{Unknown}"><h1>Not in this report</h1>
        <p class="calm">A redacted report of a large cluster leaves some pages out. <a href="#/">Go to the overview.</a></p></main>
        """;

    public static string Of(ClusterView view, bool mayCompress)
    {
        var pages = string.Concat(Render(view, view.Addresses.Append(Unknown)));
        if (pages.Length <= LargeReport)
        {
            return $"<template id=\"saved\">{pages}</template>";
        }

        return mayCompress
            ? $"<template id=\"saved\" data-gzip=\"{Compressed(pages)}\"></template>"
            : $"<template id=\"saved\">{ThoseThatFit(view)}</template>";
    }

    /// <summary>The longest pages are tables of all machines or certificates, which the overview sums up.</summary>
    private static string ThoseThatFit(ClusterView view)
    {
        var otherMachines = view.Machines
            .OrderBy(machine => machine.Role is null or HostRole.Worker)
            .ThenByDescending(machine => view.NeedsAttention(nameof(Host), machine.Name))
            .Skip(MostMachines)
            .Select(machine => Topic.AddressOf(nameof(Host), machine.Name)!);
        var kept = new StringBuilder(LeftOut);
        foreach (var page in Render(view, view.Addresses.Except(otherMachines)).OrderBy(page => page.Length))
        {
            if (kept.Length + page.Length <= LargeReport)
            {
                kept.Append(page);
            }
        }

        return kept.ToString();
    }

    private static IEnumerable<string> Render(ClusterView view, IEnumerable<string> addresses) => addresses
        .Where(address => address.Length > 0)
        .Order(StringComparer.Ordinal)
        .Select(address => PageRendering.Of(view, address).ToString());

    private static string Compressed(string text)
    {
        using var bytes = new MemoryStream();
        using (var gzip = new GZipStream(bytes, CompressionLevel.SmallestSize, leaveOpen: true))
        {
            gzip.Write(Encoding.UTF8.GetBytes(text));
        }

        return Convert.ToBase64String(bytes.ToArray());
    }
}
