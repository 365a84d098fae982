using System.Security.Cryptography;
using System.Text;
using System.Text.Json.Nodes;
using Daytwo.LocalCloud.Model;
using Daytwo.Waiting;
using Microsoft.AspNetCore.Http.Features;

namespace Daytwo.LocalCloud.Http;

/// <summary>The actions of SQS that Daytwo uses, for the one queue that there is.</summary>
internal sealed class SqsActions : IService
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(1);

    private readonly Ec2Model _model;
    private readonly TimeProvider _time;

    public SqsActions(Ec2Model model, TimeProvider time)
    {
        (_model, _time) = (model, time);
        model.Listen();
    }

    public string ContentType => "application/x-amz-json-1.0";

    public async Task<string> Answer(IHttpRequestFeature request, string id, CancellationToken ct)
    {
        var values = (JsonObject)(await JsonNode.ParseAsync(request.Body, cancellationToken: ct))!;
        switch (request.Headers[AwsApplication.Target].ToString())
        {
            case "AmazonSQS.ReceiveMessage":
                return new JsonObject { ["Messages"] = new JsonArray([.. (await Receive(values, ct)).Select(Message)]) }.ToJsonString();
            case "AmazonSQS.DeleteMessage":
                _model.Ask("DeleteMessage", account => account.Events!.Delete((string)values["ReceiptHandle"]!));
                return "{}";
            default:
                throw new Refusal("InvalidAction", $"The action {request.Headers[AwsApplication.Target]} is not valid for this endpoint.");
        }
    }

    public string Error(Refusal refusal, string id) =>
        new JsonObject { ["__type"] = $"com.amazonaws.sqs#{refusal.Code}", ["message"] = refusal.Message }.ToJsonString();

    private static JsonNode Message((string Id, string Text) message) => new JsonObject
    {
        ["MessageId"] = message.Id,
        ["ReceiptHandle"] = message.Id,
        ["Body"] = message.Text,
        ["MD5OfBody"] = Md5(message.Text),
    };

#pragma warning disable CA5351 // SQS has no other checksum, and its clients insist on it.
    private static string Md5(string text) => Convert.ToHexStringLower(MD5.HashData(Encoding.UTF8.GetBytes(text)));
#pragma warning restore CA5351

    /// <summary>Waits for the first message as long as the request allows.</summary>
    private Task<IReadOnlyList<(string Id, string Text)>> Receive(JsonObject request, CancellationToken ct)
    {
        var limit = TimeSpan.FromSeconds((int?)request["WaitTimeSeconds"] ?? 0);
        var hidden = TimeSpan.FromSeconds((int?)request["VisibilityTimeout"] ?? 30);
        var count = (int?)request["MaxNumberOfMessages"] ?? 1;
        return new Poll(_time, PollInterval, limit).Until(
            () => Task.FromResult(_model.Ask("ReceiveMessage", account => account.Events!.Receive(count, hidden, _time.GetUtcNow()))),
            messages => messages.Count > 0,
            ct);
    }
}
