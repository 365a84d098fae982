namespace Daytwo.Operator.AdmissionRules.Decisions;

/// <summary>Reasons of conditions and events.</summary>
public static class Reasons
{
    public const string InForce = "InForce";
    public const string Applying = "Applying";
    public const string NotYetInForce = "NotYetInForce";
    public const string Deleting = "Deleting";
    public const string CannotBeRendered = "CannotBeRendered";
    public const string RefusedByApi = "RefusedByAPI";
    public const string NameTaken = "NameTaken";
    public const string RefusedByWebhook = "RefusedByWebhook";
    public const string OutletMissing = "OutletMissing";
    public const string ReplicasSilent = "ReplicasSilent";
    public const string PolicyStays = "PolicyStays";
    public const string WebhookStays = "WebhookStays";
    public const string Restored = "Restored";
    public const string ExceptionExpired = "ExceptionExpired";
    public const string AsExpected = "AsExpected";
    public const string Findings = "Findings";
    public const string UnknownField = "UnknownField";
    public const string SchemasKnown = "SchemasKnown";
    public const string SchemaUnknown = "SchemaUnknown";
    public const string OutletsDiffer = "OutletsDiffer";
    public const string CountedByReplicas = "CountedByReplicas";
    public const string CountedByApiservers = "CountedByApiservers";
    public const string InStatus = "InStatus";
    public const string InAuditLogs = "InAuditLogs";
    public const string NothingToCompare = "NothingToCompare";
}
