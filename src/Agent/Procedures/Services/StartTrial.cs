using Daytwo.Agent.Machines;
using Daytwo.Agent.Machines.Commands;
using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Machines.Processes;
using Daytwo.Agent.Machines.Services;
using Daytwo.Agent.Machines.Units;
using Daytwo.AgentApi;

namespace Daytwo.Agent.Procedures.Services;

/// <summary>Finds why a unit would not start, without starting it. Its program may have run for months since the mistake.</summary>
internal sealed class StartTrial(Machine machine, string program, string unit)
{
    private readonly MachineFiles _files = machine.Files;

    /// <summary>Whether etcd gets other data before its start, so that it does not matter where the present data is.</summary>
    public bool IsForRestore { get; init; }

    /// <returns>Cause and remedy of each.</returns>
    public async Task<List<string>> Obstacles(CancellationToken ct)
    {
        if (await MovedUnit.Objection(program, machine, ct) is { } moved)
        {
            return [moved];
        }

        var loaded = await machine.Components[unit].ReadStart(ct);
        List<string> obstacles = [.. loaded.Obstacles, .. OfUnit(loaded), .. await OfCommand(loaded, ct)];
        if (!loaded.IsEdited)
        {
            return obstacles;
        }

        // Many jobs let systemd read the units again.
        var edited = machine.Components[unit].NextCommand;
        return [.. obstacles.Union(await OfCommand(new ServiceStart(edited.Words, edited.User) { Variables = edited.Variables }, ct))];
    }

    private IEnumerable<string> OfUnit(ServiceStart start)
    {
        foreach (var path in start.NeededPaths.Where(path => !Path.Exists(_files.Locate(path))))
        {
            yield return $"{unit} would not start without {path}, which is missing: put it back, or take it out of the unit";
        }

        foreach (var fault in start.Programs.Distinct().Select(path => UnitProgram.Fault(path, _files)).OfType<string>())
        {
            yield return $"{unit} would not start, because {fault}";
        }

        if (start.RefusesRestarts)
        {
            yield return $"{unit} refuses restarts: remove its RefuseManualStart= and RefuseManualStop=, and run 'systemctl daemon-reload'";
        }
    }

    private async Task<List<string>> OfCommand(ServiceStart start, CancellationToken ct)
    {
        if (start.Words is [['/', ..] file, ..] && !_files.Exists(file))
        {
            return [$"{unit} starts {file}, which is missing: install it"];
        }

        if (program == "haproxy" && ClusterProcesses.ServiceOf(program, _files) is { } balancer)
        {
            return await HaproxyTrial.Obstacle(balancer, _files, ct) is { } refusal ? [refusal] : [];
        }

        // A wrapper must not be run on trial, and these two have other flags and formats than the programs of Kubernetes.
        if (program is "haproxy" or "daytwo" || start.Words is not [var first, ..] || Path.GetFileName(first) != program)
        {
            return [];
        }

        if (program == "containerd")
        {
            return await OfContainerd(start.Words, ct);
        }

        var flags = program == "etcd" ? EtcdSettings.Flags(start, _files) : ProgramFlags.Parse([.. start.Words.Skip(1)]);
        AddConfiguredFiles(flags);
        if (flags.ContainsKey("bootstrap-kubeconfig"))
        {
            // Such a kubelet writes the file when it is missing.
            flags.Remove("kubeconfig");
        }

        List<string> obstacles = [.. StartFiles.Obstacles(program, flags, _files), .. StartFiles.Denied(program, flags, _files)];
        if (obstacles.Count == 0 && flags.GetValueOrDefault("kubeconfig") is ['/', ..] kubeconfig && LoginFault(kubeconfig) is { } fault)
        {
            obstacles.Add($"{program} would not start with {kubeconfig}: {fault}. Correct that first");
        }

        if (program == "etcd")
        {
            obstacles.AddRange(OfEtcd(start, flags, (await machine.Components[unit].ReadState(ct)).MainProcess ?? 0));
        }

        if (await StartFlags.Unknown(start.Words, _files, ct) is { } unknown)
        {
            obstacles.Add($"{program} would not start with the flags of its unit: {unknown}. Correct the unit first");
        }

        return obstacles;
    }

    private IEnumerable<string> OfEtcd(ServiceStart start, Dictionary<string, string> flags, int process)
    {
        if (!IsForRestore && ServedData.Objection(process, machine.Components[unit].OpenFiles(process), flags, _files) is { } lost)
        {
            yield return lost;
        }

        foreach (var variable in EtcdSettings.Conflicts(start))
        {
            yield return $"etcd would not start, because {unit} sets {variable} and also the flag of that name: remove one of them";
        }

        var logs = flags.GetValueOrDefault("log-outputs", "").Split(',').Where(output => output.StartsWith('/'));
        foreach (var folder in logs.Select(Path.GetDirectoryName).OfType<string>().Where(folder => !_files.HasFolder(folder)))
        {
            yield return $"etcd would not start: the folder {folder} of its --log-outputs is missing. Create it for the user of {unit}";
        }
    }

    /// <summary>It prints its configuration, and ends. Its words are left out, because they may quote a registry's password.</summary>
    private async Task<List<string>> OfContainerd(IReadOnlyList<string> words, CancellationToken ct)
    {
        var file = _files.Locate(words[0]);
        if (!words[0].StartsWith('/') || !_files.IsExecutable(words[0]) || !FileTrail.IsSafeToRun(_files, file))
        {
            return [];
        }

        return await Command.Complaint(file, [.. words.Skip(1), "config", "dump"], ct) is null
            ? []
            : [$"containerd would not start: it refuses its configuration, as '{string.Join(' ', words)} config dump' shows. Correct that first"];
    }

    /// <summary>Adds the files that the program's configuration names, as the flags that would do the same.</summary>
    private void AddConfiguredFiles(Dictionary<string, string> flags)
    {
        (string Field, string Flag)[] alike =
        [
            ("tlsCertFile", "tls-cert-file"), ("tlsPrivateKeyFile", "tls-private-key-file"),
            ("authentication.x509.clientCAFile", "client-ca-file"), ("clientConnection.kubeconfig", "kubeconfig"),
        ];
        try
        {
            foreach (var (field, flag) in alike)
            {
                if (ProgramConfiguration.Field(field, flags, _files.Read) is { } path)
                {
                    flags.TryAdd(flag, path);
                }
            }
        }
        catch (HostException)
        {
            // StartFiles names a configuration that is not valid.
        }
    }

    private string? LoginFault(string kubeconfig)
    {
        try
        {
            var login = ProgramLogin.Read(kubeconfig, _files.Read(kubeconfig) ?? "");
            if (login.MissingContext is { } context)
            {
                return $"its current-context is '{context}', and it has no context of that name";
            }

            var missing = new[] { login.Authority, login.Certificate, login.Key }.OfType<PemPlace>().Where(one => !_files.Exists(one.Path));
            return missing.Select(one => $"it names {one.Path}, which is missing").FirstOrDefault();
        }
        catch (HostException)
        {
            // Without the reader's words: they may quote a key.
            return "it is not a kubeconfig that kubectl could use";
        }
    }
}
