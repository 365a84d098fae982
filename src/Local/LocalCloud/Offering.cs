using Daytwo.Cloud;

namespace Daytwo.LocalCloud;

/// <summary>What there may be too little of: instances of one type, in one zone, paid for in one way.</summary>
internal sealed record Offering(string Type, string Zone, Capacity Capacity);
