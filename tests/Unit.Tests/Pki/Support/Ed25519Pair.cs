namespace Daytwo.Unit.Tests.Pki.Support;

/// <summary>An authority that <c>openssl req -x509 -newkey ed25519</c> made, since .NET cannot.</summary>
internal static class Ed25519Pair
{
    public const string Certificate = """
        -----BEGIN CERTIFICATE-----
        MIIBMDCB46ADAgECAhQOQRC35D5G8+B3zG9vTWG/oTiQlTAFBgMrZXAwDTELMAkG
        A1UEAwwCZWQwIBcNMjYxMjE4MDYyNjU1WhgPMjEyNjExMjQwNjI2NTVaMA0xCzAJ
        BgNVBAMMAmVkMCowBQYDK2VwAyEAX6D6EmAAqU0J5JMfZzIag0acDTAOgJQopxsA
        dywhm9ujUzBRMB0GA1UdDgQWBBQzijOODBI6izf8Opli030Zg8LwIzAfBgNVHSME
        GDAWgBQzijOODBI6izf8Opli030Zg8LwIzAPBgNVHRMBAf8EBTADAQH/MAUGAytl
        cANBAH+ykc3wEKpk5bYMeQPsN7zXthV4pHjcnC//iXccQS9fwvByFa4UDg9lab+j
        xl4NUXBWRP+B241QRfMA1E1sPQE=
        -----END CERTIFICATE-----
        """;

    public const string Key = """
        -----BEGIN PRIVATE KEY-----
        MC4CAQAwBQYDK2VwBCIEIEu7eNKTwVawc1FTh6DG1xjOCFQWD7H8OyzT/XIz01wm
        -----END PRIVATE KEY-----
        """;
}
