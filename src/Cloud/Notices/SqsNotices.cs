using System.Runtime.CompilerServices;
using Amazon.SQS;
using Amazon.SQS.Model;
using Daytwo.Cloud.Aws;

namespace Daytwo.Cloud.Notices;

/// <summary>
/// Notices from an SQS queue to which EventBridge sends the events of EC2, directly or through SNS. The queue is for one reader alone: what
/// is no notice is deleted.
/// </summary>
public sealed class SqsNotices : ISpotNotices, IDisposable
{
    /// <summary>SQS may deliver a message twice, mostly within seconds.</summary>
    private const int RememberedEvents = 10_000;

    /// <summary>How much of a message is shown.</summary>
    private const int Shown = 200;

    private readonly Action<string>? _notUnderstood;
    private readonly Uri _queue;
    private readonly AwsClient<AmazonSQSClient> _sqs;
    private readonly HashSet<string> _handled = [];
    private readonly Queue<string> _order = [];

    /// <param name="queue">The queue's URL, such as <c>https://sqs.eu-central-1.amazonaws.com/123456789012/daytwo</c>.</param>
    /// <param name="settings">Its endpoint is not used, and its region only where the URL names none.</param>
    /// <param name="notUnderstood">Gets the beginning of messages that are no events.</param>
    /// <exception cref="CloudException">The certificates to trust cannot be read.</exception>
    public SqsNotices(Uri queue, AwsSettings settings, Action<string>? notUnderstood)
    {
        (_queue, _notUnderstood) = (queue, notUnderstood);
        var config = new AmazonSQSConfig();
        var own = settings with
        {
            Endpoint = new Uri(queue.GetLeftPart(UriPartial.Authority)),
            Region = queue.Host.Split('.') is ["sqs", var region, "amazonaws", ..] ? region : settings.Region,
        };
        _sqs = new AwsClient<AmazonSQSClient>(own, config, credentials => new AmazonSQSClient(credentials, config));
    }

    public async IAsyncEnumerable<SpotNotice> Read([EnumeratorCancellation] CancellationToken ct)
    {
        while (true)
        {
            foreach (var message in await Receive(ct))
            {
                var received = EventText.Read(message.Body);
                if (received is null)
                {
                    _notUnderstood?.Invoke(message.Body[..Math.Min(message.Body.Length, Shown)]);
                }
                else if (received.Value.Notice is { } notice && !_handled.Contains(received.Value.Id))
                {
                    yield return notice;
                    Remember(received.Value.Id);
                }

                await Delete(message, ct);
            }
        }
    }

    public void Dispose() => _sqs.Dispose();

    /// <summary>Names both rights, so that the next request does not lack the other.</summary>
    private static AwsRequest Request(string action, string what) =>
        new("SQS", action, what) { Rights = "sqs:ReceiveMessage and sqs:DeleteMessage" };

    private async Task<IReadOnlyList<Message>> Receive(CancellationToken ct)
    {
        var request = new ReceiveMessageRequest
        {
            QueueUrl = _queue.AbsoluteUri,
            MaxNumberOfMessages = 10,
            WaitTimeSeconds = 20,

            // Long enough to handle all ten.
            VisibilityTimeout = 120,
        };
        var response = await _sqs.Send(
            Request("ReceiveMessage", $"return notices from {_queue}"), client => client.ReceiveMessageAsync(request, ct), ct);
        return response.Messages ?? [];
    }

    private async Task Delete(Message message, CancellationToken ct) => await _sqs.Send(
        Request("DeleteMessage", $"delete a notice from {_queue}"),
        client => client.DeleteMessageAsync(_queue.AbsoluteUri, message.ReceiptHandle, ct),
        ct);

    private void Remember(string id)
    {
        _handled.Add(id);
        _order.Enqueue(id);
        if (_order.Count > RememberedEvents)
        {
            _handled.Remove(_order.Dequeue());
        }
    }
}
