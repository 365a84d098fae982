namespace Daytwo.AgentApi.Members;

/// <summary>The folder for the data of an etcd member.</summary>
/// <param name="DataBytes">Of its database; 0 when there is none.</param>
public sealed record MemberDisk(long DataBytes, long FreeBytes);
