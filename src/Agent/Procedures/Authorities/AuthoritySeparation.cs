using Daytwo.Agent.Machines;
using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Machines.Keys;
using Daytwo.Agent.Machines.Processes;
using Daytwo.Agent.Machines.State;
using Daytwo.Agent.Machines.Units;
using Daytwo.Agent.Procedures.Services;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Description;
using Daytwo.AgentApi.Facts;
using Daytwo.AgentApi.Keys;
using Daytwo.AgentApi.Members;
using Daytwo.AgentApi.State;
using static Daytwo.Agent.Machines.Keys.AuthorityFlags;

namespace Daytwo.Agent.Procedures.Authorities;

/// <summary>
/// Gives each CA files of its own on a machine that someone else set up, so that one can be replaced while the others stay. The usual
/// guides name the same <c>ca.crt</c>, and often the same certificate, for etcd, the API and the signer.
/// </summary>
/// <remarks>
/// Guarantees: the copies have the content, owner and mode of the originals, so nobody trusts anybody else afterwards. It can be repeated
/// after a crash. If a service does not work with the copies, all get their old flags back.
/// </remarks>
internal sealed class AuthoritySeparation(Machine machine)
{
    private const string Prefix = "daytwo-";

    private readonly MachineFiles _files = machine.Files;

    /// <param name="replaced">The CA that is about to be replaced.</param>
    /// <exception cref="HostException">A flag is not where Daytwo can change it; nothing was changed.</exception>
    public async Task Run(Authority replaced, HostDescription found, Action<string> progress, CancellationToken ct)
    {
        var named = AuthorityFlags.Files(found).ToArray();
        var copies = new Dictionary<string, string>(StringComparer.Ordinal);
        var moves = AllMoves(replaced, found, named, copies);
        var texts = Rewrite(moves);
        foreach (var (copy, original) in copies.Concat(moves.Select(move => KeyValuePair.Create(move.To, move.File.Path))))
        {
            _files.Duplicate(original, copy);
        }

        var before = texts.Keys.ToDictionary(path => path, path => _files.Read(path)!, StringComparer.Ordinal);
        try
        {
            await Install(texts);
        }
        catch (HostException e) when (moves.Length > 0)
        {
            await Install(before);
            throw new HostException($"{e.Message}. It has its old flags back", e);
        }

        async Task Install(Dictionary<string, string> files)
        {
            foreach (var unit in moves.Select(move => move.File.Program.Unit).Distinct())
            {
                new RestartJournal(_files).Need(unit);
            }

            await _files.Replace(files, ct);
            // etcd first, which restarts the apiserver beside it.
            var units = named.Select(file => file.Program).OrderBy(program => program.Name, StringComparer.Ordinal);
            await new ServiceHealth(machine).RestartPending(units.Select(program => program.Unit).Distinct(), progress, ct);
        }
    }

    /// <summary>The units that <see cref="Run"/> would restart. Changes nothing.</summary>
    /// <inheritdoc cref="Run"/>
    public IEnumerable<string> Plan(Authority replaced, HostDescription found)
    {
        var moves = AllMoves(replaced, found, [.. AuthorityFlags.Files(found)], []);
        _ = Rewrite(moves);
        return moves.Select(move => move.File.Program.Unit);
    }

    private Move[] AllMoves(Authority replaced, HostDescription found, NamedFile[] named, Dictionary<string, string> copies) =>
    [
        .. Moves(Authority.Etcd, "etcd-", found, named, copies),
        .. Moves(Authority.FrontProxy, "front-proxy-", found, named, copies),
        .. replaced == Authority.Cluster ? MovesOfSigner(found, named) : [],
    ];

    /// <summary>All files of a CA, if it shares one of them or its key with another.</summary>
    /// <param name="copies">Gets the copy of its key, which no flag names.</param>
    private IEnumerable<Move> Moves(
        Authority authority, string name, HostDescription found, NamedFile[] named, Dictionary<string, string> copies)
    {
        var places = new AuthorityFiles(_files);
        if (!places.Know(authority))
        {
            return [];
        }

        var (own, key) = (named.Where(file => file.Authority == authority && _files.Exists(file.Path)).ToArray(), places.KeyOf(authority));
        var others = named.Where(file => file.Authority != authority).Select(file => file.Path)
            .Concat(found.ClusterTrust)
            .Concat(found.Kubeconfigs.Select(kubeconfig => kubeconfig.Certificate).OfType<string>());
        if (!Overlap(own.Select(file => file.Path).Concat(key is null ? [] : [key]), others))
        {
            return [];
        }

        if (key is not null && KeyPaths.KeyOf(Copy(places.CertificateOf(authority), name)) is var copy && copy != key)
        {
            copies[copy] = key;
        }

        return own.Select(file => new Move(file, Copy(file.Path, name))).Where(move => move.To != move.File.Path);
    }

    /// <summary>kube-controller-manager signs only with a certificate that is alone in its file, while the others must list two.</summary>
    private IEnumerable<Move> MovesOfSigner(HostDescription found, NamedFile[] named)
    {
        var trusting = Trusting(found, Authority.Cluster).ToArray();
        if (named.FirstOrDefault(file => file.Flag.StartsWith("service-account-", StringComparison.Ordinal) && Overlap([file.Path], trusting))
            is { } shared)
        {
            throw new HostException(
                $"--{shared.Flag} of {shared.Program.Name} names the CA file {shared.Path}, so tokens would fail with a new CA: give it a copy "
                + "made with 'cp -p', and restart it");
        }

        // An ordinary certificate in these flags counts, too: the one that a server shows gets a chain.
        var others = named.Where(file => !IsSigning(file.Flag)).Select(file => file.Path).Concat(trusting).ToArray();
        return named
            .Where(file => IsSigning(file.Flag) && _files.Exists(file.Path) && Overlap([file.Path], others))
            .Select(file => new Move(file, Copy(file.Path, "signing-")));
    }

    /// <summary>The units with other flags, and the machine's note of where things are.</summary>
    private Dictionary<string, string> Rewrite(Move[] moves)
    {
        var texts = new Dictionary<string, string>(StringComparer.Ordinal);
        if (moves.Length == 0)
        {
            return texts;
        }

        foreach (var (file, to) in moves)
        {
            if (file.Program.Flags.ContainsKey("config-file") || !new UnitFiles(_files).ChangeFlag(file.Program.Unit, file.Flag, to, texts))
            {
                throw new HostException(
                    $"{file.Program.Name} shares files with another CA, and Daytwo can change --{file.Flag} only in a unit or environment file "
                    + $"under /etc: give the {file.Authority} CA, its key and its certificates copies of their own, such as {to}");
            }
        }

        if (ProfileFile.Read(_files) is not { } profile)
        {
            return texts;
        }

        var etcd = moves.Where(move => move.File.Authority == Authority.Etcd).ToArray();
        texts[HostProfile.Path] = (profile with
        {
            Etcd = profile.Etcd is { } access
                ? new EtcdAccess(access.Address, Moved(etcd, access.Authority), Moved(etcd, access.Certificate), Moved(etcd, access.Key))
                : null,
            Components = [.. profile.Components.Select(component => component with { Certificates = [.. StillNamed(component)] })],
        }).ToJson();
        return texts;

        IEnumerable<string> StillNamed(HostComponent component)
        {
            var own = moves.Where(move => move.File.Program.Unit == component.Unit).ToArray();
            return component.Certificates.Select(path => Moved(own, path)).Distinct();
        }

        static string Moved(Move[] some, string path) => some.FirstOrDefault(move => move.File.Path == path)?.To ?? path;
    }

    private bool Overlap(IEnumerable<string> some, IEnumerable<string> others) =>
        some.Select(_files.Resolve).Intersect(others.Select(_files.Resolve)).Any();

    /// <summary>Beside the original, where its program can read it.</summary>
    private static string Copy(string path, string name) => Path.GetFileName(path).StartsWith(Prefix + name, StringComparison.Ordinal)
        ? path
        : $"{Path.GetDirectoryName(path)}/{Prefix}{name}{Path.GetFileName(path)}";

    /// <summary>A flag that gets a copy of its file.</summary>
    private sealed record Move(NamedFile File, string To);
}
