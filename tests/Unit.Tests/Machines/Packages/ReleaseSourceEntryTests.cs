using Daytwo.Agent.Machines.Packages;

namespace Daytwo.Unit.Tests.Machines.Packages;

/// <summary>Files of sources are drawn with a mark where the release stands, so the right result needs no parser.</summary>
public sealed class ReleaseSourceEntryTests
{
    private const string Mark = "§";

    private static readonly string[] Archives =
    [
        "pkgs.k8s.io/core:/stable:/v1.§/deb", "v1.35.mirror.example/k8s/v1.§/deb", "mirror.example:8443/v1.35-old/v1.§", "mirror.example/all",
    ];

    private static readonly string[] Logins = ["", "", "v1.35:secret@"];
    private static readonly string[] Keys = ["/etc/apt/keyrings/kubernetes.gpg", "/etc/apt/v1.35/key.gpg"];

    [Fact]
    public void Only_the_release_in_the_address_of_the_own_archive_changes()
    {
        var random = new Random(85);
        for (var round = 0; round < 500; round++)
        {
            var (archive, isList) = (Pick(Archives), random.Next(2) == 0);
            var own = Entry($"https://{Pick(Logins)}{archive}{Pick(["", "/"])}");
            var old = "https://" + With(archive, 35);
            string[] entries =
            [
                own,
                Entry("https://download.opensuse.org/repositories/isv:/cri-o:/stable:/v1.35/deb/"),
                Entry(old + "/other"),
                isList ? "# " + Entry(old) : "Enabled: no\n" + Entry(old),
            ];
            random.Shuffle(entries);
            var (file, text) = (isList ? "k8s.list" : "k8s.sources", string.Concat(entries));

            var found = ReleaseSourceEntry.Find(new Dictionary<string, string> { ["other.list"] = "", [file] = With(text, 35) }, old)!;

            Assert.Equal(archive.Contains(Mark, StringComparison.Ordinal) ? 35 : null, found.Minor);
            Assert.Equal(With(text, 36), found.FileFor(36));
            Assert.Equal(With(own, 36), found.OnlyFor(36));

            string Entry(string address) => isList
                ? $"deb [signed-by={Pick(Keys)}] {address} /{Pick(["", " # was https://pkgs.k8s.io/core:/stable:/v1.35/deb"])}\n"
                : $"Types: deb\nURIs: {address}\nSuites: /\nSigned-By: {Pick(Keys)}\n\n";
        }

        string Pick(string[] choices) => choices[random.Next(choices.Length)];
    }

    private static string With(string text, int minor) => text.Replace(Mark, $"{minor}", StringComparison.Ordinal);
}
