using Daytwo.AgentApi.Authorities;
using Daytwo.AgentApi.Keys;
using Daytwo.AgentApi.State;
using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Crds.Rotations;
using Daytwo.Operator.Hosts;

namespace Daytwo.Operator.CertRotations;

/// <summary>
/// Plans the replacement of a certificate authority. Every step follows from what the machines report, so that it goes on wherever it was
/// interrupted, and in the same way back.
/// </summary>
internal sealed class AuthorityPlan
{
    private readonly AuthorityName _name;
    private readonly CertRotationSpec _spec;
    private readonly AuthorityProgress _progress;
    private readonly AuthorityMember[] _members;
    private readonly AuthorityMember[] _controllers;
    private string? _certificate;

    private AuthorityPlan(AuthorityName name, CertRotation rotation, AuthorityMember[] members, AuthorityMember[] controllers)
    {
        (_name, _spec, _members, _controllers) = (name, rotation.Spec, members, controllers);
        _progress = rotation.Status.Authority ?? new AuthorityProgress();
        // The only machine that had its key was lost, and nobody trusts it yet.
        var isLost = _progress is { Phase: AuthorityPhase.Preparing, Signer: { } made } && !controllers.Any(one => one.CanSignWith(made));
        if (_progress.Signer is null || isLost)
        {
            // Each time anew: just after a restore, the reports are those of the backup.
            var witness = controllers.FirstOrDefault(one => one.Successor is not null) ?? controllers[0];
            _progress = Begin(witness) with { Sealed = _progress.Sealed };
        }

        Target = _spec.Undo
            ? _progress.Previous
            : _progress.Signer ?? controllers.FirstOrDefault(controller => controller.HasNew)?.Successor;
    }

    /// <summary>The authority that should sign in the end; null before it exists.</summary>
    private string? Target { get; }

    public static RotationPlan Of(RotationSeen seen, AuthorityName name)
    {
        var members = AuthorityMember.Of(seen.Hosts, name);
        var controllers = members.Where(member => member.Signer is not null).ToArray();
        if (controllers.Length == 0)
        {
            return Held(
                "NotOurs",
                members.Length == 0
                    ? "No machine reports this CA: the cluster does not use one, or its agents are older than the operator"
                    : "No control plane machine has the key of this CA: put it next to the CA's certificate on each, as ca.key for ca.crt");
        }

        if (IsOutdated(seen.Rotation, controllers))
        {
            var over = $"This replacement is over, and cannot be undone or repeated. The machines sign with {controllers[0].Signer}";
            return new RotationPlan(seen.Rotation.Status, [], null) { Settled = over };
        }

        // Each machine would say so when its turn comes, but by then others have restarted.
        if (seen.Rotation.Status.Authority is null && ObjectionToStart(members, name) is { } objection)
        {
            return Held("NotOurs", objection);
        }

        // Machines whose agent has not reported yet probably trust only the old CA, and would be cut off without it.
        var silent = seen.Hosts
            .Where(host => host.Status is { ReportedAt: null, Authorities: null })
            .Select(host => host.Metadata.Name)
            .ToArray();
        return silent.Length > 0 && seen.Rotation.Status.Authority?.Phase != AuthorityPhase.Complete
            ? Held(
                "NeverReported",
                $"The agent of {string.Join(", ", silent)} has never reported, so it is unknown which CAs are trusted there: start the machine, or remove it from the cluster")
            : new AuthorityPlan(name, seen.Rotation, members, controllers).Make(seen);

        RotationPlan Held(string reason, string message) => new(seen.Rotation.Status, [], null) { Fault = (reason, message) };
    }

    /// <summary>Whether it is complete, and the machines have gone on since. It must not work against a later replacement.</summary>
    private static bool IsOutdated(CertRotation rotation, AuthorityMember[] controllers)
    {
        if (rotation.Status.Authority is not { Phase: AuthorityPhase.Complete } done)
        {
            return false;
        }

        // A later replacement may take up the CA that an undone one has made.
        if (rotation.Spec.Undo && controllers.Any(one => one.Signer != done.Previous || one.Successor is not null))
        {
            return true;
        }

        return controllers.Any(one => IsLater(one.Signer) || IsLater(one.Successor));

        bool IsLater(string? authority) => authority is not null && authority != done.Signer && authority != done.Previous;
    }

    private static string? ObjectionToStart(AuthorityMember[] members, AuthorityName name)
    {
        if (name == AuthorityName.Etcd && members.FirstOrDefault(member => member.Host.Status.Role == HostRole.Etcd) is { } alone)
        {
            return $"{alone.Name} runs etcd without kube-apiserver, and the key of a new CA reaches no such machine: replace this CA "
                + "by hand, as docs/reference/adopting.md says";
        }

        return members.FirstOrDefault(member => member is { Signer: null, Host.Status.Role: HostRole.Controller }) is { } keyless
            ? $"{keyless.Name} lacks the key of this CA: put it next to the CA's certificate there, as ca.key for ca.crt"
            : null;
    }

    /// <summary>
    /// Where a replacement begins. Another object may have begun it: then the controller signs with the new authority already, and the old
    /// one, for which nobody vouches, is left as the way back. Other controllers may have dropped the old one already.
    /// </summary>
    private static AuthorityProgress Begin(AuthorityMember controller) => controller.Successor is not null && !controller.HasNew
        ? new AuthorityProgress { Signer = controller.Signer, Previous = controller.Successor }
        : new AuthorityProgress { Previous = controller.Signer };

    private RotationPlan Make(RotationSeen seen)
    {
        if (!_spec.Undo && Target is not null && Target == _progress.Previous)
        {
            var same = $"The new CA {Target} is the one in use, so nothing would be replaced: create this CertRotation again";
            return new RotationPlan(seen.Rotation.Status, [], null) { Fault = ("SameKey", same), Settled = same };
        }

        var (phase, orders) = Steps().First(step =>
            step.Orders.Length > 0 || step.Phase is AuthorityPhase.Overlapping or AuthorityPhase.Complete);
        // Each machine that drops the old CA changes the copy again, so only the first one waits.
        var beginsToDrop = phase == AuthorityPhase.Distrusting
            && _progress.Phase is not (AuthorityPhase.Distrusting or AuthorityPhase.Complete);
        if (beginsToDrop && !_spec.Undo && CopyWait.Of(seen) is { } waiting)
        {
            var held = _progress with { Phase = AuthorityPhase.Overlapping, Signer = Target, Sealed = null, Restarts = Restarts() };
            return new RotationPlan(seen.Rotation.Status with { Authority = held }, [], null)
            {
                Fault = CopyWait.Fault(seen, waiting),
                Settled = waiting,
            };
        }

        // A machine reports its new files while its programs are still restarting.
        phase = phase == AuthorityPhase.Complete && seen.Task is not null ? AuthorityPhase.Distrusting : phase;
        var progress = _progress with
        {
            Phase = phase,
            Signer = _progress.Signer ?? Target,
            Sealed = phase == AuthorityPhase.Preparing ? _progress.Sealed : null,
            Restarts = phase == AuthorityPhase.Complete ? null : Restarts(),
        };
        // Certificates whose keys Daytwo does not know.
        var holdouts = _members.SelectMany(member => member.SignedByOthers(Target).Select(certificate => $"{certificate.Path} of {member.Name}"));
        var dropped = _spec.Undo ? progress.Signer : progress.Previous;
        return new RotationPlan(seen.Rotation.Status with { Authority = progress }, orders, null)
        {
            IsOldTrusted = phase == AuthorityPhase.Complete && dropped != Target && seen.Aggregated.Contains(dropped ?? ""),
            Pending = $"{phase}: {orders.Length} {(orders.Length == 1 ? "machine" : "machines")} to go",
            Settled = phase == AuthorityPhase.Complete
                ? $"{Target} is the only trusted CA"
                    + (_name == AuthorityName.Etcd ? "" : ". Restart metrics-server and other aggregated APIs, which may trust the old one until then: 'kubectl get apiservices' shows them")
                : "All machines use the new CA and trust both. Renew what people and programs elsewhere use, such as kubeconfigs, then set spec.distrustOld to true",
            Fault = phase == AuthorityPhase.Overlapping && holdouts.Any()
                ? ("StillInUse", "Still signed by the old CA: " + string.Join(", ", holdouts))
                : null,
        };
    }

    /// <summary>All steps in their order, with what is left of each.</summary>
    private IEnumerable<(AuthorityPhase Phase, MachineEffect.Order[] Orders)> Steps()
    {
        yield return (AuthorityPhase.Preparing, Prepare());
        yield return (AuthorityPhase.Trusting, Trust());
        yield return (AuthorityPhase.Signing, Sign());
        yield return (AuthorityPhase.Renewing, Renew());
        var isOldInUse = _members.Any(member => member.SignedByOthers(Target).Any());
        if (isOldInUse || (!_spec.DistrustOld && !_spec.Undo && _members.Any(member => member.Trusted.Count > 1)))
        {
            yield return (AuthorityPhase.Overlapping, []);
        }

        yield return (AuthorityPhase.Distrusting, Distrust());
        yield return (AuthorityPhase.Complete, []);
    }

    /// <summary>One controller makes the authority, and the others get its key from it.</summary>
    private MachineEffect.Order[] Prepare()
    {
        var without = _controllers.Where(controller => Target is null || !controller.CanSignWith(Target)).ToArray();
        var ready = without.Where(controller => _progress.Sealed?.ContainsKey(controller.Name) == true).ToArray();
        if (without.Length == 0 || ready.Length > 0)
        {
            return
            [
                .. ready.Select(controller => controller.Order(
                    new AuthorityOrder { Name = _name, Step = AuthorityStep.Receive, Sealed = _progress.Sealed![controller.Name] })),
            ];
        }

        var owner = _controllers.Except(without).FirstOrDefault() ?? _controllers[0];
        var receivers = without.Where(other => other != owner).ToDictionary(other => other.Name, other => other.Host.Status.AgentCertificate ?? "");
        return
        [
            owner.Order(new AuthorityOrder
            {
                Name = _name,
                Step = AuthorityStep.Prepare,
                Receivers = receivers.Count == 0 ? null : receivers,
            }),
        ];
    }

    private MachineEffect.Order[] Trust()
    {
        var successor = _controllers.FirstOrDefault(controller => controller.Successor == Target)?.Authority.Successor;
        return
        [
            .. _members.Where(member => !member.Trusted.Contains(Target!)).Select(member => member.Order(new AuthorityOrder
            {
                Name = _name,
                Step = AuthorityStep.Trust,
                Certificates = [.. member.Authority.Certificates ?? [], Certificate()],
                Cross = successor?.Cross,
            })),
        ];
    }

    private MachineEffect.Order[] Sign() =>
    [
        .. _controllers.Where(controller => controller.Signer != Target)
            .Select(controller => controller.Order(new AuthorityOrder { Name = _name, Step = AuthorityStep.Sign, Signer = Target })),
    ];

    /// <summary>This includes the certificates that agents and kubelets would renew themselves, months later.</summary>
    private MachineEffect.Order[] Renew() =>
    [
        .. from member in _members
           let paths = member.SignedByOthers(Target)
               .Where(certificate => certificate is { Renewable: true } or { SelfRenewing: true } || certificate.Path == KeyPaths.Agent)
               .Select(certificate => certificate.Path)
               .Take(LeafPlan.MaxPerOrder)
               .ToArray()
           where paths.Length > 0
           select new MachineEffect.Order(member.Host, new HostTaskSpec { Renew = new RenewOrder { Certificates = paths } }),
    ];

    private MachineEffect.Order[] Distrust() =>
    [
        .. _members.Where(member => member.Trusted.Count > 1).Select(member => member.Order(
            new AuthorityOrder { Name = _name, Step = AuthorityStep.Trust, Certificates = [Certificate()] })),
    ];

    /// <summary>The certificate of the target, which a controller can sign with or trusts.</summary>
    private string Certificate() => _certificate ??= _controllers
        .SelectMany(controller => (controller.Authority.Certificates ?? []).Append(controller.Authority.Successor?.Certificate ?? ""))
        .First(certificate => certificate.Length > 0 && AuthorityId.Of(certificate) == Target);

    /// <summary>What restarts when the old authority is no longer trusted.</summary>
    private string[] Restarts()
    {
        var readers = AuthorityReaders.Of(Enum.Parse<Authority>(_name.ToString()));
        return
        [
            .. from member in _members
               from program in member.Host.Status.Programs ?? []
               where readers.Contains(program.Name)
               select $"{member.Name}: {program.Unit}",
        ];
    }
}
