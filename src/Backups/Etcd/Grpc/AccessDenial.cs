using Grpc.Core;

namespace Daytwo.Etcd.Grpc;

/// <summary>Says which etcd user lacks which role. etcd itself answers only that something is denied.</summary>
internal static class AccessDenial
{
    /// <param name="method">The call, such as <c>Maintenance/Snapshot</c>.</param>
    /// <param name="user">The common name of the client certificate; null when there is none.</param>
    /// <returns>Null when the call did not fail for want of a right.</returns>
    public static string? Explain(Status outcome, string method, string? user)
    {
        var isMaintenance = method.StartsWith("Maintenance/", StringComparison.Ordinal);
        var role = isMaintenance ? "root" : "ROLE";
        var call = method[(method.LastIndexOf('/') + 1)..];
        if (Says("user name is empty"))
        {
            return $"etcd's authentication is on, so {call} needs a client certificate whose common name is an etcd user; {(user is null ? "none was given, or it has no common name" : $"\"{user}\" did not count")}";
        }

        if (Says("user not found") || Says("user name not found"))
        {
            return $"etcd has no user \"{user}\", the client certificate's common name; "
                + $"add it with \"etcdctl user add {user} --no-password\" and \"etcdctl user grant-role {user} {role}\"";
        }

        if (!Says("permission denied"))
        {
            return null;
        }

        var who = user is null ? "etcd's user" : $"etcd user \"{user}\", the client certificate's common name,";
        return isMaintenance
            ? $"{who} lacks the role root, which {call} needs; grant it with \"etcdctl user grant-role {user ?? "USER"} root\""
            : $"{who} lacks a role with permission for these keys, which {call} needs; grant one with \"etcdctl role grant-permission\" and \"etcdctl user grant-role\"";

        bool Says(string text) => outcome.Detail.Contains(text, StringComparison.OrdinalIgnoreCase);
    }
}
