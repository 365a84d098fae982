using System.Globalization;
using System.Net;
using System.Text;
using Daytwo.Cloud;
using Daytwo.Cloud.Catalog;
using Daytwo.LocalCloud.Faults;

namespace Daytwo.LocalCloud.Model;

/// <summary>The instances of an account, and the limits that EC2 sets it. Refuses with EC2's codes.</summary>
internal sealed class Account(IReadOnlyList<LocalSubnet> subnets, IFaults faults, TimeProvider time)
{
    /// <summary>How long EC2 lists instances that ended.</summary>
    private static readonly TimeSpan Remembered = TimeSpan.FromHours(1);

    /// <summary>The error by which EC2 says yes to a question.</summary>
    public const string DryRun = "DryRunOperation";

    private static readonly TimeSpan InterruptionNotice = TimeSpan.FromMinutes(2);

    /// <summary>For how long nobody else gets the address of a terminated instance.</summary>
    private static readonly TimeSpan AddressRest = TimeSpan.FromSeconds(20);

    private readonly SortedDictionary<string, Machine> _machines = new(StringComparer.Ordinal);
    private readonly Dictionary<(string Zone, string Token), (string Values, Machine Machine)> _launches = [];
    private readonly Dictionary<string, AddressPool> _addresses = subnets.ToDictionary(s => s.Id, s => new AddressPool(s.Range));
    private readonly Dictionary<Offering, int> _inUse = [];
    private readonly PriorityQueue<Machine, DateTimeOffset> _due = new();
    private int _launched;

    /// <summary>Null as long as nobody listens.</summary>
    public EventQueue? Events { get; set; }

    public Dictionary<Offering, int> Limits { get; } = [];

    /// <summary>In virtual processors, for each group of families, as <see cref="QuotaGroup"/> has them.</summary>
    public Dictionary<(string Group, Capacity Capacity), int> Quotas { get; } = [];

    /// <summary>Images for another architecture than amd64, and null for those that were deregistered.</summary>
    public Dictionary<string, string?> Images { get; } = new(StringComparer.Ordinal);

    /// <summary>Whether the account has the role without which no spot instance starts.</summary>
    public bool HasSpotRole { get; set; } = true;

    /// <summary>No instance starts in it, and instances cannot be listed.</summary>
    public string? FailedZone { get; set; }

    public IEnumerable<string> Zones => subnets.Select(subnet => subnet.Zone).Distinct();

    public SecurityGroups Groups { get; } = new(time);

    public RouteTables Routes => field ??= new RouteTables(this);

    /// <summary>Every instance that EC2 still remembers, whether requests find it or not.</summary>
    public IReadOnlyList<Instance> All()
    {
        var now = Settle();
        return [.. _machines.Values.Select(m => m.Describe(now))];
    }

    public Instance Run(InstanceLaunch launch)
    {
        var now = Settle();
        Check(launch);
        CheckImage(launch);
        var subnet = SubnetOf(launch.SubnetId);
        var values = Values(launch);
        if (_launches.TryGetValue((subnet.Zone, launch.Token), out var earlier))
        {
            return earlier.Values != values
                ? throw new Refusal("IdempotentParameterMismatch", "The client token was used for a launch with other arguments.")
                : earlier.Machine.State(now) == InstanceState.Terminated
                    ? throw new Refusal("IdempotentInstanceTerminated", "The client token belongs to an instance that is terminated.")
                    : earlier.Machine.Describe(now);
        }

        var fate = faults.FateOf(launch);
        CheckRoom(new Offering(launch.Type, subnet.Zone, launch.Capacity), subnet, fate);
        var machine = new Machine
        {
            Id = string.Create(CultureInfo.InvariantCulture, $"i-{++_launched:x17}"),
            Launch = launch,
            Zone = subnet.Zone,
            Address = launch.PrivateAddress is { } wanted ? _addresses[subnet.Id].Take(wanted) : _addresses[subnet.Id].Take(),
            Launched = now,
            Found = now + fate.HiddenFor,
        };
        _machines.Add(machine.Id, machine);
        Events?.Started(machine);
        _launches.Add((subnet.Zone, launch.Token), (values, machine));
        _inUse[machine.Offering] = _inUse.GetValueOrDefault(machine.Offering) + 1;
        if (fate.InterruptedAfter is { } after)
        {
            Interrupt(machine, now + after);
        }

        return machine.Describe(now);
    }

    /// <param name="after">The last id of the page before; null for the first page.</param>
    public IReadOnlyList<Instance> List(string tag, string value, string? after = null)
    {
        var now = time.GetUtcNow();
        return
        [
            .. List()
                .Where(m => m.Launch.Tags.TryGetValue(tag, out var own) && own == value)
                .Where(m => after is null || string.CompareOrdinal(m.Id, after) > 0)
                .Select(m => m.Describe(now)),
        ];
    }

    /// <summary>Instances by their ids: works also while another zone fails.</summary>
    public IReadOnlyList<Instance> Describe(IReadOnlyList<string> ids) => [.. ids.Select(id => Find(id).Describe(time.GetUtcNow()))];

    /// <summary>The instance that was started for a token, if requests find it.</summary>
    public IReadOnlyList<Instance> OfToken(string token) =>
        [.. List().Where(m => m.Launch.Token == token).Select(m => m.Describe(time.GetUtcNow()))];

    public string? Architecture(string image) => Images.GetValueOrDefault(image, "amd64");

    public Instance Terminate(string id)
    {
        var machine = Find(id);
        End(machine, time.GetUtcNow(), "Client.UserInitiatedShutdown: User initiated shutdown");
        return machine.Describe(time.GetUtcNow());
    }

    /// <summary>Its state stays Running throughout. EC2 ignores the request for a terminated instance.</summary>
    public Instance Reboot(string id)
    {
        var machine = Find(id);
        if (machine.State(time.GetUtcNow()) == InstanceState.Running)
        {
            machine.Reboots++;
        }

        return machine.Describe(time.GetUtcNow());
    }

    public int Reboots(string id) => _machines[id].Reboots;

    public void Fail(string id, string why) => End(_machines[id], time.GetUtcNow(), $"Server.InternalError: {why}");

    public void Interrupt(string id) => Interrupt(_machines[id], time.GetUtcNow());

    public void WriteConsole(string id, string text) => _machines[id].Console.Append(text);

    public string? Console(string id) => Find(id).Console is { Length: > 0 } text ? text.ToString() : null;

    /// <returns>The instance as it is then.</returns>
    public Instance AllowForwarding(string id)
    {
        var machine = Find(id);
        if (machine.State(time.GetUtcNow()) is InstanceState.ShuttingDown or InstanceState.Terminated)
        {
            throw new Refusal("IncorrectInstanceState", $"The instance '{id}' is not in a state from which it can be modified.");
        }

        machine.Forwards = true;
        return machine.Describe(time.GetUtcNow());
    }

    public bool Forwards(string id) => _machines[id].Forwards;

    public string UserData(string id) => _machines[id].Launch.UserData;

    public IReadOnlyList<Subnet> Subnets(IReadOnlyList<string> ids)
    {
        Settle();
        return [.. ids.Select(SubnetOf).Select(s => new Subnet(s.Id, s.Zone, _addresses[s.Id].Free)
        {
            NetworkId = SecurityGroups.Network,
            Range = s.Range,
        })];
    }

    /// <summary>Answers whether the request is allowed, which EC2 does with an error in either case.</summary>
    public void CheckLaunch(InstanceLaunch launch)
    {
        // A question needs no token.
        Check(launch with { Token = DryRun });
        SubnetOf(launch.SubnetId);
        throw WouldSucceed();
    }

    /// <inheritdoc cref="CheckLaunch"/>
    public void CheckTerminate(IEnumerable<string> ids)
    {
        foreach (var id in ids)
        {
            Find(id);
        }

        throw WouldSucceed();
    }

    /// <summary>The instances that have these addresses.</summary>
    /// <param name="subnet">Null for the whole VPC.</param>
    public IReadOnlyList<Instance> Occupants(string? subnet, IReadOnlyCollection<string> addresses) =>
        [.. All().Where(i => (subnet is null || i.SubnetId == subnet) && addresses.Contains(i.PrivateAddress))];

    public void DeleteGroup(string id)
    {
        var now = Settle();
        if (_machines.Values.Any(m => m.State(now) != InstanceState.Terminated && m.Launch.SecurityGroupIds.Contains(id)))
        {
            throw new Refusal("DependencyViolation", $"resource {id} has a dependent object");
        }

        Groups.Delete(id);
    }

    private static Refusal WouldSucceed() =>
        new(DryRun, "Request would have succeeded, but DryRun flag is set.", HttpStatusCode.PreconditionFailed);

    private static void Check(InstanceLaunch launch)
    {
        if (launch.Token.Length is 0 or > 64 || !Ascii.IsValid(launch.Token))
        {
            throw new Refusal("InvalidParameterValue", $"The client token '{launch.Token}' is not 1 to 64 ASCII characters long.");
        }

        if (Encoding.UTF8.GetByteCount(launch.UserData) > 16 * 1024)
        {
            throw new Refusal("InvalidParameterValue", "User data is limited to 16384 bytes");
        }

        if (!launch.ImageId.StartsWith("ami-", StringComparison.Ordinal))
        {
            throw new Refusal("InvalidAMIID.Malformed", $"Invalid id: \"{launch.ImageId}\" (expecting \"ami-...\")");
        }
    }

    /// <summary>The families that share a quota.</summary>
    private static string QuotaGroup(string type) => type[0] switch
    {
        'g' or 'v' => "G and VT",
        'p' => "P",
        'x' => "X",
        _ => "Standard",
    };

    private static int Cpus(string type) => InstanceCatalog.Types.TryGetValue(type, out var known) ? known.Cpus : 1;

    /// <summary>All that a launch asks for, as text to compare.</summary>
    private static string Values(InstanceLaunch launch) => string.Join(
        '\n',
        [
            $"{launch.Type} {launch.SubnetId} {launch.ImageId} {launch.Capacity} {launch.InstanceProfile} {launch.RootVolume}",
            $"{launch.PrivateAddress} {launch.KeyPair}",
            string.Join(' ', launch.SecurityGroupIds),
            .. launch.Tags.OrderBy(t => t.Key, StringComparer.Ordinal).Select(t => $"{t.Key}={t.Value}"),
            launch.UserData,
        ]);

    /// <returns>All that requests find.</returns>
    private IEnumerable<Machine> List()
    {
        var now = Settle();
        return FailedZone is null
            ? _machines.Values.Where(m => m.Found <= now)
            : throw new Refusal("Unavailable", $"The service is unavailable in {FailedZone}.", HttpStatusCode.ServiceUnavailable);
    }

    private void CheckImage(InstanceLaunch launch)
    {
        if (Architecture(launch.ImageId) is not { } architecture)
        {
            throw new Refusal("InvalidAMIID.NotFound", $"The image id '[{launch.ImageId}]' does not exist");
        }

        if (InstanceCatalog.Types.TryGetValue(launch.Type, out var type) && type.Architecture != architecture)
        {
            throw new Refusal(
                "InvalidParameterValue",
                $"The architecture '{type.Architecture}' of the specified instance type does not match the architecture '{architecture}' of the specified AMI.");
        }

        if (launch.Capacity == Capacity.Spot && !HasSpotRole)
        {
            throw new Refusal(
                "AuthFailure.ServiceLinkedRoleCreationNotPermitted",
                "The provided credentials do not have permission to create the service-linked role for EC2 Spot Instances.",
                HttpStatusCode.Forbidden);
        }
    }

    private void CheckRoom(Offering offering, LocalSubnet subnet, Fate fate)
    {
        var quota = (QuotaGroup(offering.Type), offering.Capacity);
        var used = _inUse.Where(u => (QuotaGroup(u.Key.Type), u.Key.Capacity) == quota).Sum(u => u.Value * Cpus(u.Key.Type));
        if (used + Cpus(offering.Type) > Quotas.GetValueOrDefault(quota, int.MaxValue))
        {
            throw offering.Capacity == Capacity.Spot
                ? new Refusal("MaxSpotInstanceCountExceeded", "Max spot instance count exceeded")
                : new Refusal("VcpuLimitExceeded", "You have requested more vCPU capacity than your current vCPU limit allows.");
        }

        if (fate.FindsNoCapacity || offering.Zone == FailedZone
            || _inUse.GetValueOrDefault(offering) >= Limits.GetValueOrDefault(offering, int.MaxValue))
        {
            throw new Refusal(
                "InsufficientInstanceCapacity",
                $"We currently do not have sufficient {offering.Type} capacity in the Availability Zone you requested ({offering.Zone}).",
                HttpStatusCode.InternalServerError);
        }

        if (_addresses[subnet.Id].Free == 0)
        {
            throw new Refusal("InsufficientFreeAddressesInSubnet", $"There are not enough free addresses in subnet '{subnet.Id}'.");
        }
    }

    private LocalSubnet SubnetOf(string id) =>
        subnets.FirstOrDefault(s => s.Id == id)
        ?? throw new Refusal("InvalidSubnetID.NotFound", $"The subnet ID '{id}' does not exist");

    private Machine Find(string id)
    {
        var now = Settle();
        return _machines.TryGetValue(id, out var machine) && machine.Found <= now
            ? machine
            : throw new Refusal("InvalidInstanceID.NotFound", $"The instance ID '{id}' does not exist");
    }

    private void Interrupt(Machine machine, DateTimeOffset announced)
    {
        Events?.Interrupted(machine, announced);
        End(machine, announced + InterruptionNotice, "Server.SpotInstanceTermination: Spot instance termination");
    }

    private void End(Machine machine, DateTimeOffset at, string reason)
    {
        if (machine.End(at, reason))
        {
            Events?.Ended(machine, at);
            _due.Enqueue(machine, machine.Terminated);
        }
    }

    /// <summary>Frees what instances used that are terminated by now, and forgets them in time.</summary>
    /// <returns>Now.</returns>
    private DateTimeOffset Settle()
    {
        var now = time.GetUtcNow();
        while (_due.TryPeek(out var machine, out var due) && due <= now)
        {
            _due.Dequeue();
            if (!machine.IsReleased)
            {
                machine.IsReleased = true;
                _inUse[machine.Offering]--;
                _due.Enqueue(machine, machine.Terminated + AddressRest);
            }
            else if (!machine.HasLeftAddress)
            {
                machine.HasLeftAddress = true;
                _addresses[machine.Launch.SubnetId].Return(machine.Address);
                _due.Enqueue(machine, machine.Terminated + Remembered);
            }
            else if (machine.Terminated + Remembered <= now)
            {
                _machines.Remove(machine.Id);
            }
        }

        return now;
    }
}
