namespace Daytwo.ApiModel.Offline;

/// <summary>Objects in rows, as <c>kubectl get</c> shows them.</summary>
/// <param name="Columns">The headers.</param>
/// <param name="Rows">The cells of each object. Text in them is the cluster's, and may hold any character.</param>
public sealed record ObjectTable(IReadOnlyList<string> Columns, IReadOnlyList<IReadOnlyList<string>> Rows);
