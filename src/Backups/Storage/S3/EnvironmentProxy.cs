using System.Net;
using Daytwo.Aws;

namespace Daytwo.Storage.S3;

/// <summary>The released name of <see cref="ProxyRules"/>.</summary>
public sealed class EnvironmentProxy(IWebProxy proxy, string? exempt) : ProxyRules(proxy, exempt)
{
    public static new EnvironmentProxy OfProcess() => new(ProxyRules.OfProcess(), null);
}
