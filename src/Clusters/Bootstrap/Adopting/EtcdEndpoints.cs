namespace Daytwo.Bootstrap.Adopting;

/// <summary>Where the etcd of a machine takes clients.</summary>
public sealed class EtcdEndpoints(AdoptedMachine machine)
{
    public Uri[] Plain => [.. Listening.Where(url => url.Scheme == Uri.UriSchemeHttp)];

    public Uri[] Secure => [.. Listening.Where(url => url.Scheme == Uri.UriSchemeHttps)];

    /// <summary>The one with TLS for other machines; null when there is none. What etcd advertises is in its certificate.</summary>
    public Uri? Remote
    {
        get
        {
            if (Secure.FirstOrDefault(url => !url.IsLoopback) is not { } listening)
            {
                return null;
            }

            return Urls("advertise-client-urls").FirstOrDefault(url => url.Scheme == Uri.UriSchemeHttps && !url.IsLoopback, listening);
        }
    }

    private Uri[] Listening => Urls("listen-client-urls") is [_, ..] named ? named : [new Uri("http://127.0.0.1:2379")];

    public static string Text(Uri url) => url.GetLeftPart(UriPartial.Authority);

    /// <summary>The members of a list of URLs that are valid.</summary>
    public static IEnumerable<Uri> Parse(string? list) => (list ?? "").Split(',')
        .Select(text => Uri.TryCreate(text, UriKind.Absolute, out var url) ? url : null)
        .OfType<Uri>();

    /// <summary>Whether an address leads to this member.</summary>
    public bool Has(Uri url) =>
        url.IsLoopback
        || machine.Facts.Addresses.Concat([machine.Spec.Address, machine.Spec.Name]).Contains(url.Host)
        || Urls("advertise-client-urls").Contains(url);

    private Uri[] Urls(string flag) =>
    [
        .. Parse(machine["etcd"]?.Flags.GetValueOrDefault(flag))
            .Select(url => url.Host is "0.0.0.0" or "[::]" ? new UriBuilder(url) { Host = machine.Spec.Address }.Uri : url),
    ];
}
