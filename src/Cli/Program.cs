using Daytwo.Cli.CommandLine;
using Daytwo.Cli.Output;
using Daytwo.Runtime.Hosting;

NativeHeap.ShareOneArena();
SharedArrays.KeepMore();
AppDomain.CurrentDomain.UnhandledException += (_, fault) =>
{
    // A thread without a command above it; the runtime would print a stack trace and dump core.
    var (message, code) = Failure.Of((Exception)fault.ExceptionObject, interrupted: false, Environment.GetEnvironmentVariable);
    new VisibleWriter(Console.Error, colours: false).WriteLine("daytwo: " + message);
    Environment.Exit(code);
};
return await CommandRun.Invoke(args, Surroundings.OfProcess());
