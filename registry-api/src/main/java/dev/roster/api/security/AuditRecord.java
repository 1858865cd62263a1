package dev.roster.api.security;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * An entry of the audit log.
 *
 * @param number 1 for the first, one more for each later one
 * @param revision store revision of the change, or at which the entry was stored
 * @param at when, by the clock of the member that received the request
 * @param member the member that received the request
 * @param caller name of the user; the claimed name if authentication failed
 * @param known whether the caller was authenticated
 * @param role role of the caller, null if they are not known
 * @param token id of the token that was used, null if none was
 * @param address address that the request came from
 * @param requestId id of the request, null outside of one
 * @param action object and verb, such as {@code config.publish}
 * @param target the name of the affected resource
 * @param outcome {@code done}, or the code of the problem
 * @param changes the changes, with their states before and after
 * @param previousHash hash of the entry before
 * @param hash hash of this entry
 * @param allowedBy the role or grant by which the caller was allowed to do it, such as {@code editor items/orders-* in shop}; null if it
 *     was not, and in entries that are older than grants
 */
public record AuditRecord(long number, long revision, Instant at, String member, String caller, boolean known,
        @Nullable String role, @Nullable String token, String address, @Nullable String requestId, String action,
        Map<String, String> target, String outcome, List<AuditRecordChange> changes, String previousHash, String hash,
        @Nullable String allowedBy) {
    public AuditRecord {
        target = Map.copyOf(target);
        changes = List.copyOf(changes);
    }
}
