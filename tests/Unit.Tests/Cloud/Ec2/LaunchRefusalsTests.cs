using Daytwo.Cloud;
using Daytwo.Cloud.Ec2;

namespace Daytwo.Unit.Tests.Cloud.Ec2;

public sealed class LaunchRefusalsTests
{
    [Theory]
    [InlineData("InsufficientInstanceCapacity", Shortage.Offering)]
    [InlineData("Unsupported", Shortage.Offering)]
    [InlineData("InsufficientFreeAddressesInSubnet", Shortage.Subnet)]
    [InlineData("VcpuLimitExceeded", Shortage.Type)]
    [InlineData("MaxSpotInstanceCountExceeded", Shortage.Type)]
    [InlineData("AuthFailure.ServiceLinkedRoleCreationNotPermitted", Shortage.Account)]
    public void Lack_of_something_says_of_what(string code, Shortage shortage) =>
        Assert.Equal(shortage, Assert.IsType<LaunchResult.Unavailable>(Result(code)).Shortage);

    [Fact]
    public void Token_whose_instance_ended_is_a_result() => Assert.IsType<LaunchResult.Ended>(Result("IdempotentInstanceTerminated"));

    [Theory]
    [InlineData("UnauthorizedOperation")]
    [InlineData("IdempotentParameterMismatch")]
    [InlineData("InvalidSubnetID.NotFound")]
    [InlineData("RequestLimitExceeded")]
    [InlineData(null)]
    public void Everything_else_is_an_error(string? code) => Assert.Null(Result(code));

    private static LaunchResult? Result(string? code) => LaunchRefusals.Result(new CloudException("no", code, isTransient: false));
}
