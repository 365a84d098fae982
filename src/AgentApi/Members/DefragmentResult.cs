namespace Daytwo.AgentApi.Members;

/// <summary>The size of a member's database before and after its defragmentation, in bytes.</summary>
public sealed record DefragmentResult(long Before, long After);
