using System.Runtime.InteropServices;
using Daytwo.Releases;

namespace Daytwo.Unit.Tests.Releases;

public sealed class OfficialReleaseTests
{
    /// <summary>As the publishers' pages have them.</summary>
    [Theory]
    [InlineData("kubelet", "v1.36.3", Architecture.X64, "https://dl.k8s.io/release/v1.36.3/bin/linux/amd64/kubelet")]
    [InlineData("kubelet", "v1.36.3", Architecture.Arm64, "https://dl.k8s.io/release/v1.36.3/bin/linux/arm64/kubelet")]
    [InlineData("etcd", "v3.6.16", Architecture.X64, "https://github.com/etcd-io/etcd/releases/download/v3.6.16/etcd-v3.6.16-linux-amd64.tar.gz")]
    [InlineData("ctr", "v2.4.2", Architecture.X64, "https://github.com/containerd/containerd/releases/download/v2.4.2/containerd-2.4.2-linux-amd64.tar.gz")]
    [InlineData("coredns", "v1.15.0", Architecture.X64, "https://github.com/coredns/coredns/releases/download/v1.15.0/coredns_1.15.0_linux_amd64.tgz")]
    [InlineData("versitygw", "v1.8.0", Architecture.X64, "https://github.com/versity/versitygw/releases/download/v1.8.0/versitygw_v1.8.0_Linux_x86_64.tar.gz")]
    public void Release_has_its_publishers_address(string program, string version, Architecture architecture, string address) =>
        Assert.Equal(address, OfficialRelease.Of(program, version, architecture)!.Address.AbsoluteUri);

    [Theory]
    [InlineData("http://mirror.example.com", true)]
    [InlineData("HTTP://10.240.0.9:8080/releases", true)]
    [InlineData("https://mirror.example.com", false)]
    [InlineData("http://127.0.0.1:8080", false)]
    [InlineData("/srv/releases", false)]
    [InlineData(null, false)]
    public void Mirror_is_open_when_others_can_exchange_what_it_sends(string? mirror, bool isOpen) =>
        Assert.Equal(isOpen, Mirrors.IsOpen(mirror));

    [Fact]
    public void Mirror_has_files_below_the_host_that_they_come_from()
    {
        var address = OfficialRelease.Of("kubelet", "v1.36.3", Architecture.X64)!.Address;

        Assert.Equal("/srv/releases/dl.k8s.io/release/v1.36.3/bin/linux/amd64/kubelet", address.In("/srv/releases/"));
        Assert.Equal(address.AbsoluteUri, address.In(null));
    }

    [Theory]
    [InlineData("{0}")]
    [InlineData("{0}  etcd.tar.gz\n")]
    [InlineData("0123  other\r\n{0} *etcd.tar.gz\r\n")]
    public void Digest_is_found_alone_or_beside_its_file(string text)
    {
        var digest = new string('a', 64);

        Assert.Equal(digest, PublishedDigest.Find(text.Replace("{0}", digest, StringComparison.Ordinal), "etcd.tar.gz"));
        Assert.Null(PublishedDigest.Find("<html>not found</html>", "etcd.tar.gz"));
    }
}
