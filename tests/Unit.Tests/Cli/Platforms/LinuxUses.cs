using System.Reflection;
using System.Reflection.Emit;
using System.Runtime.CompilerServices;
using System.Runtime.Versioning;

namespace Daytwo.Unit.Tests.Cli.Platforms;

/// <summary>
/// Follows calls through compiled code, and finds what the platform analyzer cannot see: native functions without a platform attribute,
/// paths of the kernel, and calls through folders where the analyzer is off. A method that asks <see cref="OperatingSystem"/> may use them.
/// </summary>
internal static class LinuxUses
{
    private const BindingFlags Any = BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.Instance | BindingFlags.Static;

    private static readonly string[] KernelPaths = ["/proc", "/sys", "/dev"];

    private static readonly Dictionary<short, OpCode> Codes =
        typeof(OpCodes).GetFields().Select(field => (OpCode)field.GetValue(null)!).ToDictionary(code => code.Value);

    /// <param name="delegates">Whether a delegate that is made counts as called.</param>
    /// <returns>Each use without a guard, and the calls that lead there.</returns>
    public static IEnumerable<(MethodBase User, string Trail)> From(IEnumerable<MethodBase> starts, bool delegates = true)
    {
        var seen = new HashSet<(Module, int)>();
        var open = new Queue<(MethodBase Method, string Trail)>(starts.Select(start => (start, Name(start))));
        while (open.TryDequeue(out var at))
        {
            if (!IsOurs(at.Method) || NeedsLinux(at.Method) || !seen.Add((at.Method.Module, at.Method.MetadataToken)))
            {
                continue;
            }

            var operands = Operands(at.Method, delegates).ToArray();
            if (!operands.OfType<MethodBase>().Any(called => called.DeclaringType == typeof(OperatingSystem)))
            {
                foreach (var use in operands.Where(NeedsLinux))
                {
                    yield return (at.Method, $"{at.Trail} > {use}");
                }
            }

            foreach (var next in operands.OfType<MemberInfo>().Where(used => !NeedsLinux(used)).SelectMany(Reached))
            {
                open.Enqueue((next, $"{at.Trail} > {Name(next)}"));
            }
        }
    }

    public static string Name(MethodBase method) => $"{method.DeclaringType?.Name}.{method.Name}";

    private static bool IsOurs(MethodBase method) => method.Module.Name.StartsWith("daytwo", StringComparison.OrdinalIgnoreCase);

    private static bool NeedsLinux(object used) => used switch
    {
        string text => KernelPaths.Any(path => (text + "/").StartsWith(path + "/", StringComparison.Ordinal)),
        MethodBase method when IsOurs(method) => method.Attributes.HasFlag(MethodAttributes.PinvokeImpl)
            || IsMarked(method) || IsMarked(method.DeclaringType!) || IsMarked(method.Module.Assembly),
        MethodBase method => method.GetCustomAttributes<UnsupportedOSPlatformAttribute>()
            .Any(platform => platform.PlatformName is "windows" or "macos" or "osx"),
        _ => false,
    };

    private static bool IsMarked(ICustomAttributeProvider code) => code.IsDefined(typeof(SupportedOSPlatformAttribute), inherit: false);

    /// <summary>Whoever makes an object may have any of its virtual methods called.</summary>
    private static IEnumerable<MethodBase> Reached(MemberInfo used)
    {
        var virtuals = used is ConstructorInfo ? used.DeclaringType!.GetMethods(Any).Where(method => method.IsVirtual) : [];
        return new[] { used, used.DeclaringType?.TypeInitializer }.Concat(virtuals).OfType<MethodBase>();
    }

    /// <summary>The methods, fields and strings that a method names.</summary>
    private static IEnumerable<object> Operands(MethodBase method, bool delegates)
    {
        method = method.GetCustomAttribute<StateMachineAttribute>()?.StateMachineType.GetMethod("MoveNext", Any) ?? method;
        var body = method.GetMethodBody()?.GetILAsByteArray() ?? [];
        var ofMethod = method.IsGenericMethod ? method.GetGenericArguments() : null;
        for (var at = 0; at < body.Length;)
        {
            var code = Codes[body[at] == 0xFE ? (short)(0xFE00 | body[at + 1]) : body[at]];
            at += code.Size;
            if (code.OperandType is OperandType.InlineString)
            {
                yield return method.Module.ResolveString(BitConverter.ToInt32(body, at));
            }
            else if (code.OperandType is OperandType.InlineMethod or OperandType.InlineField && (delegates || code != OpCodes.Ldftn))
            {
                var token = BitConverter.ToInt32(body, at);
                yield return method.Module.ResolveMember(token, method.DeclaringType!.GetGenericArguments(), ofMethod)!;
            }

            at += code.OperandType switch
            {
                OperandType.InlineNone => 0,
                OperandType.ShortInlineBrTarget or OperandType.ShortInlineI or OperandType.ShortInlineVar => 1,
                OperandType.InlineVar => 2,
                OperandType.InlineI8 or OperandType.InlineR => 8,
                OperandType.InlineSwitch => 4 + (4 * BitConverter.ToInt32(body, at)),
                _ => 4,
            };
        }
    }
}
