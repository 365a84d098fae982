using System.Security.Cryptography;

namespace Daytwo.Bench.Measuring;

/// <summary>How fast this machine hashes.</summary>
internal static class HashSpeed
{
    private const int SampleBytes = 32 << 20;
    private const int Samples = 5;

    /// <summary>On a 64-bit processor, SHA-256 is faster than SHA-512 only with them.</summary>
    public static bool HasShaInstructions() => Fastest(HashAlgorithmName.SHA256) < Fastest(HashAlgorithmName.SHA512);

    public static double Sha256Seconds(long bytes) => Fastest(HashAlgorithmName.SHA256) * bytes / SampleBytes;

    private static double Fastest(HashAlgorithmName algorithm)
    {
        var (sample, fastest) = (new byte[SampleBytes], double.MaxValue);
        for (var number = 0; number < Samples; number++)
        {
            var begun = TimeProvider.System.GetTimestamp();
            CryptographicOperations.HashData(algorithm, sample);
            fastest = Math.Min(fastest, TimeProvider.System.GetElapsedTime(begun).TotalSeconds);
        }

        return fastest;
    }
}
