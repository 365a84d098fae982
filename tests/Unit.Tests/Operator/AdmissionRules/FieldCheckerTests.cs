using System.Text;
using System.Threading.Channels;
using Daytwo.Crds;
using Daytwo.Crds.Admission;
using Daytwo.Kubernetes.Objects;
using Daytwo.Kubernetes.Transport;
using Daytwo.Operator.AdmissionRules.Effects;
using Daytwo.Rules.Schemas;

namespace Daytwo.Unit.Tests.Operator.AdmissionRules;

public sealed class FieldCheckerTests
{
    private readonly Clock _time = new();
    private readonly Api _api = new();

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(200, 2)]
    [InlineData(503, 1)]
    public async Task Thousand_rules_share_one_reading_of_the_schemas(int status, int requests)
    {
        _api.Status = status;
        using var checker = new FieldChecker(new ClusterSchemas(_api), () => [], () => [], _time);

        foreach (var rule in Enumerable.Range(0, 1000).Select(number => Rule($"r{number}")))
        {
            Assert.Same(await checker.Of(rule, Ct), await checker.Of(rule, Ct));
        }

        Assert.Equal(requests, _api.Requests);
    }

    [Theory]
    [InlineData(200, "did you mean 'color'?")]
    [InlineData(403, "its schema cannot be read: the API answers GET /openapi/v3 with status 403")]
    public async Task Report_is_withdrawn_when_the_schema_gets_the_field_or_becomes_readable(int status, string said)
    {
        _api.Status = status;
        var (rule, changed) = (Rule("a"), Channel.CreateUnbounded<AdmissionRule>());
        using var checker = new FieldChecker(new ClusterSchemas(_api), () => [rule], () => [], _time);
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(Ct);
        var before = await checker.Of(rule, Ct);

        (_api.Status, _api.Field) = (200, "colour");
        var running = checker.Run(one => changed.Writer.TryWrite(one), stop.Token);
        var after = await checker.Of(await changed.Reader.ReadAsync(Ct), Ct);
        await stop.CancelAsync();
        await running;

        var only = Assert.Single(before.Mistakes.Select(mistake => mistake.Finding.Message).Concat(before.NotChecked));
        Assert.Contains(said, only, StringComparison.Ordinal);
        Assert.Equal((0, 0), (after.Mistakes.Count, after.NotChecked.Count));
    }

    [Theory]
    [InlineData(200, "a.io", "toys", false)]
    [InlineData(200, "a.io", "toy", true)]
    [InlineData(200, "", "toys", true)]
    [InlineData(200, "later.io", "toys", false)]
    [InlineData(503, "", "toys", false)]
    public async Task Resource_that_the_cluster_surely_lacks_is_a_mistake(int status, string group, string plural, bool isMistake)
    {
        (_api.Status, _api.Field) = (status, "colour");
        using var checker = new FieldChecker(new ClusterSchemas(_api), () => [], () => [], _time);

        var report = await checker.Of(Rule("a", group, plural), Ct);

        Assert.Equal(isMistake ? "spec.match.resourceRules[0].resources[0]" : null, report.Mistakes.SingleOrDefault()?.Finding.Field);
    }

    private static AdmissionRule Rule(string name, string group = "a.io", string plural = "toys") => new()
    {
        Metadata = new ObjectMeta { Name = name },
        Spec = new AdmissionRuleSpec
        {
            Match = new RuleMatch
            {
                ResourceRules =
                    [new() { ApiGroups = [group], ApiVersions = ["v1"], Resources = [plural], Operations = [AdmissionOperation.Create] }],
            },
            Validations = [new() { Expression = "object.colour == 'red'" }],
        },
    };

    /// <summary>It stands still, but the pause between two looks at the schemas is over at once.</summary>
    private sealed class Clock : TimeProvider
    {
        public override long GetTimestamp() => 0;

        public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period) =>
            base.CreateTimer(callback, state, dueTime.TotalSeconds < 30 ? Timeout.InfiniteTimeSpan : TimeSpan.FromMilliseconds(1), period);
    }

    private sealed class Api : IApiTransport
    {
        public int Status { get; set; }

        public string Field { get; set; } = "color";

        public int Requests { get; private set; }

        public ValueTask<ApiResponse> Send(ApiRequest request, CancellationToken ct)
        {
            Requests++;
            var json = request.Path == "/openapi/v3" ? """{"paths": {"apis/a.io/v1": {"serverRelativeURL": "?hash=FIELD"}}}""" : """
                {"paths": {"/apis/a.io/v1/toys": {"post": {"x-kubernetes-group-version-kind": {"kind": "Toy"}}}},
                 "components": {"schemas": {"Toy": {"x-kubernetes-group-version-kind": [{"kind": "Toy"}], "properties": {"FIELD": {}}}}}}
                """;
            var body = Encoding.UTF8.GetBytes(json.Replace("FIELD", Field, StringComparison.Ordinal));
            return ValueTask.FromResult(new ApiResponse(Status, new MemoryStream(body)));
        }
    }
}
