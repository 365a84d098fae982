using Daytwo.Pki;
using Daytwo.Pki.Pem;
using Daytwo.Pki.Trust;
using Daytwo.Unit.Tests.Pki.Support;

namespace Daytwo.Unit.Tests.Pki.Pem;

public sealed class PemDocumentTests
{
    private static readonly string One = Issuer.Root("one").Pem;
    private static readonly string Two = Issuer.Root("two").Pem;

    [Fact]
    public void Text_between_blocks_windows_line_ends_and_a_byte_order_mark_do_not_matter()
    {
        var text = "\uFEFF# company CA\n" + One + "\nsubject=CN=two\n" + Two;
        Assert.Equal(["CN=one", "CN=two"], Subjects(text));
        Assert.Equal(["CN=one", "CN=two"], Subjects(text.ReplaceLineEndings("\r\n")));
        Assert.Equal(
            2,
            PemDocument
                .Read("f", System.Text.Encoding.Unicode.GetPreamble().Concat(System.Text.Encoding.Unicode.GetBytes(text[1..])).ToArray())
                .Blocks.Count);
    }

    [Fact]
    public void Block_that_is_no_certificate_does_not_spoil_a_bundle() =>
        Assert.Equal(["CN=one"], Subjects("-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n" + One));

    [Fact]
    public void Blocks_on_one_line_are_named_with_the_line()
    {
        var refusal = Refusal("# bundle\n" + One.TrimEnd() + Two);
        Assert.Equal(
            "ca.crt holds no readable certificate: line 2: a line break is missing after \"-----END CERTIFICATE-----\", before the next \"-----BEGIN\"",
            refusal);
    }

    [Theory]
    [InlineData("", "ca.crt holds no certificate; a PEM block")]
    [InlineData("junk", "ca.crt holds no certificate; a PEM block")]
    [InlineData("-----BEGIN PRIVATE KEY-----\nAAAA\n-----END PRIVATE KEY-----\n", "ca.crt holds no certificate, only PRIVATE KEY")]
    [InlineData("\n-----BEGIN CERTIFICATE-----\nAAAA\n", "line 2: CERTIFICATE is cut off")]
    [InlineData("-----BEGIN CERTIFICATE-----\nA#AA\n-----END CERTIFICATE-----\n", "line 1: CERTIFICATE is not valid base64")]
    [InlineData("-----BEGIN CERTIFICATE-----\\nAAAA\\n-----END CERTIFICATE-----\\n", "has \"\\n\" written out")]
    [InlineData("-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n", "ca.crt: a certificate cannot be read")]
    [InlineData("-----BEGIN CERTIFICATE", "is incomplete")]
    public void Text_without_a_usable_certificate_is_refused_saying_why(string text, string why) =>
        Assert.Contains(why, Refusal(text), StringComparison.Ordinal);

    [Fact]
    public void Binary_certificate_is_named_with_the_way_to_convert_it()
    {
        var document = PemDocument.Read("ca.der", Issuer.Root("one").Certificate.RawData);
        Assert.Contains(
            "ca.der is binary (DER)", Assert.Throws<PkiException>(() =>
            AuthorityBundle.From(document)).Message, StringComparison.Ordinal);
    }

    private static IEnumerable<string> Subjects(string text) =>
        AuthorityBundle.From(PemDocument.Read("ca.crt", text)).Certificates.Select(c => c.Subject);

    private static string Refusal(string text) =>
        Assert.Throws<PkiException>(() => AuthorityBundle.From(PemDocument.Read("ca.crt", text))).Message;
}
