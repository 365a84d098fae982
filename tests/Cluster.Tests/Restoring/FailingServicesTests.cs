using System.Reflection;
using Daytwo.Agent.Machines.Components;
using Daytwo.Agent.Machines.Units;
using Daytwo.AgentApi;
using Daytwo.Bootstrap;

namespace Daytwo.Cluster.Tests.Restoring;

/// <summary>A restore asks no API, only machines. So each request to a machine's systemd fails in turn, whichever there are.</summary>
[Trait("tier", "long")]
public sealed class FailingServicesTests
{
    private const string Secret = "/registry/secrets/default/one";
    private const string Cause = "systemd does not answer";

    [Fact]
    public async Task Restore_succeeds_or_says_why_not_and_the_same_command_then_finishes_it()
    {
        await using var machine = new RestoreMachine();
        await machine.StartEtcd();
        var revision = await machine.Put("/saved");
        var snapshot = await machine.Snapshot();
        var services = FailingServices.Around(machine);

        do
        {
            await machine.Put("/unsaved");
            services.FailNextInTurn();
            if (await Record.ExceptionAsync(() => machine.Restore(snapshot, revision)) is { } failure)
            {
                Assert.True(failure is HostException or BootstrapException, $"{failure}");
                Assert.Contains(Cause, failure.Message, StringComparison.Ordinal);
                await machine.Restore(snapshot, revision);
            }

            Assert.Equal(["/saved"], (await machine.Values()).Keys);
            Assert.Equal("kube-scheduler.service", machine.Host.Services.Started[^1]);
            machine.DeleteKeptData();
        }
        while (services.HasFailed);

        Assert.InRange(services.Failures, 20, int.MaxValue);
    }

    [Fact]
    public async Task No_failure_lets_a_snapshot_pass_whose_Secrets_cannot_be_read()
    {
        await using var machine = new RestoreMachine();
        await machine.StartEtcd();
        machine.Host.Write(RestoreMachine.EncryptionFile, Encrypted.Configuration("key1"));
        var revision = await machine.Put(Secret, Encrypted.Value(Secret, "lost"));
        var snapshot = await machine.Snapshot();
        var services = FailingServices.Around(machine);

        do
        {
            services.FailNextInTurn();

            var failure = await Assert.ThrowsAnyAsync<Exception>(() => machine.Restore(snapshot, revision));

            Assert.Contains(services.HasFailed ? Cause : "the key lost", failure.Message, StringComparison.Ordinal);
            Assert.Equal([EtcdServices.Etcd], machine.Host.Services.Started);
        }
        while (services.HasFailed);

        Assert.InRange(services.Failures, 10, int.MaxValue);
    }

    /// <summary>Passes requests on, except one: the first in the first round, the second in the second, and so on.</summary>
    private sealed class FailingServices
    {
        private int _requests;
        private int _round;

        public int Failures { get; private set; }

        public bool HasFailed => Failures == _round;

        public static FailingServices Around(RestoreMachine machine)
        {
            var failing = new FailingServices();
            machine.Machine = machine.Machine with
            {
                Services = failing.Before<IServices>(machine.Services),
                Components = failing.Before<IComponents>(machine.Services),
            };
            return failing;
        }

        public void FailNextInTurn() => (_requests, _round) = (0, _round + 1);

        private T Before<T>(T real)
            where T : class
        {
            var proxy = DispatchProxy.Create<T, Proxy>();
            ((Proxy)(object)proxy).Handle = (method, args) =>
            {
                // Properties only read files.
                if (!method.IsSpecialName && Interlocked.Increment(ref _requests) == _round)
                {
                    Failures++;
                    throw new HostException(Cause);
                }

                var result = method.Invoke(real, BindingFlags.DoNotWrapExceptions, null, args, null);
                return result is IComponent component ? Before(component) : result;
            };
            return proxy;
        }
    }

    public class Proxy : DispatchProxy
    {
        public Func<MethodInfo, object?[]?, object?> Handle { get; set; } = null!;

        protected override object? Invoke(MethodInfo? targetMethod, object?[]? args) => Handle(targetMethod!, args);
    }
}
