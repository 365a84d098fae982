using Daytwo.Tests.Support.Sweeping;

namespace Daytwo.Unit.Tests;

/// <summary>Its tests run after all others, one at a time. xunit finds the definition only in the assembly of the tests.</summary>
[CollectionDefinition(RefusalSweep.Alone, DisableParallelization = true)]
public sealed class SweepsAlone;
