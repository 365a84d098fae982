using System.CommandLine;
using Daytwo.Aws;
using Daytwo.Backup;
using Daytwo.Cli.CommandLine;
using Daytwo.Storage;
using Daytwo.Storage.S3;
using Daytwo.Streams;

namespace Daytwo.Cli.Backups;

/// <summary>The options that name the store and its key; the same for every command that uses backups.</summary>
/// <param name="name">What messages call the option with the address when it is missing.</param>
/// <param name="required">Whether the command needs a store.</param>
/// <param name="description">What the store is for, where that is not backups of etcd and their key.</param>
internal sealed class StoreOptions(string name = "--store", bool required = true, string? description = null)
{
    private readonly Option<string> _address = new(name, name == "--store" ? ["--to", "--from"] : [])
    {
        Description = description ?? "The store: file:DIR or s3://BUCKET/PREFIX (S3 keys come from the usual AWS environment)",
        HelpName = "ADDRESS",
        Required = required,
    };

    private readonly Option<Uri?> _endpoint = UrlOption.Server("--s3-endpoint", "Address of an S3-compatible server (default: AWS)");
    private readonly Option<bool> _pathStyle = new("--s3-path-style")
    {
        Description = "Put the bucket into the path instead of the host name",
    };
    private readonly ValueOption<string?> _authority = new("--s3-ca", "FILE", "Trust the certificates in this PEM file for the S3 server");
    private readonly ValueOption<string?> _region = new("--s3-region", "NAME", "AWS region (default: from the AWS environment)");
    private readonly ValueOption<string?> _key = new(
        "--encryption-key", "FILE", "File with the backup key, 32 bytes in base64: encrypts, decrypts, signs and checks signatures");

    public void AddTo(Command command)
    {
        foreach (var option in new Option[] { _address, _endpoint, _pathStyle, _authority, _region })
        {
            command.Options.Add(option);
        }

        if (description is null)
        {
            command.Options.Add(_key);
        }
    }

    /// <summary>The address as it was written; null when there is none.</summary>
    public string? Text(ParseResult parsed) => parsed.GetValue(_address);

    /// <summary>Opens the store that the options name.</summary>
    /// <exception cref="CliException">An option is wrong; the message names it.</exception>
    public IObjectStore Open(ParseResult parsed, TimeProvider time) => Address(parsed) switch
    {
        DirectoryAddress directory => ObjectStores.Open(directory),
        BucketAddress bucket => ObjectStores.Open(Override(parsed, new S3Settings { Address = bucket }), time),
        var other => throw new CliException($"{Typed(parsed)}: '{other}' is not a store that Daytwo supports", ExitCode.Usage),
    };

    /// <summary>The bucket that the options name, with what the AWS environment adds, so that another machine reaches it too.</summary>
    /// <exception cref="CliException">They name a directory.</exception>
    public S3Settings Bucket(ParseResult parsed)
    {
        var bucket = Address(parsed) as BucketAddress ?? throw new CliException(
            $"{Typed(parsed)}: '{Text(parsed)}' would be lost with the machines: name a bucket, as s3://BUCKET/PREFIX", ExitCode.Usage);
        var settings = Override(parsed, new S3Settings { Address = bucket }).CompletedBy(AwsEnvironment.OfProcess);
        return settings.Endpoint?.Scheme == Uri.UriSchemeHttp ? settings with { CertificateAuthorityPem = null } : settings;
    }

    public bool NamesEndpoint(ParseResult parsed) => parsed.GetValue(_endpoint) is not null;

    /// <summary>Settings with what the options say instead, such as the address at which this machine reaches the server.</summary>
    public S3Settings Override(ParseResult parsed, S3Settings settings) => settings with
    {
        Endpoint = parsed.GetValue(_endpoint) ?? settings.Endpoint,
        PathStyle = parsed.GetValue(_pathStyle) || settings.PathStyle,
        Region = parsed.GetValue(_region) ?? settings.Region,
        CertificateAuthorityPem = parsed.GetValue(_authority) is { } file
            ? AuthorityFile.Pem("--s3-ca", file)
            : settings.CertificateAuthorityPem,
    };

    /// <summary>Opens the store that the options name, to read from it.</summary>
    /// <exception cref="CliException">An option is wrong, or the directory does not exist; the message names it.</exception>
    public IObjectStore OpenExisting(ParseResult parsed, TimeProvider time) =>
        Address(parsed) is DirectoryAddress { Path: var path } && !FileLookup.HasFolder(path)
            ? throw new CliException($"{Typed(parsed)}: the directory {path} does not exist", ExitCode.NotFound)
            : Open(parsed, time);

    /// <summary>
    /// Whether no use of the store blocks a thread until a connection responds, so that
    /// <see cref="Runtime.Hosting.InlineSockets"/> may be used.
    /// </summary>
    public bool NeverBlocks(ParseResult parsed) => Address(parsed) is DirectoryAddress || S3Credentials.AreInEnvironment;

    /// <summary>The backup key, or null when none was given. The caller disposes it.</summary>
    public EncryptionKey? Key(ParseResult parsed) => parsed.GetValue(_key) is { } file ? KeyFile.Read(file) : null;

    private string Typed(ParseResult parsed) => parsed.GetResult(_address)?.IdentifierToken?.Value ?? name;

    /// <exception cref="CliException">It is no address of a store.</exception>
    public StoreAddress Address(ParseResult parsed)
    {
        try
        {
            return StoreAddress.Parse(parsed.GetValue(_address)!);
        }
        catch (FormatException e)
        {
            throw new CliException($"{Typed(parsed)}: {e.Message}", ExitCode.Usage, e);
        }
    }
}
