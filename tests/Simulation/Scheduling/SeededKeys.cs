using System.Runtime.InteropServices;
using System.Security.Cryptography;

namespace Daytwo.Simulation.Scheduling;

/// <summary>Lets OpenSSL draw from a seed, so that keys, serial numbers and names repeat. .NET has no such setting of its own.</summary>
internal static unsafe class SeededKeys
{
    private static readonly string[] Libraries = ["libcrypto.so.3", "libcrypto.so.4", "libcrypto.so.1.1"];
    private static Random? _random;

    public static void Use(int seed)
    {
        if (_random is null)
        {
            Install();
        }

        _random = new Random(seed);
    }

    private static void Install()
    {
        // Loads the library that .NET has chosen.
        _ = RandomNumberGenerator.GetBytes(1);
        var library = Libraries.Select(name => NativeLibrary.TryLoad(name, out var handle) ? handle : 0).First(handle => handle != 0);

        // RAND_METHOD has the functions seed, bytes, cleanup, add, pseudorand and status.
        var method = (nint*)NativeMemory.AllocZeroed(6, (nuint)sizeof(nint));
        method[1] = method[4] = (nint)(delegate* unmanaged<byte*, int, int>)&Fill;
        method[5] = (nint)(delegate* unmanaged<int>)&IsSeeded;
        _ = ((delegate* unmanaged<nint*, int>)NativeLibrary.GetExport(library, "RAND_set_rand_method"))(method);
    }

    [UnmanagedCallersOnly]
    private static int Fill(byte* buffer, int length)
    {
        _random!.NextBytes(new Span<byte>(buffer, length));
        return 1;
    }

    [UnmanagedCallersOnly]
    private static int IsSeeded() => 1;
}
