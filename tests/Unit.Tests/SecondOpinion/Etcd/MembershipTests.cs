using Daytwo.Etcd.Membership;
using Daytwo.LocalCluster.Processes;
using Daytwo.Tests.Support.RealPrograms;

namespace Daytwo.Unit.Tests.SecondOpinion.Etcd;

public sealed class MembershipTests
{
    private readonly Random _random = new(3);

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Fact(Timeout = 300_000)]
    public async Task Learner_that_one_client_adds_is_seen_refused_and_removed_alike_by_the_other()
    {
        var ct = TestContext.Current.CancellationToken;
        await using var etcd = await EtcdClients.Start(ct, "--strict-reconfig-check=false");
        var alone = await TheirMembers(etcd);
        for (var i = 0; i < 3; i++)
        {
            var peer = $"https://127.0.0.1:{FreePort.Take()}";
            var request = new Etcdserverpb.MemberAddRequest { IsLearner = true };
            request.PeerURLs.Add(peer);

            await Settle(etcd);
            var ours = await etcd.Ours.AddMember(new Uri(peer), learner: true, ct);
            Assert.Equal(await TheirMembers(etcd), Text(ours));
            var learner = Assert.Single(ours.Members, member => member.IsLearner);
            // In the same second, etcd would refuse the id instead of the address.
            await Task.Delay(TimeSpan.FromSeconds(1.1), ct);
            await AssertRefusedAlike(
                etcd,
                () => etcd.Theirs.MemberAddAsync(request, cancellationToken: ct),
                () => etcd.Ours.AddMember(new Uri(peer), learner: true, ct).AsTask());
            await AssertCannotVoteOrLead(etcd, learner.Id);
            await Settle(etcd);
            await etcd.Theirs.MemberRemoveAsync(new() { ID = learner.Id }, cancellationToken: ct);

            // The id comes from the address and the second, and a removed one is never taken again.
            Assert.Equal(request.PeerURLs, learner.PeerUrls);
            request.PeerURLs[0] = $"https://127.0.0.1:{FreePort.Take()}";
            await Settle(etcd);
            var theirs = await etcd.Theirs.MemberAddAsync(request, cancellationToken: ct);
            Assert.Equal(await TheirMembers(etcd), Text(await etcd.Ours.Members(ct)));
            await Settle(etcd);
            Assert.Equal(alone, Text(await etcd.Ours.RemoveMember(theirs.Member.ID, ct)));

            var unknown = unchecked((ulong)_random.NextInt64(long.MinValue, long.MaxValue));
            await AssertCannotVoteOrLead(etcd, unknown);
            await AssertRefusedAlike(
                etcd,
                () => etcd.Theirs.MemberRemoveAsync(new() { ID = unknown }, cancellationToken: ct),
                () => etcd.Ours.RemoveMember(unknown, ct).AsTask());
        }
    }

    [Fact(Timeout = 300_000)]
    public async Task Member_that_we_promote_and_make_leader_votes_and_leads_for_the_other_client()
    {
        var ct = TestContext.Current.CancellationToken;
        await using var etcd = await EtcdClients.Start(ct, "--strict-reconfig-check=false", "--election-timeout=3000");
        var peer = $"https://127.0.0.1:{FreePort.Take()}";
        var id = (await etcd.Ours.AddMember(new Uri(peer), learner: true, ct)).Members.Single(member => member.IsLearner).Id;
        await using var second = Join(etcd, peer);
        while ((await etcd.Ours.Members(ct)).Members.Any(member => member.Name.Length == 0))
        {
            Assert.False(second.HasExited, second.LogTail());
            await Task.Delay(50, ct);
        }

        // etcd refuses until the learner has caught up.
        string promoted;
        do
        {
            promoted = await EtcdClients.Outcome(async () => Text(await etcd.Ours.PromoteMember(id, ct)));
        }
        while (promoted == "FailedPrecondition");

        Assert.Equal(await TheirMembers(etcd), promoted);
        await etcd.Ours.MoveLeader(etcd.Endpoint, id, ct);
        Assert.Equal(id, (await etcd.Theirs.StatusAsync(new(), cancellationToken: ct)).Leader);
    }

    private static ChildProcess Join(EtcdClients etcd, string peer)
    {
        var (first, login) = (etcd.Cluster.Members[0], etcd.Cluster.Client);
        var clients = $"http://127.0.0.1:{FreePort.Take()}";
        string[] flags =
        [
            "--name=second", $"--data-dir={etcd.Folder}/second", "--election-timeout=3000",
            $"--listen-client-urls={clients}", $"--advertise-client-urls={clients}",
            $"--listen-peer-urls={peer}", $"--initial-advertise-peer-urls={peer}",
            $"--initial-cluster={first.Name}={first.PeerUrl},second={peer}", "--initial-cluster-state=existing",
            $"--peer-trusted-ca-file={etcd.Cluster.AuthorityFile}", $"--peer-cert-file={login.Certificate}", $"--peer-key-file={login.Key}",
        ];
        return ChildProcess.Start(Programs.Require("etcd").Path, flags, Path.Combine(etcd.Folder, "second.log"));
    }

    private static async Task AssertCannotVoteOrLead(EtcdClients etcd, ulong id)
    {
        await AssertRefusedAlike(
            etcd,
            () => etcd.Theirs.MemberPromoteAsync(id, cancellationToken: Ct),
            () => etcd.Ours.PromoteMember(id, Ct).AsTask());
        await AssertRefusedAlike(
            etcd,
            () => etcd.Theirs.MoveLeaderAsync(new() { TargetID = id }, cancellationToken: Ct),
            () => etcd.Ours.MoveLeader(etcd.Endpoint, id, Ct).AsTask());
    }

    /// <summary>etcd 3.4 may drop a change of members that closely follows another, and not answer. A write separates them.</summary>
    private static async Task Settle(EtcdClients etcd) => await etcd.Theirs.PutAsync("settled", "", cancellationToken: Ct);

    private static async Task AssertRefusedAlike(EtcdClients etcd, Func<Task> theirs, Func<Task> ours)
    {
        await Settle(etcd);
        var expected = await Assert.ThrowsAsync<Grpc.Core.RpcException>(theirs);
        await Settle(etcd);
        var refusal = await Assert.ThrowsAsync<Daytwo.Etcd.EtcdException>(ours);
        Assert.Equal((int)expected.StatusCode, (int)refusal.Status);
        Assert.Contains(expected.Status.Detail, refusal.Message, StringComparison.Ordinal);
    }

    private static async Task<string> TheirMembers(EtcdClients etcd)
    {
        var list = await etcd.Theirs.MemberListAsync(new(), cancellationToken: Ct);
        var members = list.Members.Select(m => new Member(m.ID, m.Name, m.PeerURLs, m.ClientURLs, m.IsLearner));
        return Text(new MemberList(list.Header.ClusterId, [.. members]));
    }

    private static string Text(MemberList list) => $"{list.ClusterId} " + string.Concat(
        list.Members.OrderBy(m => m.Id).Select(m => (m.Id, m.Name, string.Concat(m.PeerUrls), string.Concat(m.ClientUrls), m.IsLearner)));
}
