using Daytwo.Backup.Pruning;

namespace Daytwo.Unit.Tests.Backup.Pruning.Histories;

/// <summary>Draws what two clusters, their clones and their people do to one store, and has each deletion judged.</summary>
internal sealed class History
{
    private const int Steps = 40;

    private static readonly string?[] Keys = ["k1", "k1", "k2", null];

    private readonly Truth _truth = new();
    private readonly List<Life> _lives = [];
    private readonly HashSet<string> _copied = [];
    private readonly Random _random;
    private readonly ProductSide _product;
    private readonly Judge _judge;
    private int _names;

    public History(int seed) => (_random, _product, _judge) = (new Random(seed), new ProductSide(_truth), new Judge(_truth));

    /// <summary>Changes each plan before it is judged, to show that the judge notices.</summary>
    public Func<DeletionPlan, DeletionPlan> Tamper { get; init; } = plan => plan;

    public List<string> Findings { get; } = [];

    /// <summary>What happened up to the first finding, to understand it.</summary>
    public List<string> Log { get; } = [];

    public int Deleted { get; private set; }

    public History Play()
    {
        Found("cafe");
        Action<Life>[] events =
        [
            Schedule, Schedule, Schedule, Schedule, Schedule, Schedule, BackupNow, BackupNow, ByHand, Prune, OneOff, TogglePin, ChangeKey,
            Recreate, Restore, Restore, TakeOver, End, PruneAsOwner, _ => Found(Chance(2) ? "cafe" : NewName()),
        ];
        for (var step = 0; step < Steps; step++)
        {
            Pass(Chance(4) ? TimeSpan.FromHours(_random.Next(1, 200)) : TimeSpan.FromMinutes(_random.Next(6, 90)));
            var life = One(_lives);
            if (Chance(3))
            {
                Upgrade(life);
            }

            var next = life.HasOldOperator ? One<Action<Life>>([Schedule, BackupNow]) : One(events);
            Note($"{_truth.Now:MM-dd HH:mm} {next.Method.Name} in {life}");
            next(life);
        }

        GrowOld(One(_lives));
        return this;
    }

    private void Note(string line)
    {
        if (Findings.Count == 0)
        {
            Log.Add(line);
        }
    }

    private bool Chance(int oneIn) => _random.Next(oneIn) == 0;

    private T One<T>(IReadOnlyList<T> choices) => choices[_random.Next(choices.Count)];

    private string NewName() => $"{0x100 + _names++:x}";

    private Rules DrawRules(bool mayBeContinuous) => new(
        _random.Next(1, 4),
        _random.Next(0, 4),
        Chance(3) ? TimeSpan.FromDays(_random.Next(1, 20)) : null,
        mayBeContinuous && Chance(2) ? TimeSpan.FromHours(_random.Next(2, 100)) : null);

    private void Pass(TimeSpan time)
    {
        _truth.Now += time;
        _lives.ForEach(life => life.Revision += _random.Next(1, 40));
        foreach (var line in _truth.Lines.Where(line => line.IsWritten))
        {
            line.Moments.Add((_truth.Now, line.Writer.Revision));
        }
    }

    /// <summary>Each cluster gets the same EtcdBackup, as from one Git repository.</summary>
    private void Found(string etcd)
    {
        if (_lives.Select(life => life.Cluster).Distinct().Count() == 2)
        {
            return;
        }

        // Files of changes cannot tell two clusters apart that run at the same time with one etcd id.
        var twins = _lives.FindAll(other => other.Etcd == etcd);
        if (twins.SelectMany(twin => twin.Objects).Any(backup => backup.Rules!.Window is not null))
        {
            return;
        }

        var life = new Life(NewName(), _truth.Now, etcd, revision: 100) { HasOldOperator = _lives.Count == 0 && Chance(3) };
        _lives.Add(life);
        foreach (var name in (string[])(Chance(2) ? ["prod"] : ["prod", "weekly"]))
        {
            var key = One(Keys);
            life.Objects.Add(new BackupObject(name, NewName(), key, DrawRules(mayBeContinuous: key is not null && twins.Count == 0)));
            _truth.Heirs[(life.Cluster, name)] = (life, name, _truth.Now);
            Start(life, life.Objects[^1]);
            Take(life, life.Objects[^1], Cause.Schedule);
        }
    }

    private void Upgrade(Life life)
    {
        if (life.HasOldOperator)
        {
            life.HasOldOperator = false;
            life.Objects.ForEach(backup => Look(life, backup));
        }
    }

    /// <summary>An operator begins to work for an EtcdBackup.</summary>
    private void Start(Life life, BackupObject backup)
    {
        _truth.Lines.FindAll(line => (line.Writer, line.Name) == (life, backup.Name)).ForEach(line => line.IsWritten = false);
        Look(life, backup, mayDelete: false);
        if (backup.Rules!.Window is not null)
        {
            Pass(TimeSpan.FromSeconds(2));
            _truth.Lines.Add(new Line(life, backup.Name, backup.Key!, _truth.Now));
            Take(life, backup, Cause.Schedule);
        }
    }

    private void Take(Life life, BackupObject? backup, Cause cause, string? key = null)
    {
        Pass(TimeSpan.FromSeconds(_random.Next(1, 200)));
        var id = NewName();
        BackupObject[] content = [.. life.Objects.Select(one => one with { CurrentRun = ReferenceEquals(one, backup) ? id : null })];
        var snapshot = new Snapshot(id, life, backup?.Name, cause, backup is null ? key : backup.Key, _truth.Now, life.Revision, content);
        _truth.Snapshots.Add(snapshot);
        _product.Store(snapshot, backup);
        Note($"  {id}: {cause} of {backup?.Name} with {snapshot.Key} in {life}, generation {backup?.Generation}");
        backup?.LastSuccess = id;
    }

    private void Look(Life life, BackupObject backup, bool mayDelete = true, bool isDeleted = false)
    {
        if (!life.HasOldOperator && _product.Look(life, backup, isDeleted) is var plan && mayDelete)
        {
            CarryOut(new Actor(life, backup.Name, backup.Key, isDeleted ? null : backup.Rules), plan);
        }
    }

    private void CarryOut(Actor actor, DeletionPlan plan)
    {
        plan = Tamper(plan);
        var obsolete = plan.Obsolete.Select(id => id.Value).ToHashSet();
        var deleted = _truth.Snapshots.FindAll(snapshot => obsolete.Contains(snapshot.Id));
        var cuts = plan.Changes.Join(_truth.Lines, changes => changes.Line, ProductSide.IdOf, (changes, line) => (line, changes.Before))
            .ToDictionary(cut => cut.line, cut => cut.Before - ((cut.Before - cut.line.First) % Line.PerFile));
        Note($"  {actor} deletes {string.Join(' ', obsolete)}, cuts {cuts.Count}; {plan.Doubt?.Reason}");
        Findings.AddRange(_judge.Broken(actor, deleted, cuts));
        Deleted += _truth.Snapshots.RemoveAll(snapshot => obsolete.Contains(snapshot.Id));
        foreach (var (line, first) in cuts)
        {
            line.First = first;
        }

        _truth.Lines.RemoveAll(line => line.First > line.Moments[^1].Revision);
    }

    private void Schedule(Life life)
    {
        var backup = One(life.Objects);
        Take(life, backup, Cause.Schedule);
        Look(life, backup);
    }

    /// <summary>By a person, or by cron.</summary>
    private void BackupNow(Life life)
    {
        var backup = One(life.Objects);
        for (var left = Chance(8) ? 30 : _random.Next(1, 3); left > 0; left--)
        {
            Take(life, backup, Cause.BackupNow);
        }

        Look(life, backup);
    }

    private void ByHand(Life life)
    {
        var key = One(Keys);
        for (var left = Chance(10) ? 28 : _random.Next(1, 4); left > 0; left--)
        {
            Take(life, null, Cause.WithoutKubernetes, key);
        }
    }

    private void Prune(Life life)
    {
        var person = new Actor(life, null, One(Keys), DrawRules(mayBeContinuous: false));
        CarryOut(person, _product.Prune(person));
    }

    /// <summary>A person prunes for an EtcdBackup, with rules of their own. Without --keep-changes every moment stays.</summary>
    private void PruneAsOwner(Life life)
    {
        var (backup, rules) = (One(life.Objects), DrawRules(mayBeContinuous: true));
        var heir = _truth.Heirs[(life.Cluster, backup.Name)];
        var person = new Actor(heir.Life, heir.Name, backup.Key, rules with { Window = rules.Window ?? TimeSpan.FromDays(9999) });
        CarryOut(person, _product.PruneAsOwner(life, backup, rules));
    }

    private void OneOff(Life life)
    {
        var once = new BackupObject("once-" + NewName(), NewName(), One(Keys), Rules: null);
        Take(life, once, Cause.OneOff);
        if (Chance(2))
        {
            _truth.Heirs[(life.Cluster, once.Name)] = (life, once.Name, _truth.Now);
            Look(life, once, isDeleted: true);
        }
    }

    private void TogglePin(Life life)
    {
        if (_truth.Snapshots.Count > 0 && One(_truth.Snapshots) is var snapshot && !(snapshot.IsPinned = !snapshot.IsPinned))
        {
            snapshot.StaysUntil = default;
            _product.Unpin(snapshot);
        }
    }

    private void ChangeKey(Life life)
    {
        life.Objects[0] = life.Objects[0] with { Key = "k" + NewName() };
        Start(life, life.Objects[0]);
    }

    /// <summary>The EtcdBackup is deleted, perhaps with deletionPolicy Delete, and applied again.</summary>
    private void Recreate(Life life)
    {
        // With its status it would forget which of two copies of the same machines it is.
        if (_copied.Contains(life.Etcd))
        {
            return;
        }

        var old = life.Objects[0];
        Look(life, old, isDeleted: Chance(2));
        life.Objects[0] = new BackupObject(old.Name, NewName(), old.Key, old.Rules);
        Start(life, life.Objects[0]);
    }

    /// <summary>In place of the cluster or as its clone; by Daytwo, or by hand.</summary>
    private void Restore(Life original)
    {
        var isByHand = Chance(2);
        var candidates = _truth.Snapshots.FindAll(one => one.Taker.Cluster == original.Cluster && (!isByHand || one.Name is not null));
        if (candidates.Count == 0)
        {
            return;
        }

        var source = One(candidates);
        var keepsId = isByHand && Chance(3) && source.Content.All(backup => HasLaterSnapshot(source, backup));
        var life = new Life(original.Cluster, original.ClusterCreatedAt, keepsId ? source.Taker.Etcd : NewName(), source.Revision)
        {
            Source = source,
            Epoch = isByHand ? source.Taker.Epoch : _truth.Now.ToUnixTimeSeconds(),
            Objects = [.. source.Content.Select(backup => backup with { })],
        };
        _copied.UnionWith(keepsId ? [life.Etcd] : []);
        life.Revision += keepsId ? 0 : 1_000_000_000;
        if (!isByHand)
        {
            _product.Restore(source);
        }

        source.StaysUntil = _truth.Now.AddDays(30);
        if (Chance(2) || _lives.Count > 3)
        {
            Stop(original);
        }

        _lives.Add(life);
        Note($"  {source.Id} becomes {life}, by hand: {isByHand}");
        life.Objects.ForEach(backup => Look(life, backup, mayDelete: false));
        foreach (var backup in life.Objects)
        {
            var taken = _truth.Snapshots.FindAll(one => (one.Taker.Cluster, one.Name) == (life.Cluster, backup.Name));
            taken.FindAll(one => one.At > source.At || one == taken[^1]).ForEach(one => one.StaysUntil = source.StaysUntil);
            Inherit(life, backup.Name);
        }

        life.Objects.ForEach(backup => Start(life, backup));
    }

    /// <summary>A copy of whole machines has the same etcd id, and shows only in a revision that has gone back.</summary>
    private bool HasLaterSnapshot(Snapshot source, BackupObject backup) => backup is { Generation: not null, Rules.Window: null }
        && _truth.Snapshots.Any(one => one.Taker == source.Taker && one.Name == backup.Name && one.Key == backup.Key
            && one.Revision > source.Revision && one.Content.Any(own => own.Generation == backup.Generation));

    /// <summary>What a cluster has taken over passes to its restored self, if that remembers it.</summary>
    private void Inherit(Life life, string name)
    {
        foreach (var (owner, heir) in _truth.Heirs.ToArray())
        {
            if (owner == (life.Cluster, name) || (heir.Life.Cluster, heir.Name) == (life.Cluster, name))
            {
                _truth.Heirs[owner] = (life, name, _truth.Now);
            }
        }
    }

    private void TakeOver(Life life)
    {
        _lives.ForEach(Upgrade);
        var backup = life.Objects[0];
        var taken = _truth.Snapshots.FindAll(one => one.Name is not null && (one.Taker.Cluster != life.Cluster || one.Name == backup.Name));
        backup.TakeOver = $"{string.Join(',', taken.SelectMany(_product.OwnersOf).Distinct())} {NewName()}";
        Look(life, backup, mayDelete: false);
        taken.FindAll(snapshot => snapshot.IsOfOldOperator).ForEach(snapshot => snapshot.TakenBy = (life.Cluster, backup.Name));
        taken.ForEach(snapshot => _truth.Heirs[(snapshot.Taker.Cluster, snapshot.Name!)] = (life, backup.Name, _truth.Now));
        Inherit(life, backup.Name);
    }

    private void End(Life life)
    {
        if (_lives.Count > 1)
        {
            Stop(life);
        }
    }

    private void Stop(Life life)
    {
        _lives.Remove(life);
        _truth.Lines.FindAll(line => line.Writer == life).ForEach(line => line.IsWritten = false);
    }

    /// <summary>One cluster is left. Its person ends every doubt, and it runs until all that only time keeps has expired.</summary>
    private void GrowOld(Life life)
    {
        _lives.FindAll(other => other != life).ForEach(Stop);
        TakeOver(life);
        for (var day = 0; day < 10; day++)
        {
            Pass(TimeSpan.FromDays(day == 0 ? 31 : 1));
            Take(life, life.Objects[0], Cause.Schedule);
            Look(life, life.Objects[0]);
        }

        Findings.AddRange(_judge.Hoarded(new Actor(life, life.Objects[0].Name, life.Objects[0].Key, life.Objects[0].Rules)));
        var person = new Actor(life, null, "k1", new Rules(1, 0, null, null));
        Take(life, null, Cause.WithoutKubernetes, person.Key);
        CarryOut(person, _product.Prune(person));
        Findings.AddRange(_judge.Hoarded(person));
    }
}
